package io.sluice.common.rights;

import java.util.List;

/** Something that a user may be allowed to do, through any one of several privileges. */
public interface Permission {
  /** Returns the privileges that allow it, the oldest and narrowest first. */
  List<Privilege> grantedBy();
}
