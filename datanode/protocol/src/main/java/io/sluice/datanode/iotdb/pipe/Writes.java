package io.sluice.datanode.iotdb.pipe;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.session.Tablet;
import io.sluice.datanode.session.TextRow;
import io.sluice.datanode.session.TypedRow;

/** Receives the rows and tablets of a request in their order. */
interface Writes {
  /** For a pass that only validates. */
  Writes DISCARDED =
      new Writes() {
        @Override
        public void add(TypedRow row) {}

        @Override
        public void add(TextRow row) {}

        @Override
        public void add(Tablet tablet) {}
      };

  void add(TypedRow row) throws StatusException;

  void add(TextRow row) throws StatusException;

  void add(Tablet tablet) throws StatusException;
}
