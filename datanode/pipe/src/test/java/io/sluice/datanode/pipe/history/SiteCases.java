package io.sluice.datanode.pipe.history;

import io.sluice.sync.sender.sim.LinkProfile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** The base of tests that run a {@link Site} through a history of their own. */
abstract class SiteCases {
  static final String IN_ORDER = "backlog_order=";
  static final String LIVE = "backlog_order=live_first";
  static final String PRIORITY = "priority=root.*.alarm.*";
  static final String BOTH = LIVE + " & " + PRIORITY;
  static final String ALARM = "root.db0.alarm";
  static final String OVEN = "root.db0.oven";

  @TempDir(factory = InMemory.class)
  static Path folder;

  Site site;
  VirtualPipe pipe;
  Plant plant;

  void open(String sink) throws IOException {
    open(LinkProfile.MOBILE, sink, Optional.empty());
  }

  void open(LinkProfile link, String sink, Optional<Certificates> tls) throws IOException {
    close();
    site = new Site(folder, link, tls);
    pipe = site.pipe;
    plant = site.plant;
    pipe.alterSink(sink);
  }

  @AfterEach
  void close() throws IOException {
    if (site != null) {
      site.close();
    }
  }
}
