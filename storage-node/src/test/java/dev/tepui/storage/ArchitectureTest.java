package dev.tepui.storage;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.lang.ArchRule;
import dev.tepui.storage.model.identity.Principal;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.Timer;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Enforces the layers of the storage node that ARCHITECTURE.md describes. */
@Independent
class ArchitectureTest {
    private static final String BASE = "dev.tepui.storage";

    /** Deterministic packages: the same input gives the same output on every replica and in every replay. */
    private static final String[] PURE = {
        BASE + ".model..", BASE + ".feature.partiql.compiler..", BASE + ".group.statemachine.."
    };

    private static final String[] CORE = {
        "model", "task", "wire", "group", "pool", "objectstore", "mounted", "background", "api", "metrics", "admin"
    };

    /** The other layers that each layer may depend on. Only {@code node} may depend on the features. */
    private static final Map<String, Set<String>> LAYERS = Map.ofEntries(
            layer("model"),
            layer("task"),
            layer("wire", "model"),
            layer("group", "model", "task"),
            layer("pool", "model", "task", "wire", "group"),
            layer("objectstore", "model", "task", "wire", "group"),
            layer("mounted", "model", "task", "wire", "group"),
            layer("background", "model", "task", "wire", "group", "pool", "objectstore"),
            layer("api", "model", "task", "wire", "group", "pool"),
            layer("metrics", "model", "task", "wire", "group", "pool", "mounted", "background", "api"),
            layer("admin", "model", "task", "wire", "group", "pool", "mounted", "background", "api", "metrics"),
            layer("feature", CORE),
            layer("node", Stream.concat(Stream.of(CORE), Stream.of("feature")).toArray(String[]::new)));

    /** The features that each feature imports. */
    private static final Map<String, Set<String>> FEATURES = Map.ofEntries(
            layer("backup"),
            layer("clone", "backup"),
            layer("dax"),
            // An export reads the archive.
            layer("importexport", "backup"),
            // A migration can start from an export's files.
            layer("migration", "importexport"),
            layer("partiql"),
            layer("region"),
            layer("scaling"),
            layer("sink"),
            layer("stream"),
            // An undo reads the archive, and is authorized like a bulk put.
            layer("undo", "backup", "importexport"));

    private static final Set<String> WALL_CLOCK = Set.of(
            "java.lang.System.currentTimeMillis()", "java.time.Instant.now()", BASE + ".task.Machine.epochMillis()");

    /** The calls that read a real clock, draw unseeded random numbers, or start a real thread or timer. */
    private static final Pattern NONDETERMINISM = Pattern.compile(String.join(
            "|",
            "java.lang.System.(nanoTime|currentTimeMillis)\\(.*",
            "java.time.(Instant.now|Clock.system).*",
            "java.util.(UUID.randomUUID|(Splittable)?Random.<init>)\\(\\)",
            "java.security.SecureRandom.<init>.*",
            "java.lang.(Math.random|Object.wait|Thread.(of|<init>|startVirtual)).*",
            "java.util.concurrent.(ThreadLocalRandom|Executors|\\w*ThreadPoolExecutor|locks.LockSupport)\\..*",
            "java.util.concurrent.Completable\\w+.\\w+Async\\([^,]*\\)",
            "java.util.concurrent.(?!TimeUnit).*TimeUnit.*"));

    /** The packages that a simulation replaces or does not use. */
    private static final String[] ADAPTERS = Stream.of(
                    "group.consensus.raft..",
                    "group.store.rocksdb",
                    "objectstore.*",
                    "api.connection",
                    "api.http",
                    "feature.dax.server",
                    "feature.migration.source.*",
                    "feature.sink.kafka",
                    "node.standalone",
                    "node.training")
            .map(name -> BASE + "." + name)
            .toArray(String[]::new);

