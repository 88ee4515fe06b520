package io.sluice.storage.region.image;

import io.sluice.common.sync.Route;
import io.sluice.common.time.Sampling;
import io.sluice.storage.point.SamplingUpdate;
import io.sluice.storage.point.SeriesKey;
import java.util.List;
import java.util.UUID;

/**
 * What is stored about the sampling of one series. A layer without a setting is {@link
 * Sampling#UNDECIDED}.
 *
 * @param user set by a statement in this cluster
 * @param own set by a source in this cluster, or decided here
 * @param received sent by a pipe
 * @param route by which {@code received} has come
 */
public record SamplingLayers(Sampling user, Sampling own, Sampling received, Route route) {
  static final SamplingLayers NONE =
      new SamplingLayers(Sampling.UNDECIDED, Sampling.UNDECIDED, Sampling.UNDECIDED, Route.HERE);

  /** Returns the sampling that applies. The sender wins over a local one of equal authority. */
  public Sampling visible() {
    if (user.isDecided()) {
      return user;
    }
    return own.outranks(received) ? own : received;
  }

  /**
   * Returns what a pipe tells its receiver about a series. Nothing returns to a cluster that it has
   * passed. Of equal settings the local one is sent, so that the clusters of a ring settle.
   *
   * @param writtenHere whether clients of this cluster write the device. If not, a decision of this
   *     cluster could compete with that of the origin.
   */
  public SamplingUpdate sentTo(UUID receiver, SeriesKey series, boolean writtenHere) {
    Sampling local = writtenHere || !own.setBy().isAutomatic() ? own : Sampling.UNDECIDED;
    if (!user.isDecided() && received.outranks(local) && !route.passes(receiver)) {
      return new SamplingUpdate(series.device(), List.of(series.measurement()), received, route);
    }
    return SamplingUpdate.of(series, user.isDecided() ? user : local);
  }

  /** Applies a setting. One that an undecided statement makes also reopens the node's decision. */
  SamplingLayers with(Sampling setting, Route from) {
    if (!from.isHere()) {
      return receive(setting, from);
    }
    if (!setting.setBy().isStatement()) {
      return setting.replaces(own) ? new SamplingLayers(user, setting, received, route) : this;
    }
    if (setting.isDecided()) {
      return new SamplingLayers(setting, own, received, route);
    }
    Sampling reopened = own.setBy().isAutomatic() ? Sampling.undecided(own.setBy()) : own;
    return new SamplingLayers(Sampling.UNDECIDED, reopened, received, route);
  }

  /** The latest sender wins. A sender that has no setting withdraws only what it has sent. */
  private SamplingLayers receive(Sampling setting, Route from) {
    boolean sameSender = route.broughtBy(from.clusters().get(from.clusters().size() - 1));
    if (setting.equals(Sampling.UNDECIDED)) {
      return sameSender ? new SamplingLayers(user, own, setting, Route.HERE) : this;
    }
    boolean detour =
        !sameSender
            && setting.equals(received)
            && from.clusters().size() >= route.clusters().size();
    return detour ? this : new SamplingLayers(user, own, setting, from);
  }

  /** Fills the layers that have no setting from those of a backup. */
  SamplingLayers completedBy(SamplingLayers former) {
    return new SamplingLayers(
        user.isDecided() ? user : former.user,
        former.own.outranks(own) ? former.own : own,
        route.isHere() ? former.received : received,
        route.isHere() ? former.route : route);
  }

  /** Returns what outlasts the series. Its sender does not know that it was deleted here. */
  SamplingLayers onlyReceived() {
    var rest = new SamplingLayers(Sampling.UNDECIDED, Sampling.UNDECIDED, received, route);
    return rest.equals(this) ? this : rest;
  }
}
