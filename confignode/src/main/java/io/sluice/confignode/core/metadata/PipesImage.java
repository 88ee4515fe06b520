package io.sluice.confignode.core.metadata;

import io.sluice.common.collect.PersistentMap;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.sync.manage.OptIn;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Sinks by name, pipes by number, running pipe procedures by id.
 *
 * @param version of the pipe table: rises with every change of any pipe, and whenever DataNodes may
 *     have been told something that was not kept
 */
public record PipesImage(
    PersistentMap<String, PipeSink> sinks,
    PersistentMap<Long, Pipe> pipes,
    PersistentMap<Long, PipeProcedure> procedures,
    long version,
    long nextPipeNumber,
    long nextProcedureId) {
  static final PipesImage EMPTY =
      new PipesImage(PersistentMap.empty(), PersistentMap.empty(), PersistentMap.empty(), 0, 1, 1);

  public Optional<Pipe> pipe(String name) {
    return pipes.values().stream().filter(pipe -> pipe.name().equals(name)).findFirst();
  }

  /** Returns what the receiver of a sink may do here, if the sink exists and is managed. */
  public Optional<OptIn> optIn(String sink) {
    List<PipeSelection> sent =
        pipes.values().stream()
            .filter(pipe -> pipe.sink().equals(sink) && pipe.status() != Pipe.Status.DROP)
            .map(pipe -> pipe.scope().selection())
            .toList();
    return Optional.ofNullable(sinks.get(sink))
        .flatMap(found -> OptIn.of(found.options().link(), sent));
  }

  /** The statement under way on a pipe of this name. */
  public Optional<PipeProcedure> procedureOn(String pipeName) {
    return procedures.values().stream().filter(p -> p.pipeName().equals(pipeName)).findFirst();
  }

  public List<PipeSink> sinksByCreation() {
    return sinks.values().stream()
        .sorted(Comparator.comparingLong(PipeSink::createdAtMs).thenComparing(PipeSink::name))
        .toList();
  }

  /** Pipes as SHOW PIPES lists them, by creation: one whose CREATE is still under way is not. */
  public List<Pipe> shownPipes() {
    Set<Long> begun =
        procedures.values().stream()
            .filter(procedure -> procedure.operation() == PipeProcedure.Operation.CREATE)
            .map(PipeProcedure::pipeNumber)
            .collect(Collectors.toSet());
    return pipes.values().stream().filter(pipe -> !begun.contains(pipe.number())).toList();
  }

  PipesImage with(PipeSink sink) {
    return withSinks(sinks.with(sink.name(), sink));
  }

  PipesImage withoutSink(String name) {
    return withSinks(sinks.without(name));
  }

  private PipesImage withSinks(PersistentMap<String, PipeSink> newSinks) {
    return new PipesImage(newSinks, pipes, procedures, version, nextPipeNumber, nextProcedureId);
  }

  PipesImage with(Pipe pipe) {
    return new PipesImage(
        sinks,
        pipes.with(pipe.number(), pipe),
        procedures,
        Math.max(version, pipe.changedAt()),
        Math.max(nextPipeNumber, pipe.number() + 1),
        nextProcedureId);
  }

  PipesImage withoutPipe(long number, long atVersion) {
    return new PipesImage(
        sinks,
        pipes.without(number),
        procedures,
        Math.max(version, atVersion),
        nextPipeNumber,
        nextProcedureId);
  }

  PipesImage with(PipeProcedure procedure) {
    return new PipesImage(
        sinks,
        pipes,
        procedures.with(procedure.id(), procedure),
        version,
        nextPipeNumber,
        Math.max(nextProcedureId, procedure.id() + 1));
  }

  PipesImage withoutProcedure(long id) {
    return new PipesImage(
        sinks, pipes, procedures.without(id), version, nextPipeNumber, nextProcedureId);
  }

  PipesImage withCounters(long tableVersion, long pipeNumber, long procedureId) {
    return new PipesImage(sinks, pipes, procedures, tableVersion, pipeNumber, procedureId);
  }
}
