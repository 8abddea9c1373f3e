package io.swarmdns.server;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.conditions.ArchConditions.be;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.Map.entry;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.cluster.clock.ClockMonitor;
import io.swarmdns.system.DurableFiles;
import io.swarmdns.system.NodeClock;
import io.swarmdns.system.TrustedTime;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.spi.FileSystemProvider;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Checks the direction of dependencies between modules, packages and libraries. The benchmarks are
/// not checked, because nothing depends on them.
@Tag("slow")
class ArchitectureTest {
  private static final JavaClasses WITH_COMMAND_LINE =
      new ClassFileImporter()
          .withImportOption(
              location -> !location.contains("/test-classes/") && !location.contains("-tests.jar"))
          // The rules need only the names of the generated classes, which are very large.
          .withImportOption(location -> !location.contains("/io/swarmdns/proto/"))
          .importPackages("io.swarmdns");

  /// All classes except those of `swarmctl`, which is a separate program.
  private static final JavaClasses CLASSES =
      WITH_COMMAND_LINE.that(not(resideInAPackage("io.swarmdns.ctl..")));

  private static final String SERVER = "io.swarmdns.server";

  /// The modules that each module may depend on. Each module is identified by its package below
  /// `io.swarmdns`.
  private static final Map<String, List<String>> LAYERS =
      Map.ofEntries(
          entry("system", List.of()),
          entry("zone", List.of("system")),
          entry("convert", List.of("zone", "proto", "system")),
          entry("backup", List.of("proto", "system")),
          entry("peer", List.of("proto", "system")),
          entry("gossip", List.of("peer", "proto", "system")),
          entry("raft", List.of("peer", "proto", "system")),
          entry("routing", List.of("peer", "proto", "system")),
          entry("authority", List.of("raft", "peer", "zone", "proto", "system")),
          entry("transport", List.of("routing", "zone", "proto", "system")),
          entry(
              "cluster",
              List.of(
                  "transport",
                  "authority",
                  "backup",
                  "routing",
                  "raft",
                  "gossip",
                  "peer",
                  "zone",
                  "proto",
                  "system")),
          entry(
              "admin",
              List.of(
                  "cluster",
                  "convert",
                  "transport",
                  "authority",
                  "backup",
                  "routing",
                  "raft",
                  "peer",
                  "zone",
                  "proto",
                  "system")),
          entry("ctl", List.of("convert", "backup", "zone", "proto", "system")));

  @Test
  void packagesHaveNoCycles() {
    slices()
        .matching("io.swarmdns.(**)")
        .namingSlices("io.swarmdns.$1")
        .should()
        .beFreeOfCycles()
        .check(WITH_COMMAND_LINE);
  }

  @Test
  void eachModuleUsesOnlyTheModulesBelowIt() {
    LAYERS.forEach((module, below) -> {
      var allowed =
          Stream.concat(Stream.of(module), below.stream())
              .map(name -> "io.swarmdns." + name + "..")
              .toArray(String[]::new);
      noClasses()
          .that()
          .resideInAPackage("io.swarmdns." + module + "..")
          .should()
          .dependOnClassesThat(
              resideInAPackage("io.swarmdns..").and(resideOutsideOfPackages(allowed)))
          .check(WITH_COMMAND_LINE);
    });
  }

  /// The methods that take or return only an origin remain for programs outside this project.
  @Test
  void theDaemonIdentifiesZonesByTheirIds() {
    var owners = Set.of("ZoneStore", "ServedZones", "ZoneTable", "Proposal");
    var methods =
        Set.of("expire", "expired", "subscribe", "restrict", "restricted", "placed", "expect");
    noClasses()
        .that()
        .resideInAnyPackage(
            "io.swarmdns.authority..",
            "io.swarmdns.cluster..",
            "io.swarmdns.admin..",
            SERVER + "..")
        .should()
        .accessTargetWhere(
            DescribedPredicate.<JavaAccess<?>>describe(
                "a zone is identified by its origin alone",
                access ->
                    owners.contains(access.getTargetOwner().getSimpleName())
                        && (methods.contains(access.getName())
                            || access
                                .getTarget()
                                .getFullName()
                                .contains("(io.swarmdns.zone.name.DomainName"))))
        .check(CLASSES);
  }