    private static final String ADAPTER_CLASSES = "Main|LocalMachine|ProcessAdapters|LivenessCheck|RegionClient"
            + "|RuntimeApiServer|RuntimeConnection|RequestTracer|KeyServiceHttpClient|TransferMonitor"
            + "|ForwardedRequests";

    /** Keys and request IDs must be unpredictable. Encryption and vector indexes are not simulated. */
    private static final String EXEMPT_CLASSES =
            "DataKey|SessionCredentials|RequestIds|KeyRing|FileEncryption|HnswFiles|ResidentIndex|AccessGate";

    private static final JavaClasses CLASSES = MainClasses.ALL;

    @ParameterizedTest
    @MethodSource("layers")
    void shouldDependOnlyOnLowerLayers(String layer) {
        String[] others = LAYERS.keySet().stream()
                .filter(other -> !other.equals(layer) && !LAYERS.get(layer).contains(other))
                .map(other -> BASE + "." + other + "..")
                .toArray(String[]::new);
        check(noClasses()
                .that()
                .resideInAPackage(BASE + "." + layer + "..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(others));
    }

    private static Map.Entry<String, Set<String>> layer(String name, String... dependencies) {
        return Map.entry(name, Set.of(dependencies));
    }

    @Test
    void shouldImportOtherFeaturesOnlyAsListed() {
        Map<String, Set<String>> imports = new TreeMap<>();
        for (JavaClass source : CLASSES) {
            featureOf(source).ifPresent(feature -> {
                Set<String> others = imports.computeIfAbsent(feature, _ -> new TreeSet<>());
                source.getDirectDependenciesFromSelf().stream()
                        .flatMap(dependency -> featureOf(dependency.getTargetClass()).stream())
                        .filter(other -> !other.equals(feature))
                        .forEach(others::add);
            });
        }
        assertThat(imports).isEqualTo(FEATURES);
    }

    private static Optional<String> featureOf(JavaClass type) {
        Matcher name = Pattern.compile(BASE + "\\.feature\\.(\\w+)").matcher(type.getPackageName());
        return name.lookingAt() ? Optional.of(name.group(1)) : Optional.empty();
    }

    private static Set<String> layers() {
        return LAYERS.keySet();
    }

    @Test
    void shouldAssignEveryPackageToALayer() {
        String[] known =
                LAYERS.keySet().stream().map(layer -> BASE + "." + layer + "..").toArray(String[]::new);
        check(classes().that().resideOutsideOfPackage(BASE).should().resideInAnyPackage(known));
    }

    @Test
    void shouldHaveNoPackageCycles() {
        slices().matching(BASE + ".(**)").should().beFreeOfCycles().check(CLASSES);
    }

    @Test
    void shouldUseAdaptersOnlyFromTheNode() {
        check(noClasses()
                .that(not(resideInAPackage(BASE + ".node")).and(not(resideInAPackage(BASE + ".group.store.rocksdb"))))
                .should()
                // The Raft log is a RocksDB database, too.
                .dependOnClassesThat(
                        resideInAPackage(BASE + ".group.store.rocksdb").and(not(simpleName("RocksFiles")))));
        check(noClasses()
                .that(not(resideInAPackage(BASE + ".node"))
                        .and(not(resideInAPackage(BASE + ".group.consensus.raft.."))))
                .should()
                .dependOnClassesThat()
                .resideInAPackage(BASE + ".group.consensus.raft.."));
        check(noClasses()
                .that()
                .resideOutsideOfPackages(BASE + ".node", BASE + ".objectstore.*")
                .and()
                .doNotHaveSimpleName("SourceCredentials")
                .should()
                .dependOnClassesThat()
                .resideInAPackage(BASE + ".objectstore.*"));
    }

    @Test
    void shouldUseLibrariesOnlyInTheirAdapters() {
        check(noClasses()
                .that()
                .resideOutsideOfPackages(BASE + ".group.store.rocksdb", BASE + ".group.consensus.raft..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("org.rocksdb.."));
        check(noClasses()
                .that()
                .resideOutsideOfPackage(BASE + ".group.vector")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("org.apache.lucene.."));
        check(noClasses()
                .that()
                .resideOutsideOfPackage(BASE + ".group.consensus.raft..")
                .and()
                .doNotHaveSimpleName("TcpKeepAlive")
                .and()
                .doNotHaveSimpleName("TransferMonitor")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("com.alipay..", "com.google.protobuf..", "io.netty.."));
        check(noClasses()
                .that()
                .resideOutsideOfPackages(
                        BASE + ".objectstore.s3",
                        BASE + ".feature.migration.source.sdk",
                        BASE + ".node.keys",
                        BASE + ".node.training")
                .and()
                .doNotHaveSimpleName("EncryptionSettings")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("software.amazon.awssdk.."));
        check(noClasses()
                .that()
                .resideOutsideOfPackage(BASE + ".objectstore.azure")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("com.azure.."));
        check(noClasses()
                .that()
                .resideOutsideOfPackage(BASE + ".objectstore.gcs")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("com.google.api..", "com.google.auth.."));
        check(noClasses()
                .that()
                .haveNameNotMatching(".*\\.FilterCriteria(\\$.*)?")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("software.amazon.event.."));
        check(noClasses()
                .that()
                .resideOutsideOfPackage(BASE + ".api.access.sts")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("com.nimbusds.."));
        check(noClasses()
                .that()
                .resideOutsideOfPackage(BASE + ".feature.partiql.compiler..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.antlr..", BASE + ".feature.partiql.compiler.grammar.."));
    }

    /** A member without a collector must not load the SDK. */
    @Test
    void shouldUseOpenTelemetryOnlyInTheTracer() {
        check(noClasses()
                .that()
                .haveNameNotMatching(".*\\.RequestTracer(\\$.*)?")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.opentelemetry.."));
    }

    /** A member without a Kafka sink must not load the client. */
    @Test
    void shouldUseTheKafkaClientOnlyBehindItsPort() {
        check(noClasses()
                .that()
                .doNotHaveSimpleName("TransactionalProducer")
                .and()
                .doNotHaveSimpleName("ProducerFailures")
                .and()
                .haveNameNotMatching(".*\\.BoundedProducers(\\$.*)?")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("org.apache.kafka.."));
    }

    @Test
    void shouldKeepTheRaftAdapterIndependentOfWhatIsReplicated() {
        check(noClasses()
                .that()
                .resideInAPackage(BASE + ".group.consensus..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        BASE + ".group.statemachine..", BASE + ".model.command..", BASE + ".model.encoding.."));
    }

    @Test
    void shouldKeepTheFoundationsFreeOfDependencies() {
        for (String foundation : new String[] {"model.item", "group.store"}) {
            String own = BASE + "." + foundation;
            check(noClasses()
                    .that()
                    .resideInAPackage(own)
                    .should()
                    .dependOnClassesThat(resideInAPackage(BASE + "..").and(not(resideInAPackage(own)))));
        }
    }

    @Test
    void shouldKeepPurePackagesPure() {
        check(noClasses()
                .that()
                .resideInAnyPackage(PURE)
                // It only parses literal addresses.
                .and()
                .doNotHaveSimpleName("IpRange")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "org.rocksdb..",
                        "com.alipay..",
                        "io.vertx..",
                        "io.netty..",
                        "java.net..",
                        "java.util.concurrent"));
        check(noClasses()
                .that()
                .resideInAnyPackage(PURE)
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(Random.class, ThreadLocalRandom.class, Thread.class, java.time.Clock.class));
        check(noClasses().that().resideInAnyPackage(PURE).should().callMethod(Instant.class, "now"));
        check(noClasses().that().resideInAnyPackage(PURE).should().callMethod(UUID.class, "randomUUID"));
        check(noClasses().that().resideInAnyPackage(PURE).should().callMethod(System.class, "currentTimeMillis"));
        check(noClasses().that().resideInAnyPackage(PURE).should().callMethod(System.class, "nanoTime"));
    }

    /** A member's own clock may be wrong. These classes delete by age, or store the times that ages count from. */
    @Test
    void shouldUseThePoolsClockWhereAgeDeletesData() {
        check(noClasses()
                .that(resideInAnyPackage(
                        BASE + ".api",
                        BASE + ".api.stream",
                        BASE + ".feature.stream",
                        BASE + ".background",
                        BASE + ".feature.backup.archiving",
                        BASE + ".background.job",
                        BASE + ".background.maintenance",
                        BASE + ".feature.sink.consumer",
                        BASE + ".feature.scaling",
                        BASE + ".pool.control.catalogue",
                        BASE + ".pool.request.placement",
                        BASE + ".pool.request.transaction",
                        BASE + ".group.store..",
                        BASE + ".objectstore.directory"))
                .should()
                .accessTargetWhere(describe(
                        "reads the wall clock",
                        access -> WALL_CLOCK.contains(access.getTarget().getFullName()))));
    }

    /** Everything else uses its {@code Scheduler} and {@code Machine}, so that a simulation is deterministic. */
    @Test
    void shouldUseRealTimeThreadsAndRandomnessOnlyInAdapters() {
        check(noClasses()
                .that()
                .resideOutsideOfPackages(ADAPTERS)
                .and()
                .haveNameNotMatching(".*\\.(" + ADAPTER_CLASSES + "|" + EXEMPT_CLASSES + ")(\\$.*)?")
                .should()
                .accessTargetWhere(describe(
                        "is not deterministic",
                        access -> NONDETERMINISM
                                .matcher(access.getTarget().getFullName())
                                .matches())));
        check(noClasses()
                .that()
                .haveNameNotMatching(".*\\.(LocalMachine|ProcessAdapters)")
                .should()
                .dependOnClassesThat()
                .haveSimpleName("LocalMachine"));
    }

    @Test
    void shouldUseHttpOnlyAtTheEdge() {
        check(noClasses()
                .that()
                .resideInAnyPackage(
                        BASE + ".api.operation..",
                        BASE + ".feature.partiql..",
                        BASE + ".group.consensus",
                        BASE + ".pool.request.placement..",
                        BASE + ".group.store..",
                        BASE + ".group.statemachine..",
                        BASE + ".model.command..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.vertx..", BASE + ".api.http.."));
    }

    /** Any code that could create a principal could impersonate any client. */
    @Test
    void shouldAuthenticateCallersInOnePlace() {
        check(noClasses()
                .that()
                .resideOutsideOfPackages(BASE + ".api.access..", BASE + ".model.identity")
                .should()
                .callConstructorWhere(target(owner(assignableTo(Principal.class)))));
    }

    /** The Raft and S3 adapters lie below {@code PeriodicTask} and block, so they own a timer. */
    @Test
    void shouldRunRepeatedWorkAsPeriodicTasks() {
        check(noClasses()
                .that()
                .resideOutsideOfPackages(BASE + ".group.consensus.raft..", BASE + ".objectstore.s3")
                .and()
                // Azure's library needs an executor of this type.
                .doNotHaveSimpleName("AzureAccount")
                .and()
                .doNotHaveSimpleName("ProcessAdapters")
                .and()
                // A task that delays the shared timer must not look like a pause of the process.
                .doNotHaveSimpleName("LocalMachine")
                .should()
                .dependOnClassesThat(
                        assignableTo(ScheduledExecutorService.class).or(assignableTo(Timer.class))));
    }

    @Test
    void shouldHaveNoCatchAllPackage() {
        check(noClasses()
                .should()
                .resideInAnyPackage("..util..", "..common..", "..helper..", "..manager..", "..impl.."));
    }

    private static void check(ArchRule rule) {
        rule.allowEmptyShould(true).check(CLASSES);
    }
}
