/**
 * The OPC UA client of the collectors. It uses Milo's transport, but neither its sessions nor its
 * subscriptions (ADR 101).
 */
package io.sluice.opcua;
