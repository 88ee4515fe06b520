/**
 * Runs a script of statements once, at the first start of a DataNode (ADR 54).
 *
 * <p>{@code ProvisioningScript} reads the statements and substitutes environment variables. {@code
 * Provisioning} executes them before the client port opens, and records its {@code
 * ProvisioningProgress} after each one, so that the next start continues an interrupted script.
 */
package io.sluice.datanode.provision;
