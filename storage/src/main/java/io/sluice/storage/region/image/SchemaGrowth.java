package io.sluice.storage.region.image;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.SeriesRoom;
import io.sluice.common.value.Quality;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.entry.LogEntry;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Predicts how much a log entry will add to a region's schema. */
public final class SchemaGrowth {
  private final RegionImage image;

  /** The new measurements by device. */
  private final Map<String, Set<String>> added = new HashMap<>();

  private long heapBytes;
  private long exemptBytes;
  private int deviceSeriesMax;
  private int devices;
  private int series;
  private String longPath;

  private SchemaGrowth(RegionImage image) {
    this.image = image;
  }

  /** Returns the growth if the entry is applied to this image. */
  public static SchemaGrowth of(RegionImage image, LogEntry entry) {
    SchemaGrowth growth = new SchemaGrowth(image);
    if (entry instanceof LogEntry.InsertTablet tablet) {
      growth.addColumns(tablet.device(), tablet.columns());
    } else if (entry instanceof LogEntry.InsertRows insert) {
      insert.rows().forEach(row -> growth.addColumns(row.device(), row.columns()));
    } else if (entry instanceof LogEntry.CreateSeries create) {
      create.series().forEach(growth::addSeries);
    } else if (entry instanceof LogEntry.LoadPoints load
        && !load.set().equals(image.appliedPositions().get(load.source()))) {
      load.series().forEach(growth::addSeries);
      growth.exemptQualities();
    } else if (entry instanceof LogEntry.AwaitRoom wait) {
      growth.heapBytes = image.quarantine().of(wait.pipeNumber()).growthBy(wait.series());
    } else if (entry instanceof LogEntry.AlterSeries alter) {
      PropertyRules.alter(image, image.index() + 1, alter).changes().forEach(growth::addProperties);
    } else if (entry instanceof LogEntry.StartPropertyJournal
        || entry instanceof LogEntry.SetSampling) {
      growth.heapBytes = measure(image, entry);
    } else if (entry instanceof LogEntry.LoadProperties load) {
      load.defined().forEach(growth::addSeries);
      growth.heapBytes = measure(image, load);
    }
    return growth;
  }

  /** Returns the room that a new series takes, with or without a new device. */
  public static SeriesRoom ofSeries(SeriesKey series, boolean newDevice) {
    long deviceBytes = newDevice ? HeapSizes.ofDevice(series.device()) : 0;
    return new SeriesRoom(
        newDevice ? 1 : 0, 1, deviceBytes + HeapSizes.ofSeries(series.measurement()));
  }

  private static long measure(RegionImage image, LogEntry entry) {
    RegionImage after =
        image.replay(ReplicatedPropertyRules.decide(image, image.index() + 1, entry).changes());
    return after.schemaHeapBytes() - image.schemaHeapBytes();
  }

  /** Returns the estimated additional heap; zero or less if the schema does not grow. */
  public long heapBytes() {
    return heapBytes;
  }

  /** Returns the part of {@link #heapBytes} that must fit into the share of a sender. */
  public long sharedBytes() {
    return heapBytes - exemptBytes;
  }

  /** Throws an error with status 509 if the path of a new series exceeds a limit. */
  public void checkPaths() throws StatusException {
    if (longPath != null) {
      throw new StatusException(StatusCode.ILLEGAL_PATH, longPath);
    }
  }

  /** Returns the number of new devices. */
  public int devices() {
    return devices;
  }

  /** Returns the number of new series that must fit into a quota. */
  public int series() {
    return series;
  }

  /** Returns how many series the largest of the growing devices will have. */
  public int deviceSeriesMax() {
    return deviceSeriesMax;
  }

  /** A series that arrives without its qualities would show a failed sensor as good. */
  private void exemptQualities() {
    added.forEach(
        (path, names) -> {
          for (String name : names) {
            String subject = Quality.subjectOf(name);
            if (!Quality.isReserved(subject)
                && (names.contains(subject)
                    || image.series(new SeriesKey(path, subject)).isPresent())) {
              series--;
              exemptBytes += HeapSizes.ofSeries(name);
            }
          }
        });
  }

  private void addColumns(String path, List<SeriesSpec> columns) {
    DeviceSchema device = image.schema().get(path);
    for (SeriesSpec column : columns) {
      addIfNew(path, device, column.measurement());
    }
  }

  private void addSeries(SeriesInfo series) {
    DeviceSchema device = image.schema().get(series.device());
    if (addIfNew(series.device(), device, series.spec().measurement())) {
      heapBytes += HeapSizes.ofProperties(series.properties());
    }
  }

  private boolean addIfNew(String path, DeviceSchema device, String name) {
    if (device != null && device.spec(device.measurement(name)) != null) {
      return false;
    }
    Set<String> names = added.computeIfAbsent(path, first -> new HashSet<>());
    if (device == null && names.isEmpty()) {
      heapBytes += HeapSizes.ofDevice(path);
      devices++;
    }
    if (!names.add(name)) {
      return false;
    }
    heapBytes += HeapSizes.ofSeries(name);
    longPath = longPath == null ? PathLimits.violation(path, name) : longPath;
    series++;
    int existing = device == null ? 0 : device.specs().size();
    deviceSeriesMax = Math.max(deviceSeriesMax, existing + names.size());
    return true;
  }

  private void addProperties(Change change) {
    if (change instanceof Change.PropertiesSet set) {
      DeviceProperties before = image.schema().get(set.device()).properties();
      heapBytes += HeapSizes.ofProperties(set.properties());
      heapBytes -= HeapSizes.ofProperties(before.of(set.measurement()));
    }
  }
}
