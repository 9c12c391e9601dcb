package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.client.DaxClients;
import dev.tepui.e2e.cluster.LocalCluster;
import dev.tepui.e2e.cluster.LocalClusterOptions;
import dev.tepui.e2e.kube.kubelet.Kubelet;
import dev.tepui.testing.ProjectFiles;
import dev.tepui.testing.Slow;
import dev.tepui.testing.SystemTest;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.SoftAssertions;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/**
 * Runs an encrypted pool at half of its saturation rate for two hours, or for {@code -Dtepui.soak.minutes}, with a
 * kill, pause or partition every three minutes. No client may see an anomaly, and resource usage must reach a plateau.
 */
class SoakTest {
    private static final Duration DURATION = Duration.ofMinutes(Integer.getInteger("tepui.soak.minutes", 120));
    private static final Duration ROUND = Duration.ofMinutes(3);
    private static final Duration CALIBRATION = Duration.ofSeconds(45);

    /** The saturation rate rises until the members have compiled their code. */
    private static final int CALIBRATED_ROUNDS = 5;

    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final String TABLE = "sessions";

    private static final String SECRET = """
            apiVersion: v1
            kind: Secret
            metadata: {name: encryption}
            stringData: {key-1: "%s"}
            """.formatted(Base64.getEncoder()
            .encodeToString(UUID.randomUUID().toString().substring(4).getBytes(StandardCharsets.UTF_8)));

    /** Streams retain records for ten minutes, so that their size reaches its plateau early. */
    private static final String SETTINGS = """
            {"spec": {"accelerator": {"enabled": true}, "encryption": {"secretRef": {"name": "encryption"}},
              "objectStore": {"archiveIntervalSeconds": 15},
              "podTemplate": {"spec": {"containers": [{"name": "storage-node",
                "env": [{"name": "TEPUI_STREAM_RETENTION_SECONDS", "value": "600"}]}]}}}}""";

    private final SoftAssertions findings = new SoftAssertions();
    private TestCluster cluster;
    private ResourceSamples samples;

    @Slow
    @SystemTest
    @Test
    @Timeout(value = 3, unit = TimeUnit.HOURS)
    void shouldReachAPlateauWithoutAnomalies() throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory("tepui-soak");
        System.out.println("soak test: data, logs and heap histograms are in " + directory);
        samples = new ResourceSamples(Files.createDirectory(directory.resolve("histograms")));
        try (LocalCluster local =
                LocalCluster.start(LocalClusterOptions.product(directory, ProjectFiles.find(), List.of()))) {
            cluster = new TestCluster(local);
            skipUnlessPartitionsWork();
            cluster.apply(SECRET);
            cluster.patchPool(SETTINGS);
            await().atMost(PATIENCE)
                    .until(() -> cluster.condition(TestCluster.POOL, "EncryptedAtRest")
                                    .equals("True")
                            && cluster.isScaledTo(1));
            soak();
        }
        System.out.println(samples);
        findings.assertThat(samples.growing()).as("resources without a plateau").isEmpty();
        findings.assertAll();
    }

    /** A round would record the missing prerequisite as a finding, and the test would fail only at its end. */
    private void skipUnlessPartitionsWork() {
        try (Faults faults = new Faults(cluster)) {
            faults.partition(LocalCluster.ZONES.getLast());
        }
    }

    private void soak() throws IOException, InterruptedException {
        try (Receiver receiver = new Receiver();
                DynamoDbClient client = cluster.dynamoDb();
                DynamoDbClient dax =
                        DaxClients.of(URI.create("dax://" + cluster.endpoint().getHost() + ":8111"))) {
            cluster.apply(Manifests.tableWithSink("sunk", receiver.url()));
            cluster.apply(Manifests.tableWithStreamAndIndex(TABLE)
                    + "  timeToLive: {attributeName: expires, enabled: true}\n");
            cluster.awaitReady("sunk");
            cluster.awaitReady(TABLE);
            try (WatchedTable watch = new WatchedTable(cluster, "watched", WatchedTable.INTERVAL);
                    Counters sunk = new Counters(client, "sunk", Duration.ofSeconds(1));
                    MixedLoad load = new MixedLoad(client, dax, TABLE)) {
                SoakRound.setRecovery(client, TABLE, true);
                runRounds(client, load, watch);
                check(load::assertNoAnomalies);
                check(watch::assertNoAnomalies);
                sunk.stop();
                check(() -> await().atMost(PATIENCE).until(() -> receiver.has(sunk.acknowledged())));
                check(receiver::check);
            }
        }
    }

    private void runRounds(DynamoDbClient client, MixedLoad load, WatchedTable watch)
            throws IOException, InterruptedException {
        long survivor = memberProcess();
        Instant start = Instant.now();
        for (int round = 0; round < DURATION.dividedBy(ROUND); round++) {
            if (round < CALIBRATED_ROUNDS) {
                load.limitTo(Double.POSITIVE_INFINITY);
                double saturation = rateUntil(Instant.now().plus(CALIBRATION), load, watch);
                System.out.printf("soak test: saturation is %.0f calls/s%n", saturation);
                load.limitTo(saturation / 2);
            }
            check(new SoakRound(cluster, client, watch, round)::run);
            // The shortest recovery period is a day. A new window stands in for the expiry of the old one.
            SoakRound.setRecovery(client, TABLE, false);
            SoakRound.setRecovery(client, TABLE, true);
            double rate = rateUntil(start.plus(ROUND.multipliedBy(round + 1L)), load, watch);
            Kubelet kubelet = cluster.cluster().kubelet();
            samples.addProcess("member", memberProcess());
            samples.addProcess("operator", cluster.cluster().operatorPid().orElseThrow());
            String volume = "data-" + TestCluster.member(SoakRound.SURVIVING_ZONE);
            samples.addDirectory("volume", kubelet.claimDirectory(TestCluster.NAMESPACE, volume));
            samples.addDirectory("object store", kubelet.claimDirectory(TestCluster.NAMESPACE, "objects"));
            System.out.printf(
                    "soak test: round %d, %.0f calls/s, %d succeeded, %d failed, %d findings; %s%n",
                    round,
                    rate,
                    load.successes(),
                    load.failures() + load.throttled(),
                    findings.errorsCollected().size(),
                    samples.latest());
        }
        findings.assertThat(memberProcess())
                .as("the member that is never killed")
                .isEqualTo(survivor);
    }

    private long memberProcess() {
        return new Faults(cluster).process(SoakRound.SURVIVING_ZONE).orElseThrow();
    }

    /** Polls the witnesses until the given time, and returns the successful calls per second. */
    private static double rateUntil(Instant end, MixedLoad load, WatchedTable watch) {
        return load.rateDuring(() -> watch.awaitThat(
                "the interval has ended", PATIENCE, () -> Instant.now().isAfter(end)));
    }

    /** Records a failure and continues, because the rest of a long run is still informative. */
    private void check(ThrowingCallable step) {
        Throwable failure = catchThrowable(step);
        if (failure != null) {
            failure.printStackTrace(System.out);
            findings.fail(failure.toString(), failure);
        }
    }
}
