package io.sluice.rules;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.sluice.common.config.HostPort;
import io.sluice.common.net.InternalServer;
import io.sluice.common.net.LocalAddresses;
import io.sluice.common.node.Main;
import io.sluice.common.path.InvisibleCharacters;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Opening;
import io.sluice.common.sync.frame.Refusal;
import io.sluice.common.thread.DaemonThreads;
import io.sluice.common.time.DurationSyntax;
import io.sluice.common.time.ImplausibleTimes;
import io.sluice.common.time.LocalReading;
import io.sluice.common.time.RetryDelay;
import io.sluice.common.time.Sampling;
import io.sluice.common.time.TimeBase;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import io.sluice.common.time.WallClock;
import io.sluice.common.time.WeeklyHours;
import io.sluice.sync.receiver.config.SyncReceiverOptions;
import io.sluice.sync.receiver.port.LoadOutcome;
import io.sluice.sync.sender.config.SyncSenderOptions;
import java.time.Instant;
import java.util.Date;
import java.util.Random;
import java.util.Timer;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("rules")
class LayersTest {
  private static final JavaClasses SLUICE =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .withImportOption(location -> !location.contains("-tests.jar"))
          .importPackages("io.sluice");

  private static final DescribedPredicate<JavaClass> NODE =
      not(resideInAnyPackage("io.sluice.cli..", "io.sluice.tools.."));

  /** Fails also if one of our own packages is empty, so that a move cannot disable a rule. */
  private static void never(String from, String... to) {
    for (String target : to) {
      if (target.startsWith("io.sluice")) {
        assertThat(SLUICE.that(resideInAnyPackage(target))).as("classes in " + target).isNotEmpty();
      }
    }
    noClasses()
        .that()
        .resideInAPackage(from)
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(to)
        .check(SLUICE);
  }

  @Test
  void commonKnowsNoOtherModule() {
    never(
        "io.sluice.common..",
        "io.sluice.confignode..",
        "io.sluice.datanode..",
        "io.sluice.storage..",
        "io.sluice.sync..",
        "io.sluice.sql..",
        "io.sluice.cli..",
        "io.sluice.tools..");
  }

  @Test
  void senderAndReceiverKnowNeitherEachOtherNorTheirHost() {
    never(
        "io.sluice.sync.sender..",
        "io.sluice.sync.receiver..",
        "io.sluice.datanode..",
        "io.sluice.storage..");
    never(
        "io.sluice.sync.receiver..",
        "io.sluice.sync.sender..",
        "io.sluice.datanode..",
        "io.sluice.storage..");
  }

  @Test
  void theConfigNodeKnowsOnlyCommon() {
    never(
        "io.sluice.confignode..",
        "io.sluice.datanode..",
        "io.sluice.storage..",
        "io.sluice.sync..",
        "io.sluice.sql..");
  }

  @Test
  void theDataNodeReachesTheConfigNodeOverTheWireOnly() {
    never("io.sluice.datanode..", "io.sluice.confignode..", "io.sluice.cli..", "io.sluice.tools..");
  }

  /** These packages handle the timestamps of points, which need not be milliseconds. */
  @Test
  void timestampsAreConvertedOnlyByTheirPrecision() {
    noClasses()
        .that()
        .resideInAnyPackage(
            "io.sluice.sql..",
            "io.sluice.storage..",
            "io.sluice.datanode.query..",
            "io.sluice.datanode.continuous..",
            "io.sluice.datanode.write..",
            "io.sluice.datanode.pipe..",
            "io.sluice.datanode.verify..",
            "io.sluice.datanode.replication..",
            "io.sluice.datanode.lineprotocol..",
            "io.sluice.datanode.mqtt..")
        .should()
        .callMethod(Instant.class, "ofEpochMilli", long.class)
        .orShould()
        .callMethod(Instant.class, "toEpochMilli")
        .because("TimePrecision converts between timestamps and instants")
        .check(SLUICE);
  }

  @Test
  void theGrammarKnowsOnlyItsParser() {
    classes()
        .that()
        .resideInAPackage("io.sluice.sql..")
        .should()
        .onlyDependOnClassesThat(
            resideInAnyPackage("io.sluice.sql..", "org.antlr..", "java..")
                .or(
                    belongToAnyOf(
                        DurationSyntax.class,
                        Sampling.class,
                        TimeRange.class,
                        TimeSet.class,
                        TimePrecision.class,
                        TimeBase.class,
                        LocalReading.class)))
        .check(SLUICE);
  }

