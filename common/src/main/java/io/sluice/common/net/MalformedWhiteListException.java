package io.sluice.common.net;

/** An entry of a white list that is no address or network; the operator must repair it. */
public final class MalformedWhiteListException extends Exception {
  private final String entry;
  private final String reason;

  public MalformedWhiteListException(String entry, String reason) {
    super("ip_white_list: '" + entry + "' " + reason);
    this.entry = entry;
    this.reason = reason;
  }

  /** Returns the message for another parameter with a list of networks. */
  public String messageFor(String key) {
    return key + ": '" + entry + "' " + reason;
  }

  /** The entry as it was written. */
  public String entry() {
    return entry;
  }
}
