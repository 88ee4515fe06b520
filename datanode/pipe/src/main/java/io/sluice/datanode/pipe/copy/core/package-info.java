/** Decides whether a DataNode is a copy. Never imports I/O, logging or a clock. */
package io.sluice.datanode.pipe.copy.core;
