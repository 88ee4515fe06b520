package io.sluice.storage.tsfile.merge;

import io.sluice.storage.tsfile.merge.SealedFileMerger.CalledOffException;
import io.sluice.storage.tsfile.merge.SealedFileMerger.Input;
import io.sluice.storage.tsfile.read.OpenTsFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.apache.tsfile.file.metadata.IDeviceID;

/**
 * A part of a merge that has no device in common with the other parts. Merging the groups one after
 * another gives the same points as merging all files at once, with fewer files open.
 *
 * @param targets the numbers that the group's targets have in the whole merge
 * @param inputs oldest first; the target of each is a position in {@code targets}
 */
record MergeGroup(List<Integer> targets, List<Input> inputs) {

  /** Splits a merge into as many groups as possible. Opens one file at a time. */
  static List<MergeGroup> split(List<Input> inputs, int targetCount, BooleanSupplier goOn)
      throws IOException {
    int[] groupOfTarget = IntStream.range(0, targetCount).toArray();
    Map<IDeviceID, Integer> firstTarget = new HashMap<>();
    for (Input input : inputs) {
      if (!goOn.getAsBoolean()) {
        throw new CalledOffException();
      }
      for (IDeviceID device : devices(input)) {
        int other = firstTarget.computeIfAbsent(device, first -> input.target());
        join(groupOfTarget, groupOfTarget[other], groupOfTarget[input.target()]);
      }
    }
    Map<Integer, MergeGroup> groups = new TreeMap<>();
    for (int target = 0; target < targetCount; target++) {
      groups
          .computeIfAbsent(
              groupOfTarget[target], first -> new MergeGroup(new ArrayList<>(), new ArrayList<>()))
          .targets
          .add(target);
    }
    for (Input input : inputs) {
      MergeGroup group = groups.get(groupOfTarget[input.target()]);
      group.inputs.add(
          new Input(
              input.file(),
              input.hidden(),
              group.targets.indexOf(input.target()),
              input.remnants()));
    }
    return List.copyOf(groups.values());
  }

  private static List<IDeviceID> devices(Input input) throws IOException {
    try (OpenTsFile file = OpenTsFile.open(input.file().path())) {
      file.check(input.file());
      return file.devices();
    }
  }

  private static void join(int[] groupOfTarget, int kept, int dissolved) {
    if (kept != dissolved) {
      Arrays.setAll(groupOfTarget, i -> groupOfTarget[i] == dissolved ? kept : groupOfTarget[i]);
    }
  }
}
