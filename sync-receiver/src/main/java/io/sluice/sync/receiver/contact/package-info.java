/**
 * Records which senders are in contact with this DataNode, for SHOW SENDERS.
 *
 * <p>A {@code ContactRecorder} observes the frames of one connection and never changes them. {@code
 * SenderContacts} keeps the latest observation of each connection until the host reports it to the
 * leading ConfigNode. {@code ForeignContact} does the recorder's job for an IoTDB sender.
 */
package io.sluice.sync.receiver.contact;
