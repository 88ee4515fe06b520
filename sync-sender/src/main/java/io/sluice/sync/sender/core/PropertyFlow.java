package io.sluice.sync.sender.core;

import io.sluice.common.problem.ProblemCode;
import io.sluice.common.sync.PropertyPosition;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Opening;
import java.util.List;

/**
 * Sends the changes of tags, attributes, aliases and sampling in one session, one batch for each
 * request of the receiver. A change is sent after the receiver has applied the changesets up to its
 * log index, so that an older deletion cannot erase it. Pure; owned by one feed.
 */
final class PropertyFlow {
  private static final int FIRST_PROTOCOL_VERSION = 4;
  private static final long READ_RETRY_MS = 5_000;

  private final boolean syncProperties;
  private final RangeFlow ranges;
  private final List<FeedEffect> effects;

  private int protocolVersion;
  private boolean hasSampling;

  /** The receiver's positions while it waits for a batch, otherwise null. */
  private List<PropertyPosition> requested;

  private long tokens;

  /** The token of the batch that is being read, 0 for none. */
  private long reading;

  private long readingUpTo;
  private long retryReadAtMs = Long.MAX_VALUE;

  /** The receiver has all changes up to this log index. */
  private long deliveredTo;

  /** Whether the journal has been read since the receiver's last request. */
  private boolean readSinceRequest;

  private String receiverWarning = "";
  private String readFailure = "";

  PropertyFlow(boolean syncProperties, RangeFlow ranges, List<FeedEffect> effects) {
    this.syncProperties = syncProperties;
    this.ranges = ranges;
    this.effects = effects;
  }

  void greeted(int protocolVersion) {
    this.protocolVersion = protocolVersion;
  }

  /** A pipe without SyncProperties offers nothing until the region has a sampling to send. */
  void samplingFound(boolean inSession) {
    boolean offered = enabled();
    hasSampling = true;
    if (inSession && !offered) {
      deliveredTo = ranges.position();
      begin();
    }
  }

  private boolean enabled() {
    return syncProperties || (hasSampling && receiverKnowsSampling());
  }

  private boolean receiverKnowsSampling() {
    return protocolVersion >= Opening.VERSION_8;
  }

  /** Starts a session. The warning of the last one remains until the receiver replaces it. */
  void begin() {
    requested = null;
    reading = 0;
    retryReadAtMs = Long.MAX_VALUE;
    deliveredTo = Math.min(deliveredTo, ranges.position());
    if (enabled() && protocolVersion >= FIRST_PROTOCOL_VERSION) {
      effects.add(new FeedEffect.Send(new Frame.PropertiesOffered()));
    } else if (syncProperties) {
      receiverWarning =
          "tags, attributes and aliases are not sent because the receiver runs a version older"
              + " than 0.3.0. They are sent after its upgrade";
    }
  }

  void received(Frame.OfProperties frame) {
    if (!enabled()) {
      return;
    }
    if (frame instanceof Frame.PropertyWarning warning) {
      receiverWarning = warning.text();
    } else if (frame instanceof Frame.PropertyPositions told) {
      requested = told.positions();
      readSinceRequest = false;
      readIfDue();
    }
  }

  /** Looks for a batch if the receiver wants one and there may be a new one. */
  void readIfDue() {
    boolean mayHaveMore = !readSinceRequest || deliveredTo < ranges.position();
    if (requested != null && reading == 0 && retryReadAtMs == Long.MAX_VALUE && mayHaveMore) {
      reading = ++tokens;
      readingUpTo = ranges.position();
      effects.add(
          new FeedEffect.ReadProperties(reading, requested, readingUpTo, receiverKnowsSampling()));
    }
  }

  void read(FeedEvent.PropertiesRead read) {
    if (read.token() != reading) {
      return;
    }
    reading = 0;
    readFailure = "";
    if (read.batch().isPresent()) {
      requested = null;
      effects.add(new FeedEffect.Send(read.batch().get()));
    } else {
      readSinceRequest = true;
      deliveredTo = readingUpTo;
      readIfDue();
    }
  }

  void readFailed(FeedEvent.PropertiesReadFailed failed, long nowMs) {
    if (failed.token() == reading) {
      reading = 0;
      readFailure = "tags, attributes and aliases cannot be sent yet: " + failed.text();
      retryReadAtMs = nowMs + READ_RETRY_MS;
    }
  }

  void tick(long nowMs) {
    if (nowMs >= retryReadAtMs) {
      retryReadAtMs = Long.MAX_VALUE;
      readIfDue();
    }
  }

  /** Returns whether changes may be on their way. A pipe with a warning does not wait for them. */
  boolean pending() {
    boolean delivered = requested != null && readSinceRequest && deliveredTo >= ranges.position();
    return enabled() && !delivered && warning().isEmpty();
  }

  /** Returns whether the receiver has yet to answer an offer or a batch. */
  boolean awaitsAnswer() {
    return pending() && requested == null;
  }

  /** Returns whether a batch is being read, or waits for its turn under the rate limit. */
  boolean reading() {
    return reading != 0;
  }

  /** Returns the log index up to which the receiver has both points and properties. */
  long completeTo() {
    return pending() ? Math.min(deliveredTo, ranges.position()) : ranges.position();
  }

  Health health() {
    return warning().isEmpty() ? Health.NORMAL : Health.warning(ProblemCode.PROPERTIES, warning());
  }

  private String warning() {
    return readFailure.isEmpty() ? receiverWarning : readFailure;
  }
}
