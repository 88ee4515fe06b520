package io.sluice.datanode.management;

import io.sluice.common.pipe.PipeScopeConverter;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.ManagedKind;
import io.sluice.common.sync.ManagedSelection;
import io.sluice.common.sync.SinkAttribute;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.OptIn;
import io.sluice.common.sync.manage.Outcome;
import io.sluice.common.sync.manage.Outcomes;
import io.sluice.common.sync.manage.SenderStatus;
import io.sluice.common.thread.Lane;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.pipe.PipeConverter;
import io.sluice.datanode.pipe.PipeService;
import io.sluice.datanode.statement.pipe.ManagedSettings;
import io.sluice.datanode.task.BackgroundTasks;
import io.sluice.datanode.task.TaskProgress;
import io.sluice.datanode.task.TaskResult;
import io.sluice.storage.region.replica.LocalRegions;
import io.sluice.sync.sender.net.LinkLostException;
import io.sluice.sync.sender.port.PipeManagement;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the status of this cluster's pipes and carries out their receivers' directives. One lane
 * owns the agendas and applies the settings. Requests run one at a time as background tasks.
 * Thread-safe.
 */
public final class ManagementAgent implements PipeManagement, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("sync.sender");
  private static final long INTERVAL_MS = 1_000;

  private final Ports ports;
  private final AgendasFile file;
  private final MonotonicClock clock;
  private final ReportedDisk disk;
  private final ReportedHistory history;
  private final Map<Long, Agenda> agendas;
  private final Map<Long, OptIn> optIns = new HashMap<>();
  private final Lane lane = Lane.serial("management");
  private final Lane requests = Lane.serial("management-requests");

  /** The latest directives of each pipe that the lane has not taken yet. */
  private final Map<Long, Received> inbox = new ConcurrentHashMap<>();

  /** Whether the receiver no longer wants the running request. */
  private volatile boolean withdrawn;

  private volatile Map<Long, SenderStatus> statuses = Map.of();
  private volatile Map<Long, List<Frame.Inspected>> answers = Map.of();
  private String storedText;

  /** Null unless a request is running. */
  private Running running;

  /**
   * The services of the node.
   *
   * @param responsible whether this is the DataNode of its cluster that receivers manage
   * @param certificateExpiry of the node's certificate, if it has one
   */
  public record Ports(
      PipeService pipes,
      LocalRegions regions,
      DirectiveExecutor directed,
      BackgroundTasks tasks,
      BooleanSupplier responsible,
      LongSupplier freeDiskBytes,
      Supplier<Optional<Instant>> certificateExpiry) {}

  private record Running(Agenda agenda, Directive.Request request) {}

  private record Received(UUID receiver, List<Directive> open) {}

  /** Starts the agent, which keeps its state in {@code path}. */
  public ManagementAgent(Ports ports, Path path, MonotonicClock clock) {
    this.ports = ports;
    this.file = new AgendasFile(path);
    this.clock = clock;
    this.disk = new ReportedDisk(ports.freeDiskBytes());
    this.history = new ReportedHistory(ports.regions());
    this.agendas = file.read();
    this.storedText = AgendasFile.text(agendas);
    lane.repeat(0, INTERVAL_MS, this::turn);
  }

  @Override
  public Optional<SenderStatus> status(long pipeNumber) {
    return Optional.ofNullable(statuses.get(pipeNumber));
  }

  @Override
  public List<Frame.Inspected> answers(long pipeNumber) {
    return answers.getOrDefault(pipeNumber, List.of());
  }

  @Override
  public void direct(long pipeNumber, UUID receiver, List<Directive> open) {
    inbox.put(pipeNumber, new Received(receiver, open));
  }

  private void turn() {
    List<PipeInfo> pipes = ports.responsible().getAsBoolean() ? ports.pipes().pipes() : List.of();
    for (PipeInfo pipe : pipes) {
      Received received = inbox.remove(pipe.getNumber());
      Optional<ManagedSelection> allowed = ManagedSettings.allowed(pipe);
      if (allowed.isPresent() && received != null) {
        agendas
            .computeIfAbsent(
                pipe.getNumber(), none -> new Agenda(received.receiver(), List.of(), Outcomes.NONE))
            .replace(received.receiver(), received.open());
      }
      Agenda agenda = agendas.get(pipe.getNumber());
      if (agenda != null && allowed.isEmpty()) {
        agenda.replace(agenda.receiver(), List.of());
      } else if (agenda != null) {
        ManagedKind.SETTINGS.stream()
            .filter(kind -> ports.directed().received(pipe, kind).isEmpty())
            .forEach(agenda::notInForce);
        OptIn optIn = ManagedSettings.optIn(pipe.getSink().getName(), pipes).orElse(null);
        if (!Objects.equals(optIn, optIns.put(pipe.getNumber(), optIn))) {
          agenda.retryNow();
        }
        work(pipe, agenda);
      }
    }
    publish();
  }

  private void work(PipeInfo pipe, Agenda agenda) {
    for (List<Directive.Setting> next = agenda.nextSettings(clock.nowMs());
        !next.isEmpty() && !lane.isShutdown();
        next = agenda.nextSettings(clock.nowMs())) {
      apply(pipe, agenda, next);
    }
    Optional<Directive.Request> request = agenda.nextRequest(clock.nowMs());
    if (request.isPresent() && running == null) {
      agenda.record(Outcome.of(request.get(), Outcome.State.RUNNING, ""));
      running = new Running(agenda, request.get());
      withdrawn = false;
      requests.offer(() -> run(pipe, agenda, request.get()));
    }
  }

  private void apply(PipeInfo pipe, Agenda agenda, List<Directive.Setting> settings) {
    try {
      ports.directed().apply(pipe, ports.pipes().pipes(), agenda.receiver(), settings);
      if (settings.stream().anyMatch(one -> one.attribute().equals(ManagedKind.TTL.key()))) {
        // The previous TTL may have blocked a selection.
        agenda.retryNow();
      }
      for (Directive.Setting setting : settings) {
        agenda.record(Outcome.of(setting, Outcome.State.DONE, ""));
        log(pipe, setting, "applied");
      }
    } catch (StatusException e) {
      for (Directive.Setting setting : settings) {
        if (agenda.outcomes().of(setting).isEmpty()) {
          log(pipe, setting, "failed and will be retried: " + e.getMessage());
        }
        agenda.failed(setting, e.getMessage(), false, clock.nowMs());
      }
    }
  }

  /** Runs on the lane of the requests. */
  private void run(PipeInfo pipe, Agenda agenda, Directive.Request request) {
    AtomicReference<DirectiveExecutor.Result> result = new AtomicReference<>();
    Runnable ending;
    try {
      String text =
          request.text(ports.directed().pipes().precision())
              + " for the receiver of pipe "
              + pipe.getName();
      BackgroundTasks.Work work =
          progress -> {
            result.set(
                ports.directed().run(pipe, request, ports.pipes().upload(), stoppable(progress)));
            return new TaskResult(List.of(), List.of());
          };
      ports.tasks().await(ports.tasks().start(text + request.id(), "root", text, work));
      log(pipe, request, result.get().outcome().message());
      ending =
          () -> {
            result.get().answer().ifPresent(table -> agenda.answer(request, table));
            agenda.record(result.get().outcome());
          };
    } catch (StatusException e) {
      log(pipe, request, "failed: " + e.getMessage());
      ending = () -> agenda.failed(request, e.getMessage(), isLinkLost(e), clock.nowMs());
    }
    Runnable recording = ending;
    lane.offer(
        () -> {
          recording.run();
          running = null;
          turn();
        });
  }

  private TaskProgress stoppable(TaskProgress progress) {
    return done -> {
      if (withdrawn) {
        throw new StatusException(StatusCode.EXECUTE_ERROR, "The request was withdrawn.");
      }
      progress.report(done);
    };
  }

  private static boolean isLinkLost(Throwable failure) {
    return failure instanceof LinkLostException
        || (failure.getCause() != null && isLinkLost(failure.getCause()));
  }

  private void log(PipeInfo pipe, Directive directive, String result) {
    LOG.info(
        "pipe {}: {} by the receiver's user {} (ID {}): {}",
        pipe.getName(),
        directive.text(ports.directed().pipes().precision()).replaceAll("\\p{Cc}", " "),
        directive.user(),
        directive.id(),
        result);
  }

  /** Stores the outcomes before the receiver can learn them. */
  private void publish() {
    withdrawn = running != null && !running.agenda().wants(running.request());
    List<PipeInfo> pipes = ports.responsible().getAsBoolean() ? ports.pipes().pipes() : List.of();
    if (!pipes.isEmpty()) {
      // An empty list may only mean that the pipe table has not arrived yet.
      agendas.keySet().retainAll(pipes.stream().map(PipeInfo::getNumber).toList());
      optIns.keySet().retainAll(agendas.keySet());
    }
    String text = AgendasFile.text(agendas);
    if (!text.equals(storedText)) {
      file.write(text);
      storedText = text;
    }
    // A heartbeat that reports an inspection as done must also have its answer.
    answers =
        agendas.entrySet().stream()
            .collect(Collectors.toMap(Map.Entry::getKey, one -> one.getValue().answers()));
    statuses = pipes.stream().collect(Collectors.toMap(PipeInfo::getNumber, this::statusOf));
  }

  private SenderStatus statusOf(PipeInfo pipe) {
    Agenda agenda = agendas.get(pipe.getNumber());
    Map<String, String> settings = ManagedSettings.of(pipe);
    settings.put(SinkAttribute.FREE_DELIVERED.key(), PipeConverter.freeDelivered(pipe).word());
    for (ManagedKind kind : ManagedKind.SETTINGS) {
      ports
          .directed()
          .received(pipe, kind)
          .map(one -> one.setting().summary())
          .filter(value -> !value.isEmpty())
          .ifPresent(value -> settings.put(kind.key(), value));
    }
    return new SenderStatus(
        ManagedSettings.allowed(pipe).map(ManagedSelection::toString).orElse(""),
        settings,
        agenda == null ? Outcomes.NONE : agenda.outcomes(),
        disk.freeBytes(clock.nowMs()),
        ports.certificateExpiry().get().map(Instant::toEpochMilli).orElse(0L),
        history.start(PipeScopeConverter.of(pipe).selection(), clock.nowMs()).stream()
            .map(ports.directed().pipes().precision()::toMs)
            .findAny());
  }

  @Override
  public void close() {
    lane.shutdownNow();
    requests.shutdownNow();
  }
}
