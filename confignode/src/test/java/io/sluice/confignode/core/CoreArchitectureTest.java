package io.sluice.confignode.core;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.sluice.common.config.HostPort;
import io.sluice.common.time.RetryDelay;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.WeeklyHours;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class CoreArchitectureTest {
  private static final JavaClasses CONFIG_NODE =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .importPackages("io.sluice.confignode");

  /** A white list: what is not named here is I/O, a clock, logging, or somebody's library. */
  @Test
  void theCoreIsPure() {
    classes()
        .that()
        .resideInAPackage("io.sluice.confignode.core..")
        .should()
        .onlyDependOnClassesThat(
            resideInAnyPackage(
                    "io.sluice.confignode.core..",
                    "io.sluice.common.backup.cost",
                    "io.sluice.common.collect",
                    "io.sluice.common.continuous",
                    "io.sluice.common.status..",
                    "io.sluice.common.credential..",
                    "io.sluice.common.device",
                    "io.sluice.common.disk",
                    "io.sluice.common.feature",
                    "io.sluice.common.path..",
                    "io.sluice.common.problem",
                    "io.sluice.common.rights..",
                    "io.sluice.common.sync",
                    "io.sluice.common.sync.manage",
                    "io.sluice.common.ttl",
                    "java.lang",
                    "java.lang.invoke",
                    "java.lang.runtime",
                    "java.nio.charset",
                    "java.util",
                    "java.util.function",
                    "java.util.stream")
                .or(
                    belongToAnyOf(
                        ByteBuffer.class,
                        HostPort.class,
                        RetryDelay.class,
                        TimePrecision.class,
                        TimeRange.class,
                        WeeklyHours.class)))
        .check(CONFIG_NODE);
  }

  @Test
  void packagesHaveNoCycles() {
    slices().matching("io.sluice.confignode.(*)..").should().beFreeOfCycles().check(CONFIG_NODE);
    slices()
        .matching("io.sluice.confignode.core.(*)..")
        .should()
        .beFreeOfCycles()
        .check(CONFIG_NODE);
  }
}
