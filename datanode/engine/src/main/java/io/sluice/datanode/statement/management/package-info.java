/** The statements with which a receiver manages its senders (ADR 80). */
package io.sluice.datanode.statement.management;