  @Test
  void theCommandLineKnowsNoServer() {
    never(
        "io.sluice.cli..",
        "io.sluice.storage..",
        "io.sluice.confignode..",
        "io.sluice.datanode..",
        "io.sluice.sync..");
    noClasses()
        .that()
        .resideInAPackage("io.sluice.cli..")
        .should()
        .dependOnClassesThat(
            resideInAnyPackage("io.sluice.common..")
                .and(not(resideInAnyPackage("io.sluice.common.iotdb", "io.sluice.common.value")))
                .and(
                    not(
                        belongToAnyOf(
                            TimePrecision.class,
                            Sampling.class,
                            WallClock.class,
                            LocalReading.class,
                            ImplausibleTimes.class,
                            InvisibleCharacters.class,
                            LocalAddresses.class))))
        .check(SLUICE);
  }

  @Test
  void storageKnowsOnlyCommon() {
    never(
        "io.sluice.storage..",
        "io.sluice.confignode..",
        "io.sluice.datanode..",
        "io.sluice.sync..",
        "io.sluice.sql..",
        "io.sluice.cli..",
        "org.apache.iotdb..",
        "org.apache.ratis..");
  }

  @Test
  void replicationKnowsNoClientsAndNoPipes() {
    never(
        "io.sluice.datanode.replication..",
        "io.sluice.datanode.rpc..",
        "io.sluice.datanode.statement..",
        "io.sluice.datanode.write..",
        "io.sluice.datanode.pipe..",
        "io.sluice.datanode.catalog..",
        "io.sluice.datanode.internal..",
        "io.sluice.datanode.membership..",
        "io.sluice.datanode.routing..",
        "io.sluice.sync..",
        "org.apache.iotdb..");
  }

  @Test
  void nodesThatAskAndNodesThatAnswerShareTheirMessagesOnly() {
    never("io.sluice.datanode.internal.client..", "io.sluice.datanode.internal.server..");
    never("io.sluice.datanode.internal.server..", "io.sluice.datanode.internal.client..");
    never(
        "io.sluice.datanode.internal.message..",
        "io.sluice.datanode.internal.client..",
        "io.sluice.datanode.internal.server..");
  }

  @Test
  void protocolsReachDataThroughTheSessionApiOnly() {
    for (String protocol :
        new String[] {"rpc", "mqtt", "ingest", "collector", "http", "lineprotocol"}) {
      never(
          "io.sluice.datanode." + protocol + "..",
          "io.sluice.datanode.rights..",
          "io.sluice.datanode.routing..",
          "io.sluice.datanode.statement",
          "io.sluice.datanode.engine..");
    }
    never("io.sluice.datanode.lineprotocol..", "io.sluice.datanode.http..", "io.netty..");
    never(
        "io.sluice.datanode.session..", "org.apache.thrift..", "org.apache.iotdb..", "io.netty..");
  }

  @Test
  void packagesHaveNoCycles() {
    slices().matching("io.sluice.(**)").should().beFreeOfCycles().check(SLUICE);
  }

  /** Two packages must not depend on each other through their subpackages either. */
  @Test
  void packageTreesHaveNoCycles() {
    slices().matching("io.sluice.datanode.(*)..").should().beFreeOfCycles().check(SLUICE);
    slices()
        .matching("io.sluice.datanode.replication.(*)..")
        .should()
        .beFreeOfCycles()
        .check(SLUICE);
    never("io.sluice.datanode.replication.*..", "io.sluice.datanode.replication");
    never("io.sluice.datanode.statement.*..", "io.sluice.datanode.statement");
    never("io.sluice.datanode.rpc.*..", "io.sluice.datanode.rpc");
    never("io.sluice.datanode.query.plan..", "io.sluice.datanode.query");
    never("io.sluice.datanode.pipe.*..", "io.sluice.datanode.pipe");
    never("io.sluice.datanode.pipe.outgoing..", "io.sluice.datanode.pipe.incoming..");
    slices().matching("io.sluice.sql.(*)..").should().beFreeOfCycles().check(SLUICE);
    slices().matching("io.sluice.storage.(*)..").should().beFreeOfCycles().check(SLUICE);
    slices().matching("io.sluice.storage.tsfile.(*)..").should().beFreeOfCycles().check(SLUICE);
  }

