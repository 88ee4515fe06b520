package io.sluice.datanode.request;

import io.sluice.common.rpc.CorruptFileInfo;
import io.sluice.common.rpc.DataNodeService;
import io.sluice.common.rpc.RegionCorruptFilesResp;
import io.sluice.common.sync.repair.CorruptFile;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.replica.LocalRegion;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.apache.thrift.TException;

/**
 * Asks for corrupt sealed files of the region's leader that no other replica has, and whose rows
 * came through pipes of one cluster.
 *
 * @param origin null for all corrupt files
 */
public record CorruptFilesRequest(UUID origin) implements RegionRequest<List<CorruptFile>> {
  @Override
  public List<CorruptFile> answer(LedRegion leader) {
    return of(leader.region(), origin).stream()
        .filter(file -> !file.times().empty())
        .map(
            file ->
                new CorruptFile(
                    leader.region().id(),
                    file.end(),
                    file.lengthBytes(),
                    file.crc32c(),
                    file.times()))
        .toList();
  }

  static List<SealedFile> of(LocalRegion region, UUID origin) {
    return region.corrupt().stream()
        .filter(file -> origin == null || file.route().broughtBy(origin))
        .toList();
  }

  @Override
  public Reply<List<CorruptFile>> ask(DataNodeService.Iface node, String region) throws TException {
    RegionCorruptFilesResp answer = node.regionRotten(region, Objects.toString(origin, ""));
    UUID id = UUID.fromString(region);
    return new Reply<>(
        answer.getStatus(), () -> answer.getFiles().stream().map(file -> file(id, file)).toList());
  }

  private static CorruptFile file(UUID region, CorruptFileInfo file) {
    return new CorruptFile(
        region,
        file.getEnd(),
        file.getLengthBytes(),
        file.getCrc32c(),
        new TimeRange(file.getFirstTime(), file.getLastTime()));
  }

  public static RegionCorruptFilesResp toWire(List<CorruptFile> files) {
    return new RegionCorruptFilesResp(RegionMessages.OK)
        .setFiles(files.stream().map(CorruptFilesRequest::info).toList());
  }

  private static CorruptFileInfo info(CorruptFile file) {
    return new CorruptFileInfo(
        file.end(), file.lengthBytes(), file.crc32c(), file.times().first(), file.times().last());
  }
}
