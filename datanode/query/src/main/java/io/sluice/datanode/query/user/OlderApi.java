package io.sluice.datanode.query.user;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/**
 * Recognizes jars that were written for udf-api 1.2 or earlier. Their functions do not expect the
 * types DATE, TIMESTAMP, STRING and BLOB. A jar does not record the version that it was compiled
 * against, so the names in its classes decide (ADR 68).
 */
final class OlderApi {
  private static final String API = "org/apache/iotdb/udf/api/";

  /**
   * The newer types as entries of a constant pool: the tag 1, two bytes of length, and the name.
   */
  private static final List<String> NEWER_TYPES =
      Stream.of("DATE", "TIMESTAMP", "STRING", "BLOB")
          .map(name -> "\1\0" + (char) name.length() + name)
          .toList();

  private OlderApi() {}

  /** Whether no class of a jar refers to anything that the API gained after version 1.2. */
  static boolean isUsedBy(Path jar) throws IOException {
    try (JarFile file = new JarFile(jar.toFile())) {
      for (JarEntry entry : Collections.list(file.entries())) {
        if (entry.getName().endsWith(".class")) {
          try (InputStream in = file.getInputStream(entry)) {
            if (needsNewerApi(new String(in.readAllBytes(), StandardCharsets.ISO_8859_1))) {
              return false;
            }
          }
        }
      }
    }
    return true;
  }

  private static boolean needsNewerApi(String classFile) {
    return (classFile.contains(API) && classFile.contains("org/apache/tsfile/"))
        || (classFile.contains(API + "type/Type")
            && NEWER_TYPES.stream().anyMatch(classFile::contains));
  }
}