  /// `FindingTexts` derives these fields from `diagnostics`, and would overwrite them.
  @Test
  void handlersDoNotSetTheTextsOfFindings() {
    var setters = Set.of("setAdvice", "setWarning", "addWarnings", "addAllWarnings");
    noClasses()
        .that()
        .doNotHaveSimpleName("FindingTexts")
        .should()
        .callMethodWhere(
            DescribedPredicate.<JavaMethodCall>describe(
                "a text is set in a reply with diagnostics",
                call -> {
                  var builder = call.getTargetOwner();
                  // The `warnings` of a change are findings themselves.
                  boolean isOfRecords =
                      call.getName().endsWith("Warnings")
                          && builder.tryGetMethod("addWarningsBuilder").isPresent();
                  return setters.contains(call.getName())
                      && builder.tryGetMethod("addDiagnosticsBuilder").isPresent()
                      && !isOfRecords;
                }))
        .check(CLASSES);
  }

  /// Any implementation of `NodeClock` could declare a wrong time as trusted.
  @Test
  void onlyTheClockMonitorCreatesTrustedTimes() {
    classes()
        .that()
        .areAssignableTo(NodeClock.class)
        .and()
        .resideOutsideOfPackage("io.swarmdns.testkit..")
        .should(be(belongToAnyOf(NodeClock.class, ClockMonitor.class)))
        .check(WITH_COMMAND_LINE);
    noClasses()
        .that()
        .doNotBelongToAnyOf(NodeClock.class)
        .should()
        .callConstructor(TrustedTime.class, long.class)
        .check(WITH_COMMAND_LINE);
  }

  /// These methods return false, zero or null after any I/O error, so that a failing disk looks
  /// like an empty one. The backup code uses `FileStatus` instead.
  @Test
  void theBackupCodeDoesNotMistakeAnIoErrorForAMissingFile() {
    noClasses()
        .that()
        .resideInAPackage("..backup..")
        .or()
        .haveNameMatching(SERVER + "\\.cli\\.Restore.*")
        .should()
        .accessTargetWhere(
            DescribedPredicate.describe(
                "the target hides I/O errors", ArchitectureTest::hidesIoErrors))
        .check(WITH_COMMAND_LINE);
  }

  private static boolean hidesIoErrors(JavaAccess<?> access) {
    var owner = access.getTargetOwner();
    if (owner.isEquivalentTo(Files.class)) {
      return access
          .getName()
          .matches(
              "exists|notExists|is(Directory|RegularFile|SymbolicLink|Readable|Writable|Executable)");
    }
    return owner.isEquivalentTo(File.class)
        && access
            .getName()
            .matches("exists|is(Directory|File|Hidden)|can\\w+|length|lastModified|list(Files)?");
  }

  /// A renamed file can be empty or missing after a power cut, unless it is synced in the right
  /// order.
  @Test
  void onlyDurableFilesRenamesFiles() {
    var product = WITH_COMMAND_LINE.that(resideOutsideOfPackages("..bench..", "..testkit.."));
    noClasses()
        .that()
        .doNotBelongToAnyOf(DurableFiles.class)
        .should()
        .accessTargetWhere(
            isMethod(Files.class, "move")
                .or(isMethod(FileSystemProvider.class, "move"))
                .or(isMethod(File.class, "renameTo")))
        .check(product);
    // A socket and the query log need not survive a power cut. The others sync by themselves.
    noClasses()
        .that()
        .haveNameNotMatching(
            ".*\\.(OwnerSocket|RotatingFile|ZoneExporter|DirectoryVault|ExclusiveRename)(\\$.*)?")
        .should()
        .accessTargetWhere(isMethod(DurableFiles.class, "renameWithoutSync"))
        .check(product);
  }

  private static DescribedPredicate<JavaAccess<?>> isMethod(Class<?> owner, String name) {
    return DescribedPredicate.describe(
        "the target is " + owner.getSimpleName() + "." + name,
        access -> access.getTargetOwner().isEquivalentTo(owner) && access.getName().equals(name));
  }

