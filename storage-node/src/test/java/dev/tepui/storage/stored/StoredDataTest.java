package dev.tepui.storage.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.Independent;
import dev.tepui.storage.group.encryption.PoolSecret;
import dev.tepui.storage.model.policy.PolicyText;
import dev.tepui.storage.node.NodeInProcess;
import dev.tepui.testing.IntegrationTest;
import dev.tepui.testing.Slow;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that this version reads the data stored by every version since the first. {@code -Dstored.update=true} writes
 * the data of the version being built; the data of a released version never changes.
 */
@Independent
@ExtendWith(StoredAddressLock.class)
@Timeout(120)
@IntegrationTest
class StoredDataTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @TempDir
    static Path directory;

    @BeforeAll
    static void write() throws Exception {
        if (Boolean.getBoolean("stored.update")) {
            Path work = Files.createDirectories(directory.resolve("written"));
            new StoredDataWriter(work).write(StoredVersion.ofThisRelease());
        }
    }

    static List<StoredVersion> versions() {
        return StoredVersion.all();
    }

    /** Compatibility with a version can be tested only if its stored data is checked in. */
    @Test
    void shouldHaveDataOfThisVersion() {
        assertThat(versions()).contains(StoredVersion.ofThisRelease());
    }

    @ParameterizedTest
    @MethodSource("versions")
    void shouldContinueFromTheDataOfEveryVersion(StoredVersion version) throws Exception {
        JsonObject expected = version.expected();
        Path data = version.unpack(directory.resolve("read").resolve(version.toString()));
        Client client = new Client(expected.getJsonObject("environment").getString("TEPUI_ADDRESS"));
        List<JsonObject> questions = StoredVersion.objects(expected.getJsonArray("questions"));
        try (Receiver receiver = new Receiver(expected.getString("receiver"));
                NodeInProcess node = NodeInProcess.start(version.environment(data))) {
            node.awaitServing();
            questions.forEach(question -> await().atMost(PATIENCE)
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(20))
                    .untilAsserted(() -> assertResponse(client, question, false)));
            List<String> deliveries = new ArrayList<>();
            expected.getJsonArray("deliveries").forEach(event -> deliveries.add((String) event));
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(receiver.events()).isEqualTo(new TreeSet<>(deliveries)));
            StoredVersion.objects(expected.getJsonArray("writes"))
                    .forEach(call -> client.order(call.getString("operation"), call.getJsonObject("request")));
            awaitAfterwards(client, questions);
        }
        if (Boolean.getBoolean(Slow.PROPERTY)
                || version.equals(versions().getFirst())
                || version.equals(StoredVersion.ofThisRelease())) {
            restartAndEncrypt(version, data, client, questions);
        }
    }

    private static void restartAndEncrypt(StoredVersion version, Path data, Client client, List<JsonObject> questions)
            throws Exception {
        try (NodeInProcess node = NodeInProcess.start(version.environment(data))) {
            node.awaitServing();
            awaitAfterwards(client, questions);
        }
        Map<String, String> encrypting = version.environment(data);
        encrypting.put(
                "TEPUI_ENCRYPTION_DIR",
                new PoolSecret(directory.resolve("secret")).with(1).directory().toString());
        try (NodeInProcess node = NodeInProcess.start(encrypting)) {
            node.awaitServing();
            await().atMost(PATIENCE).until(() -> isEncrypted(encrypting.get("TEPUI_ADDRESS")));
            awaitAfterwards(client, questions);
        }
    }

    @ParameterizedTest
    @MethodSource("versionsWithKeptTables")
    void shouldBringBackTheKeptTableOfEveryVersion(StoredVersion version) throws Exception {
        Path data = version.unpack(directory.resolve("kept").resolve(version.toString()));
        try (NodeInProcess node = NodeInProcess.start(version.environment(data))) {
            node.awaitServing();

            StoredDeletions.check(new Client(StoredDataWriter.ADDRESS));
        }
    }

    static Stream<StoredVersion> versionsWithKeptTables() {
        return versions().stream()
                .filter(version -> version.expected()
                        .getJsonObject("holds", new JsonObject())
                        .containsKey("catalogue d"));
    }

    /** Clients cache the numbers of attribute lists for their whole lifetime. */
    @ParameterizedTest
    @MethodSource("versions")
    void shouldKnowTheListsOfAttributesThatAnyVersionHasStored(StoredVersion version) throws IOException {
        Path data = version.unpack(directory.resolve("lists").resolve(version.toString()));

        assertThat(StoredDataWriter.attributeLists(data))
                .isEqualTo(version.expected().getJsonObject("attributeLists", new JsonObject()));
    }

    private static boolean isEncrypted(String address) throws IOException {
        try (InputStream status =
                URI.create("http://" + address + ":8020/v1/status").toURL().openStream()) {
            return new JsonObject(new String(status.readAllBytes(), StandardCharsets.UTF_8))
                            .getJsonObject("encryption")
                            .getInteger("percent")
                    == 100;
        }
    }

    private static void awaitAfterwards(Client client, List<JsonObject> questions) {
        questions.forEach(question -> await().atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20))
                .untilAsserted(() -> assertResponse(client, question, true)));
    }

    /** Checks that the response equals the recorded one, before or after the later writes. */
    private static void assertResponse(Client client, JsonObject question, boolean afterwards) {
        JsonObject response = client.ask(question.getString("operation"), question.getJsonObject("request"));
        JsonObject before = asReturnedToday(question.getJsonObject("answer"));
        if (!afterwards) {
            assertThat(response).as(question::encode).isEqualTo(before);
        } else if (question.containsKey("more")) {
            assertContinued(response, before, question.getInteger("more"));
        } else {
            assertThat(withoutSizes(response))
                    .as(question::encode)
                    .isEqualTo(withoutSizes(asReturnedToday(question.getJsonObject("afterwards", before))));
        }
    }

    /** Unlike DynamoDB, versions before 13 returned attribute definitions and policies as they were requested. */
    private static JsonObject asReturnedToday(JsonObject recorded) {
        JsonObject response = recorded.copy();
        JsonObject table = response.getJsonObject("Table");
        if (table != null) {
            List<JsonObject> sorted = StoredVersion.objects(table.getJsonArray("AttributeDefinitions")).stream()
                    .sorted(Comparator.comparing(attribute -> attribute.getString("AttributeName")))
                    .toList();
            table.put("AttributeDefinitions", new JsonArray(sorted));
        }
        if (response.containsKey("Policy")) {
            response.put("Policy", PolicyText.canonical(response.getString("Policy")));
        }
        return response;
    }

    /**
     * Removes sizes, because versions may count a number's bytes differently, and ignores that the table ends up
     * encrypted.
     */
    private static JsonObject withoutSizes(JsonObject response) {
        JsonObject table = response.copy().getJsonObject("Table");
        if (table == null) {
            return response;
        }
        table.remove("TableSizeBytes");
        table.remove("SSEDescription");
        for (String indexes : List.of("LocalSecondaryIndexes", "GlobalSecondaryIndexes", "VectorIndexes")) {
            StoredVersion.objects(table.getJsonArray(indexes, new JsonArray()))
                    .forEach(index -> index.remove("IndexSizeBytes"));
        }
        return table;
    }

    /** Checks that every shard starts with its old records, and that new records have higher sequence numbers. */
    private static void assertContinued(JsonObject shards, JsonObject before, int more) {
        int added = 0;
        assertThat(shards.fieldNames()).isEqualTo(before.fieldNames());
        for (String shard : shards.fieldNames()) {
            JsonArray records = shards.getJsonArray(shard);
            JsonArray old = before.getJsonArray(shard);
            assertThat(records.stream().limit(old.size()).toList())
                    .isEqualTo(old.stream().toList());
            assertThat(StoredVersion.objects(records).stream()
                            .map(record -> record.getJsonObject("dynamodb").getString("SequenceNumber"))
                            .toList())
                    .isSorted();
            added += records.size() - old.size();
        }
        assertThat(added).isEqualTo(more);
    }
}
