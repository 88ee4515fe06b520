/** Notices at a DataNode's start that its data is a copy, which must not send yet (ADR 124). */
package io.sluice.datanode.pipe.copy;
