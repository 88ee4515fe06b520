/** SHOW SENDERS and DROP SENDER. The leading ConfigNode has the table; this package presents it. */
package io.sluice.datanode.statement.sender;
