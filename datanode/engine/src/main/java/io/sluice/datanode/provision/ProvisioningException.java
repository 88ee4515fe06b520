package io.sluice.datanode.provision;

/** The provisioning script cannot be run. The message names the line and contains no password. */
public final class ProvisioningException extends Exception {
  ProvisioningException(String message) {
    super(message);
  }
}
