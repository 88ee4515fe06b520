package io.sluice.datanode.pipe.plan;

/**
 * Why a node keeps points although it lacks space (ADR 123).
 *
 * @param name of the pipe or sink that the cause mentions, or empty
 */
public record FreeingObstacle(Cause cause, String name) {
  /** A reason, followed by its remedy. */
  public enum Cause {
    TURNED_OFF(
        "sink NAME has free_delivered='false'. Run ALTER PIPESINK NAME (free_delivered='auto')"),
    SENDERS_UNKNOWN(
        "no ConfigNode has said whether the cluster receives pipes. Start or upgrade the ConfigNodes"),
    RECEIVES_PIPES(
        "the cluster also receives pipes, and may have the last copy. Set a TTL, or remove former senders with DROP SENDER"),
    TWO_WAY(
        "the receiver of sink NAME also sends to this cluster. If it is the archive, run ALTER PIPESINK NAME (free_delivered='true')"),
    UNCONFIRMED(
        "the receiver of pipe NAME has not confirmed that it keeps them. Restore the link. If it is IoTDB and keeps all points, give the sink free_delivered='true'"),
    DENIED(
        "the receiver of pipe NAME refuses the pipe or has lost its points. Start the pipe, and correct the cause in SHOW PIPES"),
    UNSENT("pipe NAME has yet to send them. Restore the link, or start or drop the pipe"),
    EXPIRED(
        "the receiver of pipe NAME has expired or lost them. If they are not needed, set a TTL here too"),
    QUARANTINED("pipe NAME has not sent some series. See SHOW PIPE NAME QUARANTINE"),
    UNSELECTED(
        "no pipe has delivered them, or they are in the future. Select them with ALTER PIPE, or set a TTL");

    private final String text;

    Cause(String text) {
      this.text = text;
    }

    FreeingObstacle of(String name) {
      return new FreeingObstacle(this, name);
    }
  }

  /** Returns sentences for an operator, without the last period. */
  public String text() {
    return "The node does not free its old points, because " + cause.text.replace("NAME", name);
  }
}
