package io.sluice.datanode.pipe.outgoing;

import io.sluice.common.sync.PathPrefix;
import io.sluice.common.sync.frame.Frame;
import io.sluice.storage.region.Deletion;
import io.sluice.sync.sender.port.ChangesetFile;
import io.sluice.sync.sender.port.DeletedPoints;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A file with a deletion to be sent. */
record OutgoingDeletion(OutgoingFile file) implements EncodedChangeset {

  /**
   * @param target does not exist
   */
  static OutgoingDeletion write(Path target, byte[] bytes) throws IOException {
    return new OutgoingDeletion(OutgoingFile.write(target, bytes));
  }

  @Override
  public Frame.Content content() {
    return Frame.Content.DELETION;
  }

  @Override
  public ChangesetFile withPrefix(PathPrefix prefix) throws IOException {
    Deletion deletion = DeletionChangeset.read(Files.readAllBytes(path()));
    List<Deletion.Device> devices =
        deletion.devices().stream()
            .map(one -> new Deletion.Device(prefix.map(one.device()), one.measurements()))
            .toList();
    return write(file.prefixedPath(), DeletionChangeset.bytes(deletion.with(devices)));
  }

  @Override
  public Optional<DeletedPoints> deletion() throws IOException {
    Deletion deletion = DeletionChangeset.read(Files.readAllBytes(path()));
    List<String> paths =
        deletion.devices().stream()
            .flatMap(one -> one.measurements().stream().map(name -> one.device() + "." + name))
            .toList();
    return Optional.of(new DeletedPoints(deletion.range(), deletion.series(), paths));
  }
}
