package io.sluice.datanode.lineprotocol;

import io.sluice.datanode.write.WriteOutcome;

/**
 * What became of one text of line protocol.
 *
 * @param outcome {@link WriteOutcome#DONE} if every line is durable. If {@link
 *     WriteOutcome#worthRetrying} is true, the sender should send the whole text again later.
 *     Otherwise the text names the first rejected lines, and sending them again would not help.
 * @param written the number of lines that are durable
 */
public record LineReport(WriteOutcome outcome, int written) {}
