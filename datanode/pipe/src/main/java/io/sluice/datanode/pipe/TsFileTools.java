package io.sluice.datanode.pipe;

import io.sluice.storage.read.RegionReader;
import io.sluice.storage.tsfile.cut.TsFileCutter;
import io.sluice.storage.tsfile.write.SealedFileWriter;

/** Readers and writers of files for pipes. All are thread-safe; their owner closes them. */
public record TsFileTools(TsFileCutter cutter, RegionReader reader, SealedFileWriter writer) {}
