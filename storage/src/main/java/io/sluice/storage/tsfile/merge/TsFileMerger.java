package io.sluice.storage.tsfile.merge;

import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.tsfile.read.OpenTsFile;
import io.sluice.storage.tsfile.write.NewTsFile;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import io.sluice.storage.tsfile.write.TsFileDialect;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.tsfile.file.metadata.IDeviceID;

/**
 * Merges TsFiles device by device and series by series. In memory are the index entries of one
 * device, one page per series of it and file where they overlap, and the chunk being made.
 * Thread-safe: it has no state.
 */
public final class TsFileMerger implements SealedFileMerger {
  private final SealOptions options;
  private final Supplier<TsFileDialect> dialect;

  /** Writes files that every version of Sluice can use. */
  public TsFileMerger(SealOptions options) {
    this(options, () -> TsFileDialect.SLUICE);
  }

  /** Asks for the dialect of each file. */
  public TsFileMerger(SealOptions options, Supplier<TsFileDialect> dialect) {
    this.options = options;
    this.dialect = dialect;
  }

  @Override
  public List<Optional<SealedFileWriter.Facts>> merge(
      List<Input> inputs,
      List<Path> targets,
      Function<SeriesKey, Optional<SeriesInfo>> schema,
      BooleanSupplier goOn)
      throws IOException {
    if (targets.size() == 1) {
      return mergeTogether(inputs, targets, schema, goOn);
    }
    List<Optional<SealedFileWriter.Facts>> facts =
        new ArrayList<>(Collections.nCopies(targets.size(), Optional.empty()));
    try {
      for (MergeGroup group : MergeGroup.split(inputs, targets.size(), goOn)) {
        List<Path> paths = group.targets().stream().map(targets::get).toList();
        var made = mergeTogether(group.inputs(), paths, schema, goOn);
        for (int i = 0; i < made.size(); i++) {
          facts.set(group.targets().get(i), made.get(i));
        }
      }
      return facts;
    } catch (IOException | RuntimeException | Error e) {
      deleteCommitted(facts, targets);
      throw e;
    }
  }

  private List<Optional<SealedFileWriter.Facts>> mergeTogether(
      List<Input> inputs,
      List<Path> targets,
      Function<SeriesKey, Optional<SeriesInfo>> schema,
      BooleanSupplier goOn)
      throws IOException {
    List<OpenTsFile> open = new ArrayList<>();
    List<NewTsFile> made = new ArrayList<>();
    try {
      for (Input input : inputs) {
        OpenTsFile file = OpenTsFile.open(input.file().path());
        open.add(file);
        file.check(input.file());
        check(goOn);
      }
      for (Path target : targets) {
        made.add(new NewTsFile(target, dialect.get()));
      }
      for (Map.Entry<IDeviceID, List<Integer>> device : devices(open).entrySet()) {
        List<DeviceMerge.Source> sources = new ArrayList<>();
        for (int number : device.getValue()) {
          Input input = inputs.get(number);
          sources.add(
              new DeviceMerge.Source(
                  open.get(number), input.hidden(), input.target(), input.remnants()));
        }
        new DeviceMerge(
                device.getKey(), device.getKey(), sources, made, schema, options, () -> check(goOn))
            .run();
        for (NewTsFile file : made) {
          file.spillIndex();
        }
      }
      return commit(made, targets);
    } finally {
      close(open, made);
    }
  }

  private static void check(BooleanSupplier goOn) throws CalledOffException {
    if (!goOn.getAsBoolean()) {
      throw new CalledOffException();
    }
  }

  /** Which files hold a device, by device in ascending order. */
  private static Map<IDeviceID, List<Integer>> devices(List<OpenTsFile> files) throws IOException {
    Map<IDeviceID, List<Integer>> devices = new TreeMap<>();
    for (int i = 0; i < files.size(); i++) {
      for (IDeviceID device : files.get(i).devices()) {
        devices.computeIfAbsent(device, first -> new ArrayList<>()).add(i);
      }
    }
    return devices;
  }

  /** Commits all files or none. */
  private static List<Optional<SealedFileWriter.Facts>> commit(
      List<NewTsFile> made, List<Path> targets) throws IOException {
    List<Optional<SealedFileWriter.Facts>> facts = new ArrayList<>();
    try {
      for (NewTsFile file : made) {
        facts.add(file.points() == 0 ? Optional.empty() : Optional.of(file.commit()));
      }
      return facts;
    } catch (IOException | RuntimeException e) {
      deleteCommitted(facts, targets);
      throw e;
    }
  }

  private static void deleteCommitted(
      List<Optional<SealedFileWriter.Facts>> facts, List<Path> targets) throws IOException {
    for (int i = 0; i < facts.size(); i++) {
      if (facts.get(i).isPresent()) {
        Files.deleteIfExists(targets.get(i));
      }
    }
  }

  private static void close(List<OpenTsFile> open, List<NewTsFile> made) throws IOException {
    IOException failure = null;
    List<AutoCloseable> all = new ArrayList<>(made);
    all.addAll(open);
    for (AutoCloseable part : all) {
      try {
        part.close();
      } catch (Exception e) {
        failure = failure == null ? new IOException("closing files of a merge", e) : failure;
      }
    }
    if (failure != null) {
      throw failure;
    }
  }
}
