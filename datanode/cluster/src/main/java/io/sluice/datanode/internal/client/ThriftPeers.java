package io.sluice.datanode.internal.client;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.net.CallBacks;
import io.sluice.common.net.InternalClients;
import io.sluice.common.net.NodeTls;
import io.sluice.common.rpc.CatalogResp;
import io.sluice.common.rpc.DataNodeLocation;
import io.sluice.common.rpc.DataNodeService;
import io.sluice.common.rpc.FileChunkResp;
import io.sluice.common.rpc.LoadFileRef;
import io.sluice.common.rpc.RegionFile;
import io.sluice.common.rpc.RegionImageResp;
import io.sluice.common.rpc.SharedRegionsResp;
import io.sluice.common.rpc.Status;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.Backoff;
import io.sluice.common.thread.RateLimiter;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.catalog.CatalogCache;
import io.sluice.datanode.catalog.NodeAnnouncement;
import io.sluice.datanode.catalog.PeerCatalogs;
import io.sluice.datanode.internal.message.FileChunks;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.membership.UnannouncedMark;
import io.sluice.datanode.request.RegionMessages;
import io.sluice.storage.region.RegionMember;
import io.sluice.storage.region.replica.PeerReplicas;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;
import org.apache.thrift.TApplicationException;
import org.apache.thrift.TException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The other nodes' replicas by their internal service. A node is looked up in the catalog for every
 * chunk, so that one that restarts elsewhere is found again; a chunk that does not come is asked
 * for again for a bounded time, from where it stood. Thread-safe.
 */
