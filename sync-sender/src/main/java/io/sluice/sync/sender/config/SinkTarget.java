package io.sluice.sync.sender.config;

import io.sluice.common.config.HostPort;
import io.sluice.common.sync.LinkPolicy;
import java.util.Optional;

/**
 * A receiver that is contacted without a pipe and without credentials, to check a sink's settings.
 *
 * @param trustStore see {@link SinkTerms#trustStore}
 */
public record SinkTarget(
    String sinkName, HostPort address, Optional<String> trustStore, LinkPolicy link) {}
