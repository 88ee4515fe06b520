/** MQTT with real processes: a node, Mosquitto and its command-line clients. */
package io.sluice.it.mqtt;
