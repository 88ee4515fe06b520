/**
 * Receives the pipes of IoTDB servers, which arrive as Thrift calls on the client port.
 *
 * <p>{@link io.sluice.datanode.iotdb.IotdbSender} is what the protocols share. It has a connection
 * admitted by the rules of the receiver, and gives it a session with the privileges of the sender's
 * user. Each subpackage decodes one protocol and applies its requests through that session.
 *
 * <p>IoTDB's protocols have no positions. A sender forgets a request once it is acknowledged, and
 * it also forgets it on most error codes. An adapter therefore acknowledges only what is durable,
 * and answers everything else in the one way that makes its sender retry.
 */
package io.sluice.datanode.iotdb;