public final class ThriftPeers implements PeerReplicas, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ThriftPeers.class);

  /** For an answer that is not wanted any more. */
  private static final long UNWANTED_MS_MAX = 1_000;

  /** A peer that cannot be reached is tried no longer for a load's file: others may have it. */
  private static final long LOAD_STALL_MS_MAX = 5_000;

  /** A query waits for this answer. */
  private static final int CATALOG_MS_MAX = 3_000;

  private final int selfId;
  private final CatalogCache catalog;
  private final Options options;
  private volatile RateLimiter imageRate = RateLimiter.NONE;
  private volatile boolean listening;
  private final MonotonicClock clock;
  private final InternalClients<DataNodeService.Client> clients;
  private final InternalClients<DataNodeService.Client> catalogClients;
  private final CallBacks<DataNodeService.Client> callBacks;

  /**
   * @param connectTimeoutMs for opening a connection
   * @param answerTimeoutMs for one answer; the first chunk of a file may need a look at all of it
   * @param chunkBytes asked for at a time
   * @param stallMsMax how long one chunk of an image, or a connection for one, is tried for; so is
   *     the order to stage a file
   * @param pauseMs between two tries
   * @param bytesPerMsMin slower than this a file that a peer fetches from here is given up
   */
  public record Options(
      int connectTimeoutMs,
      int answerTimeoutMs,
      int chunkBytes,
      long stallMsMax,
      long pauseMs,
      long bytesPerMsMin) {
    public static final Options DEFAULT = new Options(1_000, 20_000, 2 << 20, 30_000, 200, 256);
  }

  public ThriftPeers(
      int selfId, CatalogCache catalog, Options options, NodeTls tls, MonotonicClock clock) {
    this.selfId = selfId;
    this.catalog = catalog;
    this.options = options;
    this.clock = clock;
    this.callBacks = new CallBacks<>(new DataNodeService.Client.Factory(), tls);
    this.catalogClients =
        new InternalClients<>(
            new DataNodeService.Client.Factory(), tls, options.connectTimeoutMs(), CATALOG_MS_MAX);
    this.clients =
        new InternalClients<>(
            new DataNodeService.Client.Factory(),
            tls,
            options.connectTimeoutMs(),
            options.answerTimeoutMs());
  }

  /** Limits the rate at which images are copied. The files of pipes are not limited. */
  public void limitImagesTo(RateLimiter rate) {
    imageRate = rate;
  }

  @Override
  public Optional<RegionMember> member(int nodeId) {
    return catalog.index().dataNode(nodeId).map(RegionMessages::member);
  }

  @Override
  public Image openImage(UUID region, int fromNode) throws IOException {
    RegionImageResp answer =
        raw(fromNode, whileWanted(() -> true), client -> client.openRegionImage(region.toString()));
    check(fromNode, answer.getStatus());
    if (!answer.isSetImageId() || !answer.isSetFiles()) {
      throw new IOException("DataNode " + fromNode + " answered without an image");
    }
    RemoteImage image = new RemoteImage(fromNode, answer);
    if (!image.names().stream().allMatch(RegionFileName::legal)) {
      image.close();
      throw new IOException("DataNode " + fromNode + " names a file that is none of a region");
    }
    return image;
  }

  private final class RemoteImage implements Image {
    private final int node;
    private final long id;
    private final Map<String, RegionFile> files = new LinkedHashMap<>();

    RemoteImage(int node, RegionImageResp answer) {
      this.node = node;
      this.id = answer.getImageId();
      answer.getFiles().forEach(file -> files.put(file.getName(), file));
    }

    @Override
    public Set<String> names() {
      return Collections.unmodifiableSet(files.keySet());
    }

    @Override
    public void copy(String name, Path target) throws IOException {
      RegionFile file = files.get(name);
      if (file == null) {
        throw new IOException("DataNode " + node + " has no intact " + name);
      }
      ThriftPeers.this.copy(
          new Whole(node, name, file.getLengthBytes(), file.getCrc32c()),
          (client, offset) -> client.readRegionImage(id, name, offset, options.chunkBytes()),
          whileWanted(() -> true),
          imageRate,
          target);
    }

    @Override
    public void close() {
      closeImage(node, id);
    }
  }

  @Override
  public Sharing sharing(UUID log, int leader) throws IOException {
    SharedRegionsResp answer =
        raw(leader, whileWanted(() -> true), client -> client.sharedRegions(log.toString()));
    check(leader, answer.getStatus());
    if (!answer.isSetEnded()) {
      // The leader is older than 0.4.0, so only the catalog can tell which regions have ended.
      refreshCatalog("the regions of log " + log + " are unknown to this node");
    }
    return new Sharing(
        answer.getRegions().stream()
            .map(
                region ->
                    new SharedRegion(
                        UUID.fromString(region.getUuid()),
                        region.getDatabase(),
                        region.getDurableIndex()))
            .toList(),
        answer.isSetEnded()
            ? answer.getEnded().stream().map(UUID::fromString).collect(Collectors.toSet())
            : Set.of());
  }

  @Override
  public int unservedRegions(UUID log, int node) throws IOException {
    try {
      return clients.callIdempotent(
          located(node).getInternal(),
          waitedMs -> waitedMs >= UNWANTED_MS_MAX,
          client -> client.unservedRegions(log.toString()));
    } catch (TException e) {
      if (e instanceof TApplicationException older
          && older.getType() == TApplicationException.UNKNOWN_METHOD) {
        return 0;
      }
      throw new IOException("DataNode " + node + " did not report its condition", e);
    }
  }

  /** Returns access to the catalogs of the other DataNodes. */
  public PeerCatalogs catalogs() {
    return new PeerCatalogs(selfId, catalog, this::laterCatalog);
  }

  private CatalogResp laterCatalog(DataNodeLocation node, long version) throws IOException {
    try {
      return catalogClients.callIdempotent(
          node.getInternal(), client -> client.laterCatalog(version));
    } catch (TException e) {
      throw new IOException(e);
    }
  }

  /** Returns the announcement of this node, whose state is in its system directory. */
  public NodeAnnouncement announcement(Path folder) {
    return new NodeAnnouncement(new UnannouncedMark(folder), selfId, catalog, this::announce);
  }

  private NodeAnnouncement.Answer announce(DataNodeLocation node, long version) {
    try {
      Status answer =
          catalogClients.callIdempotent(node.getInternal(), client -> client.announceNode(version));
      return answer.getCode() == StatusCode.SUCCESS
          ? NodeAnnouncement.Answer.HEARD
          : NodeAnnouncement.Answer.NONE;
    } catch (TException e) {
      LOG.debug("DataNode {} has not heard of this node", node.getId(), e);
      // A node before 0.7.0 passes no catalog on, so it makes reads fail until its upgrade.
      boolean older =
          e instanceof TApplicationException call
              && call.getType() == TApplicationException.UNKNOWN_METHOD;
      if (older) {
        return NodeAnnouncement.Answer.HEARD;
      }
      return isRefused(e) ? NodeAnnouncement.Answer.STOPPED : NodeAnnouncement.Answer.NONE;
    }
  }

  private static boolean isRefused(Throwable failure) {
    return failure != null
        && (failure instanceof ConnectException || isRefused(failure.getCause()));
  }

  /** Records that the internal port is open. Before that, a failed call proves no firewall. */
  public void markListening() {
    listening = true;
  }

  @Override
  public CompletableFuture<Optional<Boolean>> callBack(int node) {
    return catalog
        .index()
        .dataNode(node)
        .filter(peer -> listening)
        .map(peer -> callBacks.ask(peer.getInternal(), client -> client.callBack(selfId)))
        .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()));
  }

  @Override
  public boolean reaches(int node) {
    String noLog = new UUID(0, 0).toString();
    return catalog
        .index()
        .dataNode(node)
        .filter(
            peer -> callBacks.reaches(peer.getInternal(), client -> client.unservedRegions(noLog)))
        .isPresent();
  }

  /** It would be closed as idle; the peer's files go sooner so. */
  private void closeImage(int node, long imageId) {
    try {
      clients.callIdempotent(
          located(node).getInternal(), client -> client.closeRegionImage(imageId));
    } catch (TException | IOException e) {
      LOG.debug("image {} is left to be closed as idle on DataNode {}", imageId, node, e);
    }
  }

  @Override
  public void copyLoadFile(
      UUID region,
      int fromNode,
      String stagedName,
      long lengthBytes,
      int crc32c,
      Path target,
      long patienceMs)
      throws IOException {
    LoadFileRef file = new LoadFileRef(region.toString(), stagedName, lengthBytes, crc32c);
    copy(
        new Whole(fromNode, stagedName, lengthBytes, crc32c),
        (client, offset) -> client.readLoadFile(file, offset, options.chunkBytes()),
        new Trying(
            Math.min(patienceMs, LOAD_STALL_MS_MAX),
            () -> true,
            waitedMs -> waitedMs >= patienceMs),
        RateLimiter.NONE,
        target);
    DurableFiles.syncFolder(target.toAbsolutePath().getParent());
  }

  @Override
  public void stageAt(
      UUID region,
      int node,
      String stagedName,
      long lengthBytes,
      int crc32c,
      BooleanSupplier wanted)
      throws IOException {
    LoadFileRef file = new LoadFileRef(region.toString(), stagedName, lengthBytes, crc32c);
    DataNodeLocation self = located(selfId);
    long deadlineMs =
        clock.nowMs() + options.stallMsMax() + lengthBytes / Math.max(1, options.bytesPerMsMin());
    while (true) {
      Status answer = raw(node, whileWanted(wanted), c -> c.stageFrom(file, self));
      if (answer.getCode() != StatusCode.STILL_WORKING) {
        check(node, answer);
        return;
      }
      if (!wanted.getAsBoolean() || clock.nowMs() >= deadlineMs) {
        throw new IOException("DataNode " + node + " takes too long to fetch " + stagedName);
      }
    }
  }

  @Override
  public void seal(UUID region, int leader) throws IOException {
    try {
      clients.callIdempotent(
          located(leader).getInternal(), client -> client.flush(region.toString()));
    } catch (TException e) {
      throw new IOException("DataNode " + leader + " could not be asked to seal", e);
    }
  }

  @Override
  public long schemaBytesFree(int node) throws IOException {
    try {
      return clients.callIdempotent(
          located(node).getInternal(), DataNodeService.Client::schemaBytesFree);
    } catch (TException e) {
      throw new IOException("DataNode " + node + " did not report its schema memory", e);
    }
  }

  /** A file as it must be once it is here. */
  private record Whole(int fromNode, String name, long lengthBytes, int crc32c) {}

  /**
   * How long a peer is tried for.
   *
   * @param stallMsMax no attempt begins after so long without an answer
   * @param wanted no more than one attempt while it is not
   * @param patience with one attempt
   */
  private record Trying(
      long stallMsMax, BooleanSupplier wanted, InternalClients.Patience patience) {}

  private Trying whileWanted(BooleanSupplier wanted) {
    return new Trying(
        options.stallMsMax(),
        wanted,
        waitedMs -> waitedMs >= UNWANTED_MS_MAX && !wanted.getAsBoolean());
  }

  private interface ChunkCall {
    FileChunkResp at(DataNodeService.Client client, long offset) throws TException;
  }

  private void copy(Whole file, ChunkCall call, Trying trying, RateLimiter rate, Path target)
      throws IOException {
    boolean whole = false;
    try (FileChannel out =
        FileChannel.open(target, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      CRC32C crc = new CRC32C();
      long offset = 0;
      while (offset < file.lengthBytes()) {
        ByteBuffer data = chunk(file, call, trying, offset);
        rate.acquire(data.remaining());
        crc.update(data.duplicate());
        while (data.hasRemaining()) {
          offset += out.write(data);
        }
      }
      if ((int) crc.getValue() != file.crc32c()) {
        throw new IOException(file.name() + " does not match its checksum");
      }
      out.force(true);
      whole = true;
    } finally {
      if (!whole) {
        Files.deleteIfExists(target);
      }
    }
  }

  private ByteBuffer chunk(Whole file, ChunkCall call, Trying trying, long offset)
      throws IOException {
    FileChunkResp answer = raw(file.fromNode(), trying, c -> checked(call.at(c, offset)));
    check(file.fromNode(), answer.getStatus());
    ByteBuffer data = answer.bufferForData();
    long left = file.lengthBytes() - offset;
    if (data == null || !data.hasRemaining() || data.remaining() > left) {
      throw new IOException(
          file.name() + " of DataNode " + file.fromNode() + " is not as long as was said");
    }
    return data;
  }

  /** A chunk corrupted on its way counts as one that did not come. */
  private static FileChunkResp checked(FileChunkResp chunk) throws TException {
    if (chunk.isSetData() && FileChunks.crc32c(chunk.bufferForData()) != chunk.getCrc32c()) {
      throw new TException("a chunk does not match its checksum");
    }
    return chunk;
  }

  /** Tries until an answer comes or the time for it is up. */
  private <T> T raw(int node, Trying trying, InternalClients.Call<DataNodeService.Client, T> call)
      throws IOException {
    Backoff backoff = Backoff.within(clock, trying.stallMsMax(), options.pauseMs());
    while (true) {
      DataNodeLocation at = located(node);
      try {
        return clients.callIdempotent(at.getInternal(), trying.patience(), call);
      } catch (TException e) {
        if (!trying.wanted().getAsBoolean() || backoff.expired()) {
          throw new IOException(RemoteFailure.unreachableText(at, e), e);
        }
        LOG.debug("DataNode {} is asked again", node, e);
      }
      backoff.pause(
          e -> new InterruptedIOException("interrupted while copying from another DataNode"));
    }
  }

  private DataNodeLocation located(int node) throws IOException {
    Optional<DataNodeLocation> known = catalog.index().dataNode(node);
    if (known.isEmpty()) {
      refreshCatalog("DataNode " + node + " is unknown to this node");
      known = catalog.index().dataNode(node);
    }
    return known.orElseThrow(() -> new IOException("there is no DataNode " + node));
  }

  private void refreshCatalog(String why) throws IOException {
    try {
      catalog.refresh();
    } catch (StatusException e) {
      throw new IOException(why + ", and no ConfigNode answers", e);
    }
  }

  private static void check(int node, Status status) throws IOException {
    if (status.getCode() != StatusCode.SUCCESS) {
      throw new IOException("DataNode " + node + ": " + status.getMessage());
    }
  }

  @Override
  public void close() {
    callBacks.close();
    catalogClients.close();
    clients.close();
  }
}