  /** Work runs in a Lane and waits with a Backoff. Netty's event loops have their own timers. */
  @Test
  void onlyTheRuntimeCreatesExecutorsOrSleeps() {
    noClasses()
        .that(
            NODE.and(not(resideInAnyPackage("io.sluice.common.thread")))
                .and(not(simpleName("ConnectionThreads"))))
        .should()
        .dependOnClassesThat()
        .belongToAnyOf(
            Executors.class,
            ThreadPoolExecutor.class,
            ScheduledThreadPoolExecutor.class,
            ScheduledExecutorService.class,
            ForkJoinPool.class,
            Timer.class,
            LockSupport.class)
        .orShould()
        .callMethodWhere(
            target(
                name("sleep")
                    .or(name("completeOnTimeout"))
                    .or(name("orTimeout"))
                    .or(name("delayedExecutor"))))
        .check(SLUICE);
  }

  @Test
  void threadsAreCreatedOnlyWhereIsolationIsThePurpose() {
    noClasses()
        .that(
            NODE.and(
                    not(
                        belongToAnyOf(
                            DaemonThreads.class,
                            // A shutdown waits for the lanes, so it cannot run in one.
                            Main.class,
                            // Accepts connections for as long as the node runs.
                            InternalServer.class)))
                // Interrupts the oldest request to make room for a new one.
                .and(not(simpleName("ExchangeThreads")))
                // Accepts connections, like InternalServer.
                .and(not(simpleName("MetricsServer"))))
        .should()
        .callConstructorWhere(target(owner(assignableTo(Thread.class))))
        .orShould()
        .callMethodWhere(target(name("newThread")))
        .check(SLUICE);
  }

  @Test
  void coresDoNoInputOrOutput() {
    never(
        "io.sluice..core..",
        "java.io..",
        "java.net..",
        "java.nio.channels..",
        "java.nio.file..",
        "io.netty..",
        "org.apache.thrift..",
        "org.apache.ratis..",
        "org.slf4j..",
        "io.micrometer..");
  }

  /** Cores get events and the time as input and return effects. */
  @Test
  void coresHaveNoClockNoThreadAndNoChance() {
    noClasses()
        .that()
        .resideInAPackage("io.sluice..core..")
        .should()
        .dependOnClassesThat()
        .belongToAnyOf(Thread.class, Runtime.class, Timer.class, Random.class, Date.class)
        .orShould()
        .dependOnClassesThat()
        .resideInAnyPackage("java.util.concurrent..", "java.time..")
        .orShould()
        .dependOnClassesThat(
            resideInAnyPackage("io.sluice.common.time..")
                .and(
                    not(
                        belongToAnyOf(
                            RetryDelay.class,
                            TimeRange.class,
                            TimeSet.class,
                            TimePrecision.class,
                            WeeklyHours.class))))
        .orShould()
        .callMethod(System.class, "currentTimeMillis")
        .orShould()
        .callMethod(System.class, "nanoTime")
        .orShould()
        .callMethod(UUID.class, "randomUUID")
        .orShould()
        .callMethod(Math.class, "random")
        .check(SLUICE);
  }

  /** A white list, so that every new dependency of these cores is reviewed. */
  @Test
  void theCoresOfSenderAndReceiverKnowWordsOnly() {
    classes()
        .that()
        .resideInAPackage("io.sluice.sync.*.core..")
        .should()
        .onlyDependOnClassesThat(
            resideInAnyPackage(
                    "io.sluice.sync.*.core..",
                    "io.sluice.common.collect",
                    "io.sluice.common.problem",
                    "io.sluice.common.state",
                    "io.sluice.common.sync",
                    "java.lang",
                    "java.lang.invoke",
                    "java.lang.runtime",
                    "java.util",
                    "java.util.function",
                    "java.util.stream")
                .or(
                    belongToAnyOf(
                        Frame.class,
                        HostPort.class,
                        Refusal.class,
                        RetryDelay.class,
                        Opening.class,
                        LoadOutcome.class,
                        SyncReceiverOptions.class,
                        SyncSenderOptions.class)))
        .check(SLUICE);
  }
}
