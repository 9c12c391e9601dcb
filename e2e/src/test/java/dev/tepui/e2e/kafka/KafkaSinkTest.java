package dev.tepui.e2e.kafka;

import static dev.tepui.e2e.kafka.SinkTable.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.tepui.e2e.pool.StandalonePool;
import dev.tepui.testing.ProjectFiles;
import dev.tepui.testing.SystemTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests Kafka sinks with a real broker and a pool of three members. */
@SystemTest
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KafkaSinkTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final ProjectFiles PROJECT = ProjectFiles.find();
    private static final String WRONG_PASSWORD = "an-outdated-password";
    private static final int MEMBERS = 3;

    @TempDir
    static Path directory;

    private static KafkaBroker broker;
    private static StandalonePool pool;
    private static List<String> memberOptions;

    @BeforeAll
    static void start() {
        memberOptions = new ArrayList<>(PROJECT.fastStartOptions());
        broker = KafkaBroker.start(PROJECT, directory.resolve("kafka"), List.of("-XX:TieredStopAtLevel=1"));
        memberOptions.add("-Xlog:class+load:file=" + directory.resolve("classes-%p.log") + ":none");
        pool = StandalonePool.start(PROJECT, directory.resolve("pool"), MEMBERS, memberOptions);
        setCredentials(WRONG_PASSWORD);
        broker.createTopics(List.of("mirror"), 3, Map.of("cleanup.policy", "compact"));
        broker.createTopics(List.of("small", "stalled", "letters"), 1, Map.of("max.message.bytes", "30000"));
        broker.createTopics(List.of("rotated"), 1, Map.of());
    }

    @AfterAll
    static void stop() {
        if (broker != null) {
            broker.close();
        }
        if (pool != null) {
            // A graceful shutdown takes seconds.
            IntStream.range(0, MEMBERS).forEach(pool::kill);
            pool.close();
        }
    }

    private static void setCredentials(String plainPassword) {
        String ca = broker.pem("ca.crt");
        pool.setCredentials(Map.of(
                "scram", login("SCRAM-SHA-512", KafkaBroker.PASSWORD + "\n"),
                "plain", login("PLAIN", plainPassword),
                "mtls", Map.of("ca.crt", ca, "tls.crt", broker.pem("tls.crt"), "tls.key", broker.pem("tls.key"))));
    }

    private static Map<String, String> login(String mechanism, String password) {
        return Map.of(
                "ca.crt",
                broker.pem("ca.crt"),
                "sasl.mechanism",
                mechanism,
                "username",
                KafkaBroker.USER,
                "password",
                password);
    }

    @Test
    @Order(1)
    void shouldNotLoadTheKafkaClientWithoutAKafkaSink() throws IOException {
        try (SinkTable table = new SinkTable(pool, "plain")) {
            table.put("a", "new");
        }

        for (int member = 0; member < MEMBERS; member++) {
            assertThat(Files.readAllLines(directory.resolve("classes-" + pid(member) + ".log")))
                    .filteredOn(line -> line.contains(".kafka."))
                    .anyMatch(line -> line.contains(".KafkaDestinations "))
                    .noneMatch(line -> line.startsWith("org.apache.kafka."));
        }
    }

    @Test
    @Order(2)
    void shouldDeadLetterOrReportWhatTheBrokerRejects() {
        try (SinkTable table = new SinkTable(pool, "documents")) {
            table.declareSinks(
                    """
                    {"name": "small", "credentialsSecretName": "mtls",
                     "kafka": {"bootstrapServers": ["%s"], "topic": "small", "deadLetterTopic": "letters"}}
                    """.formatted(broker.mutualTlsAddress()), """
                    {"name": "stalled", "kafka": {"bootstrapServers": ["%s"], "topic": "stalled"}}
                    """.formatted(broker.plaintextAddress()), """
                    {"name": "rotated", "credentialsSecretName": "plain",
                     "kafka": {"bootstrapServers": ["%s"], "topic": "rotated", "compression": "gzip"}}
                    """.formatted(
                                    broker.saslAddress()));
            table.put("a", "first");
            table.put("a", "large".repeat(10_000));
            table.delete("a");
            table.put("a", "last");

            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(table.failures())
                            .anyMatch(reason -> reason.contains("max.message.bytes of the topic stalled"))
                            .anyMatch(reason -> reason.contains("SASL authentication failed")));
            setCredentials(KafkaBroker.PASSWORD);

            awaitValues("rotated", "/eventName", "INSERT", "MODIFY", "REMOVE", null, "INSERT");
            awaitValues("small", "/dynamodb/NewImage/state/S", "first", null, "last");
            awaitValues("letters", "/eventName", "MODIFY", "REMOVE");
            awaitValues("stalled", "/eventName", "INSERT");
            table.declareSinks();
        }
        await().atMost(PATIENCE).until(() -> IntStream.range(0, MEMBERS).noneMatch(KafkaSinkTest::hasProducer));
        for (int member = 0; member < MEMBERS; member++) {
            assertThat(pool.log(member)).doesNotContain(KafkaBroker.PASSWORD, WRONG_PASSWORD, "BEGIN", "jaas");
        }
    }

    /** Awaits the given part of each distinct record's value; null stands for a tombstone. */
    private static void awaitValues(String topic, String pointer, String... expected) {
        List<String> values = new ArrayList<>();
        try (TopicReader reader = new TopicReader(broker, topic)) {
            await().atMost(PATIENCE).pollInSameThread().untilAsserted(() -> {
                reader.readToEnd().forEach(record -> values.add(record.value()));
                assertThat(values.stream().distinct())
                        .map(value ->
                                value == null ? null : parse(value).at(pointer).asText())
                        .containsExactly(expected);
            });
        }
    }

    @Test
    @Order(3)
    void shouldKeepACompactedTopicEqualToTheTableUnderFaults() {
        try (SinkTable table = new SinkTable(pool, "orders");
                CompactedView topic = new CompactedView()) {
            IntStream.range(0, 60).forEach(i -> table.put((i % 2 == 0 ? "item-" : "untouched-") + i, "existing"));
            try (BackgroundWrites writes = new BackgroundWrites(table)) {
                table.declareSinks("""
                        {"name": "mirror", "credentialsSecretName": "scram", "initialSnapshot": true,
                         "timeoutSeconds": 120, "batchSize": 10, "kafka": {
                           "bootstrapServers": ["%s"], "topic": "mirror", "format": "Debezium", "compression": "lz4"}}
                        """.formatted(broker.saslAddress()));
                await().atMost(PATIENCE)
                        .pollInSameThread()
                        .until(() -> !topic.read().isEmpty());
                int killed = memberWithProducer();
                table.avoid(killed);
                pool.kill(killed);
                pool.restart(killed, PROJECT, memberOptions);
                writes.awaitMore();
                pool.awaitReady(killed);
                split(0);
                writes.awaitMore();
            }
            pauseALeaderThatIsRetrying(table, topic);

            // Without producers, nothing can change the topic any more.
            table.declareSinks();
            await().atMost(PATIENCE).until(() -> IntStream.range(0, MEMBERS).noneMatch(KafkaSinkTest::hasProducer));
            assertThat(topic.read()).isEqualTo(table.scan());
            assertThat(topic.operations).contains("r", "c", "u", "d");
        }
    }

    /**
     * A leader's producer holds old values while the broker is down. It resumes only after the next leader has written
     * the new values, and long before its timeout.
     */
    private static void pauseALeaderThatIsRetrying(SinkTable table, CompactedView topic) {
        // The current leader of every group then has an initialized producer.
        IntStream.range(0, 20).forEach(i -> table.put("contested-" + i, "first"));
        awaitEqual(topic, table);
        int paused = memberWithProducer();
        table.avoid(paused);
        broker.kill();
        IntStream.range(0, 20).forEach(i -> table.put("contested-" + i, "old"));
        pool.processes().get(paused).pause();
        try {
            broker.start();
            IntStream.range(0, 20).forEach(i -> table.put("contested-" + i, "new"));
            awaitEqual(topic, table);
        } finally {
            pool.processes().get(paused).resume();
        }
    }

    private static void awaitEqual(CompactedView topic, SinkTable table) {
        Map<String, String> items = table.scan();
        await().atMost(PATIENCE)
                .pollInSameThread()
                .untilAsserted(() -> assertThat(topic.read()).isEqualTo(items));
    }

    private static void split(int group) {
        int before = groups();
        // The request is rejected while tables are changing.
        await().atMost(PATIENCE)
                .until(() -> pool.admin(0, "POST", "/v1/groups/" + group + "/split", "")
                                .statusCode()
                        == 202);
        await().atMost(PATIENCE).until(() -> groups() > before);
    }

    private static int groups() {
        return pool.admin(0, "GET", "/metrics", "")
                .body()
                .lines()
                .filter(line -> line.startsWith("tepui_pool_groups "))
                .mapToInt(line -> (int) Double.parseDouble(line.split(" ")[1]))
                .sum();
    }

    private static int memberWithProducer() {
        return await().atMost(PATIENCE)
                .until(
                        () -> IntStream.range(0, MEMBERS)
                                .filter(KafkaSinkTest::hasProducer)
                                .findFirst()
                                .orElse(-1),
                        member -> member >= 0);
    }

    /** Whether a member runs a thread of a Kafka sink or of its producer. */
    private static boolean hasProducer(int member) {
        try (Stream<Path> threads = Files.list(Path.of("/proc/" + pid(member) + "/task"))) {
            return threads.anyMatch(thread -> nameOf(thread).startsWith("kafka-"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String nameOf(Path thread) {
        try {
            return Files.readString(thread.resolve("comm"));
        } catch (IOException exited) {
            return "";
        }
    }

    private static long pid(int member) {
        return pool.processes().get(member).pid();
    }

    private static JsonNode parse(String json) {
        try {
            return JSON.readTree(json);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The last record of each key of the topic {@code mirror}, which is what compaction retains. */
    private static final class CompactedView implements AutoCloseable {
        private final TopicReader reader = new TopicReader(broker, "mirror");
        private final Map<String, String> lastValues = new HashMap<>();
        private final List<String> operations = new ArrayList<>();

        /** Returns the state of every item by its key. */
        Map<String, String> read() {
            for (ConsumerRecord<String, String> record : reader.readToEnd()) {
                lastValues.put(record.key(), record.value());
                if (record.value() != null) {
                    operations.add(parse(record.value()).path("op").asText());
                }
            }
            lastValues.values().removeIf(Objects::isNull);
            Map<String, String> items = new TreeMap<>();
            lastValues.forEach((key, value) -> items.put(
                    parse(key).path("pk").asText(),
                    parse(value).at("/after/state").asText()));
            return items;
        }

        @Override
        public void close() {
            reader.close();
        }
    }
}