  /// A class that decodes a user's file by itself would misread other encodings.
  @Test
  void onlyTextFilesDecodesTheFilesOfUsers() {
    var zoneFileReaders =
        Set.of(
            "HostsReader",
            "ImportSource",
            "Route53Reader",
            "TableReader",
            "TinydnsReader",
            "ZoneFileNames",
            "ZoneFileUpload",
            "ZoneOriginDetector");
    // The operating system or SwarmDNS writes the input of these classes.
    var machineFileReaders =
        Set.of(
            "Cgroup",
            "ClusterFiles",
            "DrillProcess",
            "HardState",
            "HostAddressFile",
            "HostName",
            "IdentityDirectory",
            "KubernetesZoneCommand",
            "LocalHostAddress",
            "LogLocation",
            "LostZones",
            "MetaFile",
            "NodeDrains",
            "NodeMetrics",
            "OpenFileLimit",
            "PrivateFiles",
            "StubResolver",
            "ThreadPriorities",
            "VerdictFile");
    // Terminal reads typed answers. The bytes of a bootstrap secret are key material.
    var others = Set.of("Terminal", "BootstrapSecret");
    var found = new TreeSet<String>();
    for (var type :
        WITH_COMMAND_LINE.that(resideOutsideOfPackages("..bench..", "..dist..", "..testkit.."))) {
      if (decodesFiles(type)) {
        found.add(type.getName().replaceAll(".*\\.|\\$.*", ""));
      }
    }
    assertTrue(found.remove("TextFiles"), "the check no longer detects decoding");
    List.of(zoneFileReaders, machineFileReaders, others).forEach(found::removeAll);
    assertEquals(Set.of(), found, "use TextFiles for the text files of users");
  }

  private static boolean decodesFiles(JavaClass type) {
    var targets =
        type.getCodeUnitAccessesFromSelf().stream()
            .map(access -> access.getTarget().getFullName())
            .toList();
    Predicate<String> uses =
        pattern -> targets.stream().anyMatch(Pattern.compile(pattern).asPredicate());
    return uses.test(
            "\\.Files\\.(readString|readAllLines|lines|newBufferedReader)\\(|\\.XmlStreamReader\\.|^java\\.(io\\.(InputStream|File)Reader|util\\.Scanner)\\.<init>")
        || (uses.test("\\.Files\\.(readAllBytes|newInputStream)\\(|\\.FileInputStream\\.<init>")
            && uses.test("\\.String\\.<init>\\(\\[B|\\.Charset(Decoder)?\\.decode\\("));
  }

  @Test
  void theLibrariesOfQuantumbackupStayInTheirPackages() {
    confine("org.bouncycastle.pqc..", "io.swarmdns.backup.keys");
    confine("org.bouncycastle.crypto..", "io.swarmdns.backup.keys");
    confine("software.amazon..", "io.swarmdns.backup.vault");
  }

  /// Keeps the gossip and Raft libraries replaceable: no other package may depend on them.
  @Test
  void ratisAndScalecubeStayInTheirPackages() {
    confine("io.scalecube..", "io.swarmdns.gossip.membership");
    confine("reactor..", "io.swarmdns.gossip.membership");
    confine("org.apache.ratis..", "io.swarmdns.raft.ratis");
    confine("io.grpc.netty..", "io.swarmdns.peer..", "io.swarmdns.raft.ratis");
  }

  private static void confine(String engine, String... to) {
    noClasses()
        .that()
        .resideOutsideOfPackages(to)
        .should()
        .dependOnClassesThat()
        .resideInAPackage(engine)
        .check(CLASSES);
  }

  /// Admin handlers depend on placement groups but not on the node that runs them, so that their
  /// tests do not need a complete node.
  @Test
  void theAdminServiceKnowsNeitherTheNodeNorItsSockets() {
    noClasses()
        .that()
        .resideInAPackage("io.swarmdns.admin..")
        .and()
        .resideOutsideOfPackage("io.swarmdns.admin.http..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "io.swarmdns.cluster.node",
            "io.swarmdns.cluster.replica",
            "io.swarmdns.cluster.recovery",
            "io.swarmdns.cluster.storage",
            "io.swarmdns.cluster.status",
            "io.swarmdns.transport..")
        .check(CLASSES);
  }

