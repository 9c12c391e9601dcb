package dev.tepui.storage.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.storage.simulation.cluster.Response;
import dev.tepui.storage.simulation.cluster.Setup;
import dev.tepui.storage.simulation.cluster.SinkHandler;
import dev.tepui.storage.simulation.cluster.World;
import dev.tepui.storage.simulation.workload.NewTable;
import dev.tepui.storage.simulation.workload.StreamReader;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores a table in place and undoes that, under clients that never retry. */
@IntegrationTest
class RestoreInPlaceTest {
    private static final String TABLE = Region.TABLE;

    private static final String DECLARATION =
            """
            {'resource': 'table', 'streamSinks': [{'name': 'audit', 'url': 'http://audit/'},
               {'name': 'mirror', 'url': 'http://mirror/', 'initialSnapshot': true}],
             'definition': {'TableName': 'orders', 'BillingMode': 'PAY_PER_REQUEST',
               'AttributeDefinitions': [%s, %s], 'KeySchema': [{'AttributeName': 'pk', 'KeyType': 'HASH'}],
               'GlobalSecondaryIndexes': [%s], 'Tags': [{'Key': 'team', 'Value': 'shop'}],
               'StreamSpecification': {'StreamEnabled': true, 'StreamViewType': 'KEYS_ONLY'},
               'TimeToLiveSpecification': {'Enabled': true, 'AttributeName': 'expires'},
               'PointInTimeRecoverySpecification': {'PointInTimeRecoveryEnabled': true}}}
            """.formatted(NewTable.attribute("pk"), NewTable.attribute("v"), NewTable.index("by-v", "v", "ALL"));

    private final List<String> acknowledged = new ArrayList<>();
    private final List<String> afterRestoredRead = new ArrayList<>();
    private World world;
    private Region region;

    @Test
    void shouldSwitchAtomicallyAndKeepTheReplacedStateRestorable(@TempDir Path directory) {
        Scripts.run(directory, new Setup(3, Map.of("TEPUI_ARCHIVE_SECONDS", "1")), started -> {
            world = started;
            region = new Region(world, world.pools().getFirst());
            String good = writeAndDamage();
            List<String> earlier = restoreBesideWriters(good);

            JsonNode backup = world.await(
                    "the replaced table's backup",
                    () -> state().at("/restoreInPlace/last/replacedBackupArn"),
                    JsonNode::isTextual);
            region.recovery().restoreInPlace(TABLE, "'backupArn': " + backup);
            assertThat(region.items())
                    .containsEntry("a", "damaged")
                    .containsKeys(earlier.toArray(String[]::new))
                    .hasSize(earlier.size() + 1);

            region.recovery().restoreInPlace(TABLE, good);
            assertThat(region.items()).isEqualTo(Map.of("a", "good", "b", "good"));
            call("PutItem", "'Item': {'pk': {'S': 'b'}, 'expires': {'N': '" + now() + "'}}");
            world.await("the expiry", () -> !region.items().containsKey("b"));
        });
    }

    /** Returns the recovery point before the damage. */
    private String writeAndDamage() {
        region.pool()
                .change("PUT", "/v1/tables/" + TABLE, DECLARATION.replace('\'', '"'))
                .expecting();
        region.awaitActive();
        region.put("a", "good").expecting();
        region.put("b", "good").expecting();
        long second = now() + 3;
        world.await(
                "a recovery point",
                () -> state().at("/continuousBackups/latest").asLong() >= second);
        region.put("a", "damaged").expecting();
        call("DeleteItem", "'Key': {'pk': {'S': 'b'}}");
        return "'tableName': 'orders', 'time': " + second;
    }

    /** Returns the keys that were written before the switch. */
    private List<String> restoreBesideWriters(String source) {
        JsonNode before = state();
        world.receiver().handler("audit").setDown(true);
        List<CompletableFuture<Void>> writers = Stream.of("x", "y", "z")
                .map(name -> world.loop().main().spawn(name, () -> writeAcrossTheSwitch(name)))
                .toList();
        region.recovery().restoreInPlace(TABLE, source);
        writers.forEach(CompletableFuture::join);

        Map<String, String> restored = region.items();
        assertThat(restored).containsEntry("a", "good").containsEntry("b", "good");
        assertThat(restored.keySet()).containsAll(afterRestoredRead);
        assertThat(Stream.of("definition", "arn", "createdAt", "resource"))
                .allSatisfy(member -> assertThat(state().get(member)).isEqualTo(before.get(member)));
        region.tables().checkIndexes(TABLE);
        List<String> later = acknowledged.stream().filter(restored::containsKey).toList();
        List<String> earlier =
                acknowledged.stream().filter(key -> !restored.containsKey(key)).toList();
        assertThat(later)
                .allMatch(key ->
                        later.contains(key.replace("left", "right")) && later.contains(key.replace("right", "left")));
        assertThat(streamKeys(before)).containsAll(earlier).doesNotContainAnyElementsOf(later);
        assertThat(streamKeys(state())).containsExactlyInAnyOrderElementsOf(later);
        checkSinks(earlier, later);
        return earlier;
    }

    /** Writes pairs of items in transactions, until it has written some after reading the restored data. */
    private void writeAcrossTheSwitch(String writer) {
        for (int number = 0, after = 0; after < 3; number++) {
            boolean isRestored = call("GetItem", "'ConsistentRead': true, 'Key': {'pk': {'S': 'a'}}")
                    .text("/Item/v/S")
                    .equals("good");
            List<String> pair = List.of(writer + number + "-left", writer + number + "-right");
            List<String> puts = pair.stream()
                    .map("{'Put': {'TableName': 'orders', 'Item': {'pk': {'S': '%s'}}}}"::formatted)
                    .toList();
            region.pool()
                    .client()
                    .once("TransactWriteItems", "{'TransactItems': %s}", puts)
                    .expecting();
            acknowledged.addAll(pair);
            if (isRestored) {
                afterRestoredRead.addAll(pair);
                after++;
            }
            world.loop().pause(30);
        }
    }

    private void checkSinks(List<String> earlier, List<String> later) {
        SinkHandler audit = world.receiver().handler("audit");
        audit.setDown(false);
        List<String> sent =
                world.await("the sink", () -> keys(audit.records().stream()), keys -> keys.containsAll(later));
        int firstLater = later.stream().mapToInt(sent::indexOf).min().orElseThrow();
        assertThat(sent.subList(0, firstLater)).containsAll(earlier);
        assertThat(sent.subList(firstLater, sent.size())).isSubsetOf(later);
        List<JsonNode> mirror = world.receiver().handler("mirror").events();
        world.await(
                "a snapshot of the restored items",
                () -> keys(mirror.stream().filter(event -> event.has("tepuisnapshot")))
                        .containsAll(List.of("a", "b")));
    }

    private List<String> streamKeys(JsonNode state) {
        StreamReader reader = new StreamReader(
                world,
                world.pools().getFirst().client(),
                state.get("latestStreamArn").asText());
        return keys(reader.readToEnd().stream());
    }

    private static List<String> keys(Stream<JsonNode> records) {
        return records.map(record -> record.findValue("Keys").at("/pk/S").asText())
                .toList();
    }

    private Response call(String operation, String members) {
        return region.pool()
                .client()
                .once(operation, "{'TableName': '%s', %s}", TABLE, members)
                .expecting();
    }

    private JsonNode state() {
        return region.tables().state(TABLE);
    }

    private long now() {
        return world.loop().main().epochMillis() / 1_000;
    }
}
