package io.sluice.datanode.mqtt;

import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.ingest.IngestThreads;
import io.sluice.datanode.mqtt.outage.Outages;
import io.sluice.datanode.mqtt.payload.PayloadParser;
import io.sluice.datanode.mqtt.rule.Rules;
import io.sluice.datanode.rpc.InFlightBytes;
import io.sluice.datanode.session.Sessions;
import java.util.function.Supplier;

/**
 * What all MQTT connections of a node share.
 *
 * @param rules asked for each message
 * @param budget the memory for large packets
 */
record MqttContext(
    MqttOptions options,
    Sessions sessions,
    PayloadParser parser,
    Supplier<Rules> rules,
    RetainedMessages retained,
    Outages outages,
    IngestThreads threads,
    WearWatch wear,
    InFlightBytes budget,
    ArrivalClock arrivals,
    Redeliveries redeliveries,
    TopicLog log,
    MqttMetrics metrics,
    MonotonicClock clock,
    WallClock wallClock) {}