  @Test
  void zoneOpensNoSocketsAndStartsNoThreads() {
    noClasses()
        .that()
        .resideInAPackage("io.swarmdns.zone..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("io.netty..", "io.grpc..", "java.net.http..")
        .orShould()
        .dependOnClassesThat()
        .haveNameMatching(
            "java\\.net\\.(Server|Datagram|Multicast)?Socket|java\\.nio\\.channels\\..*Socket.*"
                + "|java\\.util\\.concurrent\\.(Executors|ForkJoinPool|ThreadPoolExecutor)")
        .check(CLASSES);
  }

  /// dnsjava parses rare record types and public keys, and provides the mnemonics for the metrics
  /// and the query log.
  @Test
  void dnsjavaStaysInItsPackages() {
    noClasses()
        .that()
        .resideOutsideOfPackages(
            "io.swarmdns.zone.text",
            "io.swarmdns.zone.sign",
            SERVER + ".metrics",
            SERVER + ".querylog",
            "io.swarmdns.testkit..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("org.xbill.DNS..")
        .check(CLASSES);
  }

  /// A future Java release will remove `sun.misc.Unsafe`, and then only one class has to change.
  @Test
  void onlyOneClassUsesUnsafe() {
    noClasses()
        .that()
        .doNotHaveFullyQualifiedName("io.swarmdns.zone.memory.Memory")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("sun.misc..", "jdk.internal..")
        .check(CLASSES);
  }

  @Test
  void configDoesNotDependOnOtherServerPackages() {
    noClasses()
        .that()
        .resideInAPackage(SERVER + ".config")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            SERVER + ".cli",
            SERVER + ".daemon",
            "io.swarmdns.transport..",
            SERVER + ".log",
            SERVER + ".metrics",
            SERVER + ".querylog",
            SERVER + ".status",
            SERVER + ".zones",
            "io.netty..")
        .check(CLASSES);
  }

  @Test
  void onlyTheConfigurationAndItsParserUseYaml() {
    noClasses()
        .that()
        .resideOutsideOfPackages(SERVER + ".config", "io.swarmdns.system.text")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("org.snakeyaml..")
        .check(CLASSES);
  }

  @Test
  void onlyFrontendsAndChannelsUseNetty() {
    noClasses()
        .that()
        .resideOutsideOfPackages(
            "io.swarmdns.transport..", "io.swarmdns.peer..", "io.swarmdns.raft.ratis")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("io.netty..")
        .check(CLASSES);
  }

  /// Other code can only test for a `Feature`, so it cannot depend on a level below the floor.
  @Test
  void onlyTheUpgradeMechanismAndTheReplayReadFeatureLevels() {
    var readers =
        Set.of(
            // They replay old entries, and reject those of later versions.
            "EntryRules",
            "GroupState",
            "SnapshotReader",
            // They raise the level, and enforce the floor.
            "Settings",
            "SettingsReconciler",
            "Editor",
            "GroupReplica",
            "Peers",
            // They display the level.
            "SettingKinds",
            "StatusReport",
            "StatusVerdict",
            "MemberWarnings",
            "ClusterStatusView");
    DescribedPredicate<JavaAccess<?>> readsLevel =
        DescribedPredicate.describe(
            "reads a feature level",
            access ->
                access.getName().matches("featureLevel|getFeatureLevel")
                        && !access.getTargetOwner().equals(access.getOriginOwner())
                    || access.getName().equals("getFormat")
                        && access
                            .getTargetOwner()
                            .getName()
                            .matches(".*(LogEntry|SnapshotHeader).*"));
    noClasses()
        .that(
            DescribedPredicate.describe(
                "have another job", it -> !readers.contains(it.getSimpleName())))
        .should()
        .accessTargetWhere(readsLevel)
        .check(WITH_COMMAND_LINE);
  }

  @Test
  void theOnlyNamedLevelsAreTheFloorAndTheCurrentOne() {
    var fields = CLASSES.get(FeatureLevel.class).getFields().stream().map(it -> it.getName());
    assertEquals(List.of("CURRENT", "FLOOR"), fields.sorted().toList());
  }

  @Test
  void onlyTheCommandLineUsesPicocli() {
    noClasses()
        .that()
        .resideOutsideOfPackages(
            SERVER, SERVER + ".cli", SERVER + ".daemon", "io.swarmdns.testkit..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("picocli..")
        .check(CLASSES);
  }
}
