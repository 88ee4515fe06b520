package io.sluice.failover;

import io.sluice.common.config.HostPort;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.time.TimePrecision;
import io.sluice.confignode.core.command.Command;
import io.sluice.confignode.core.command.NodeCommand;
import io.sluice.confignode.core.command.PipeCommand;
import io.sluice.confignode.core.command.PipeRequest;
import io.sluice.confignode.core.command.PipeSinkCommand;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.ConfigNodeMember;
import io.sluice.confignode.core.metadata.DataNodeMember;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.PipeProcedure.Operation;
import io.sluice.confignode.core.statement.Decision;
import io.sluice.confignode.core.statement.Moment;
import io.sluice.confignode.core.statement.PipeCoordinator;
import io.sluice.confignode.core.statement.PipeEffect;
import io.sluice.confignode.core.statement.PipeEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;

/** Finds all steps by running the production state machine. */
final class Steps {
  /** The selection that ALTER PIPE sets. */
  static final PipeSelection ALTERED = PipeSelection.from(5);

  private static final TreeSet<Integer> NODES = new TreeSet<>(List.of(1, 2));

  private final Set<Step> seen = new LinkedHashSet<>();
  private final Deque<PipeEvent> events = new ArrayDeque<>();
  private final boolean nodeTwoFails;
  private ClusterImage image;

  private Steps(ClusterImage image, boolean nodeTwoFails) {
    this.image = image;
    this.nodeTwoFails = nodeTwoFails;
  }

  /**
   * The steps of every statement: without failures, with a failing node, and when continued by the
   * next leader.
   */
  static Set<Step> all() {
    Set<Step> all = new LinkedHashSet<>();
    for (Operation operation : Operation.values()) {
      PipeRequest statement = statement(operation, "p");
      ClusterImage ready = ready(operation);
      for (boolean fails : new boolean[] {false, true}) {
        Steps steps = new Steps(ready, fails);
        steps.run(new PipeEvent.Asked(1, statement), new PipeEvent.FirstRoundOver());
        all.addAll(steps.seen);
      }
      Steps left = new Steps(ready, false);
      left.decide(new PipeCommand.Begin(statement, NODES));
      left.run(new PipeEvent.FirstRoundOver());
      all.addAll(left.seen);
    }
    return all;
  }

  /** A random selection: at most {@code each} of the steps that differ only in the statement. */
  static Set<Step> sample(int each, long seed) {
    List<Step> shuffled = new ArrayList<>(all());
    // Mixes the seed, since Random starts with similar values for neighbouring seeds.
    Collections.shuffle(shuffled, new Random(new SplittableRandom(seed).nextLong()));
    Map<List<Object>, Integer> taken = new HashMap<>();
    return shuffled.stream()
        .filter(
            step -> taken.merge(List.of(step.course(), step.milestone()), 1, Integer::sum) <= each)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  static PipeRequest statement(Operation operation, String pipe) {
    return switch (operation) {
      case CREATE -> new PipeRequest.Create(pipe, "s", PipeScope.from(0), false);
      case START -> new PipeRequest.Start(pipe);
      case STOP -> new PipeRequest.Stop(pipe);
      case DROP -> new PipeRequest.Drop(pipe);
      case ALTER -> new PipeRequest.Alter(pipe, ALTERED);
    };
  }

  /** The operations to run first, so that a statement of this kind has an effect. */
  static List<Operation> before(Operation operation) {
    return switch (operation) {
      case CREATE -> List.of();
      case START -> List.of(Operation.CREATE);
      case STOP, DROP, ALTER -> List.of(Operation.CREATE, Operation.START);
    };
  }

  private static ClusterImage ready(Operation operation) {
    Steps steps = new Steps(ClusterImage.EMPTY, false);
    HostPort any = new HostPort("h", 1);
    steps.decide(
        new NodeCommand.FoundCluster(
            new UUID(1, 1),
            "edge",
            1,
            TimePrecision.MILLISECOND,
            new ConfigNodeMember(0, any, any)));
    for (int node : NODES) {
      HostPort own = new HostPort("h", 10 + node);
      steps.decide(
          new NodeCommand.RegisterDataNode(
              "edge", Optional.empty(), new DataNodeMember(NodeCommand.NO_ID, own, own, own)));
    }
    steps.decide(new PipeSinkCommand.CreatePipeSink("s", "IoTDB", "h", 1));
    for (Operation first : before(operation)) {
      steps.run(new PipeEvent.Asked(1, statement(first, "p")), new PipeEvent.FirstRoundOver());
    }
    return steps.image;
  }

  private List<MetadataRecord> decide(Command command) {
    try {
      List<MetadataRecord> records = command.decide(image, 0);
      image = image.replay(records).nextRevision();
      return records;
    } catch (StatusException e) {
      throw new IllegalStateException(e);
    }
  }

  private void run(PipeEvent... first) {
    var core = new PipeCoordinator(new PipeCoordinator.Limits(1_000, 1_000, 1_000, 10), 0);
    events.addAll(List.of(first));
    while (!events.isEmpty()) {
      PipeEvent event = events.remove();
      for (PipeEffect effect : core.step(event, new Moment(0, image, NODES))) {
        carryOut(effect);
      }
    }
  }

  private void carryOut(PipeEffect effect) {
    if (effect instanceof PipeEffect.Reached reached) {
      seen.add(Step.of(reached));
    } else if (effect instanceof PipeEffect.Decide decide) {
      List<MetadataRecord> records = decide(decide.command());
      events.add(new PipeEvent.Decided(decide.turn(), new Decision.Took(records, image)));
    } else if (effect instanceof PipeEffect.Tell tell) {
      boolean fails = nodeTwoFails && tell.node().id() == 2 && tell.call() == 1;
      events.add(
          new PipeEvent.Told(
              tell.turn(),
              tell.call(),
              tell.node().id(),
              fails ? Optional.of("No") : Optional.empty()));
    }
  }
}
