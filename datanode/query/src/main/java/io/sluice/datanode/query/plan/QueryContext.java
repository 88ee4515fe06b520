package io.sluice.datanode.query.plan;

import io.sluice.datanode.query.profile.Profile;
import io.sluice.datanode.query.user.UserFunctions;
import java.time.ZoneId;

/**
 * What all parts of one query share.
 *
 * @param zone in which months and dates without an offset are meant
 * @param profile measures the operators
 */
public record QueryContext(ZoneId zone, UserFunctions functions, Profile profile) {}
