/** What a node and the process that backs it up have in common. */
package io.sluice.common.backup;
