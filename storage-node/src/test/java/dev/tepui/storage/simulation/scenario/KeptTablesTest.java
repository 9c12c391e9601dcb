package dev.tepui.storage.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.admin.KeptState;
import dev.tepui.admin.TenantEntry;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.simulation.cluster.Client;
import dev.tepui.storage.simulation.cluster.Response;
import dev.tepui.storage.simulation.cluster.Setup;
import dev.tepui.storage.simulation.cluster.SimulatedAccount;
import dev.tepui.storage.simulation.cluster.SimulatedMember;
import dev.tepui.storage.simulation.cluster.SimulatedPool;
import dev.tepui.storage.simulation.cluster.SinkHandler;
import dev.tepui.storage.simulation.cluster.World;
import dev.tepui.storage.simulation.workload.Deletions;
import dev.tepui.storage.simulation.workload.NewTable;
import dev.tepui.storage.simulation.workload.Recovery;
import dev.tepui.storage.simulation.workload.StreamReader;
import dev.tepui.storage.simulation.workload.Tables;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Deletes a table that has items, an index, a stream, a sink and PITR, for the pool's owner and for a tenant. */
@IntegrationTest
class KeptTablesTest {
    private static final String TABLE = "orders";
    private static final String SINK = "{'name': 'shop', 'url': 'http://shop.sinks/'}";
    private static final Setup SETUP = new Setup(2, Map.of("TEPUI_ARCHIVE_SECONDS", "1")).shared();

    @TempDir
    private Path directory;

    private World world;
    private SimulatedPool pool;
    private Client client;
    private Tables tables;
    private Recovery recovery;
    private Deletions deletions;
    private SinkHandler sink;
    private String stream;

    @ParameterizedTest
    @EnumSource(names = {"OWNER", "RED"})
    void shouldBringBackAWholeTableOnTheLastDay(SimulatedAccount account) {
        run(account, () -> {
            StreamReader reader = new StreamReader(world, client, stream);
            assertThat(keys(reader.readToEnd())).containsExactlyInAnyOrder("a", "b");
            long point = awaitRecoveryPoint();
            put("c").expecting();

            String id = deletions.keep(TABLE);
            assertThat(put("lost").error()).isEqualTo("ResourceNotFoundException");
            assertThat(keys(reader.readToEnd())).containsExactlyInAnyOrder("a", "b", "c");
            world.await("the final backup", () -> backups("SYSTEM").size() == 1);
            pool.admin("POST", "/v1/groups/0/split", "").expecting();
            pool.awaitSettled();
            pass(Deletions.TERM.minusHours(1));
            deletions.undo(id).expecting();
            deletions.undo(id).expecting();
            put("d").expecting();

            assertThat(tables.scan(TABLE)).containsOnlyKeys("a", "b", "c", "d");
            tables.checkIndexes(TABLE);
            assertThat(keys(reader.readToEnd())).containsExactlyInAnyOrder("a", "b", "c", "d");
            assertThat(keys(sink.records())).containsExactlyInAnyOrder("a", "b", "c", "d");
            assertThat(backups("SYSTEM")).isEmpty();
            recovery.restore(TABLE, point, "earlier");
            assertThat(tables.consume("earlier")).containsOnlyKeys("a", "b");
        });
    }

    @Test
    void shouldGiveANewTableOfThatNameNoItemsAndNeverUndoOverIt() {
        run(SimulatedAccount.OWNER, () -> {
            String id = deletions.keep(TABLE);

            tables.create(TABLE);

            assertThat(tables.scan(TABLE)).isEmpty();
            assertThat(deletions.undo(id).error()).isEqualTo("ResourceInUse");
            assertThat(deletions.find(deletions.keep(TABLE)))
                    .as("an empty table")
                    .isEmpty();
            deletions.undo(id).expecting();
            assertThat(tables.scan(TABLE)).containsOnlyKeys("a", "b");
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldFreeTheSpaceWhenTheTermEndsOrOnRequest(boolean isRequested) {
        run(SimulatedAccount.OWNER, () -> {
            String id = deletions.keep(TABLE);

            if (isRequested) {
                deletions.purge(id).expecting();
            } else {
                pass(Deletions.TERM);
            }

            world.await("the removal of the items", () -> storedItemBytes() == 0);
            assertThat(deletions.undo(id).error()).isEqualTo("NotFound");
            world.await("the end of the stream", () -> !describeStream().isSuccess());
            recovery.restore(backups("SYSTEM").getFirst(), "copy");
            assertThat(tables.consume("copy")).containsOnlyKeys("a", "b");
        });
    }

    @Test
    void shouldNotEndTheTermBecauseOneClockIsAhead() {
        run(SimulatedAccount.OWNER, () -> {
            String id = deletions.keep(TABLE);

            for (SimulatedMember member : pool.members()) {
                member.shiftClock(Deletions.TERM.multipliedBy(2).toMillis());
                world.loop().pause(10_000);
                member.shiftClock(-Deletions.TERM.multipliedBy(2).toMillis());
                world.loop().pause(10_000);
            }

            deletions.undo(id).expecting();
            assertThat(tables.scan(TABLE)).containsOnlyKeys("a", "b");
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"OWNER", "RED"})
    void shouldDrainASinkAndKeepTheStreamForADayAfterDeleteTable(SimulatedAccount account) {
        run(account, () -> {
            sink.setDown(true);
            put("c").expecting();

            client.once("DeleteTable", "{'TableName': '%s'}", TABLE).expecting();
            world.loop().pause(30_000);
            assertThat(tables.state(TABLE).get("status").asText()).isEqualTo("DELETING");
            assertThat(tables.state(TABLE).at("/streamSinks/0/lastFailure").asText())
                    .isEqualTo("HTTP 503");
            sink.setDown(false);
            deletions.awaitGone(TABLE);

            assertThat(keys(sink.firstDeliveries())).containsExactlyInAnyOrder("a", "b", "c");
            assertThat(storedItemBytes()).isZero();
            tables.create(TABLE);
            pass(Duration.ofHours(23));
            assertThat(describeStream().text("/StreamDescription/StreamStatus")).isEqualTo("DISABLED");
            assertThat(client.once("ListStreams", "{}").body().findValuesAsText("StreamArn"))
                    .containsExactly(stream);
            assertThat(keys(new StreamReader(world, client, stream).readToEnd()))
                    .containsExactlyInAnyOrder("a", "b", "c");
            pass(Duration.ofHours(1));
            assertThat(describeStream().error()).isEqualTo("ResourceNotFoundException");
        });
    }

    @Test
    void shouldEndTheWaitWhenAStalledSinkIsRemoved() {
        run(SimulatedAccount.OWNER, () -> {
            sink.setDown(true);
            put("c").expecting();
            String id = deletions.begin(TABLE);
            world.loop().pause(10_000);

            tables.declareSinks(TABLE, List.of());

            deletions.awaitGone(TABLE);
            deletions.undo(id).expecting();
            assertThat(tables.scan(TABLE)).containsOnlyKeys("a", "b", "c");
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldWaitForASinkBeyondTheTermUntilAPurgeOrTheDepartureOfItsTenant(boolean isPurged) {
        run(SimulatedAccount.RED, () -> {
            sink.setDown(true);
            put("c").expecting();
            String id = deletions.begin(TABLE);
            pass(Deletions.TERM);
            assertThat(tables.state(TABLE).get("streamSinks")).hasSize(1);
            assertThat(pool.read("/v1/accounts").body().findValuesAsText("tables"))
                    .containsOnly("0");

            if (isPurged) {
                deletions.purge(id).expecting();
            } else {
                TenantEntry red = SimulatedAccount.RED.entry();
                pool.register(new TenantEntry(
                        red.account(),
                        red.namespace(),
                        red.uid(),
                        TenantEntry.State.RETIRED,
                        red.limits(),
                        red.destinations()));
            }

            world.await("the removal of the items", () -> storedItemBytes() == 0);
        });
    }

    @Test
    void shouldUndoADeletionThatWaitsForASink() {
        run(SimulatedAccount.OWNER, () -> {
            sink.setDown(true);
            put("c").expecting();
            String id = deletions.begin(TABLE);
            world.loop().pause(10_000);

            deletions.undo(id).expecting();
            put("d").expecting();
            sink.setDown(false);

            world.await("the sink", () -> sink.firstDeliveries().size() == 4);
            assertThat(tables.scan(TABLE)).containsOnlyKeys("a", "b", "c", "d");
        });
    }

    @Test
    void shouldDenyTheStreamOfADeletedTableAsItsPolicyDid() {
        run(SimulatedAccount.OWNER, () -> {
            String policy = "{`Statement`: [{`Effect`: `Deny`, `Principal`: `*`, `Action`: `dynamodb:DescribeStream`,"
                    + " `Resource`: `*`}]}";
            client.once(
                            "PutResourcePolicy",
                            "{'ResourceArn': '%s', 'Policy': '%s'}",
                            stream,
                            policy.replace("`", "\\'"))
                    .expecting();

            tables.delete(TABLE);
            tables.create(TABLE);

            assertThat(describeStream().error()).isEqualTo("AccessDeniedException");
        });
    }

    @Test
    void shouldKeepTheObjectsOfADeletedBackupUntilItsTermEnds() {
        run(SimulatedAccount.RED, () -> {
            String arn = recovery.backUp(TABLE);
            String id = client.read("/v1/backups").text("/backups/0/id");
            tables.delete(TABLE);

            deletions.request(KeptState.Kind.BACKUP, id).expecting();
            assertThat(backups("USER")).isEmpty();
            pass(Duration.ofDays(3));
            pass(Duration.ofDays(3));
            deletions.undo(id).expecting();

            recovery.restore(arn, "copy");
            assertThat(tables.consume("copy")).containsOnlyKeys("a", "b");
            deletions.request(KeptState.Kind.BACKUP, id).expecting();
            pass(Deletions.TERM);
            assertThat(deletions.undo(id).error()).isEqualTo("NotFound");
        });
    }

    @Test
    void shouldEvictTheOldestTableOnlyWhenAVolumeStaysShort() {
        run(SimulatedAccount.OWNER, () -> {
            SimulatedMember member = pool.members().getFirst();
            createLargeTable("live", 9);
            pool.integrity().shrinkVolumes();
            world.loop().pause(1_000);
            tables.delete("live");
            List<String> ids = Stream.of("older", "newer")
                    .map(name -> deletions.keep(createLargeTable(name, 3)))
                    .toList();
            world.await(
                    "the measurement",
                    () -> member.status().at("/disk/keptBytes").asLong() > 1_800_000);

            member.fillVolume(true);
            world.loop().pause(3_000);
            member.fillVolume(false);
            world.loop().pause(20_000);
            assertThat(ids).as("after a brief shortage").noneMatch(this::isEvicted);
            createLargeTable("live", 3);
            world.loop().pause(20_000);

            assertThat(ids).map(this::isEvicted).containsExactly(true, false);
            assertThat(deletions.undo(ids.getFirst()).error()).isEqualTo("NotFound");
            deletions.undo(ids.getLast()).expecting();
            assertThat(tables.scan("newer")).hasSize(3);
        });
    }

    private boolean isEvicted(String id) {
        return deletions.find(id).hasNonNull("evictedAt");
    }

    private String createLargeTable(String name, int items) {
        tables.create(name);
        for (int item = 0; item < items; item++) {
            client.once(
                            "PutItem",
                            "{'TableName': '%s', 'Item': {'pk': {'S': '%d'}, 'v': {'S': '%s'}}}",
                            name,
                            item,
                            "v".repeat(300_000))
                    .expecting();
        }
        return name;
    }

    private void run(SimulatedAccount account, Runnable script) {
        Scripts.run(directory, SETUP, started -> {
            world = started;
            pool = world.pools().getFirst();
            client = account == SimulatedAccount.OWNER ? pool.client() : pool.admit(account);
            tables = new Tables(world, client);
            recovery = new Recovery(world, client);
            deletions = new Deletions(world, client);
            sink = world.receiver().handler("shop");
            tables.create(new NewTable(TABLE)
                    .indexedBy("g")
                    .with("'StreamSpecification': {'StreamEnabled': true, 'StreamViewType': 'NEW_IMAGE'}"));
            recovery.enable(TABLE);
            tables.declareSinks(TABLE, List.of(SINK));
            tables.awaitSinks(TABLE);
            stream = tables.describe(TABLE).text("/Table/LatestStreamArn");
            put("a").expecting();
            put("b").expecting();
            script.run();
        });
    }

    private Response put(String key) {
        return client.once("PutItem", "{'TableName': '%s', 'Item': {'pk': {'S': '%s'}, 'g': {'S': 'g'}}}", TABLE, key);
    }

    private long awaitRecoveryPoint() {
        long second = world.loop().main().epochMillis() / 1_000 + 2;
        world.await(
                "the recovery point",
                () -> recovery.window(TABLE).path("LatestRestorableDateTime").asLong() >= second);
        return second;
    }

    /** Skips time, and lets the periodic tasks run. */
    private void pass(Duration time) {
        world.loop().leap(time);
        world.loop().pause(15_000);
    }

    private Response describeStream() {
        return client.persistently("DescribeStream", "{'StreamArn': '%s'}", stream);
    }

    private List<String> backups(String type) {
        return client.persistently("ListBackups", "{'BackupType': '%s'}", type)
                .body()
                .findValuesAsText("BackupArn");
    }

    private long storedItemBytes() {
        return pool.members()
                .getFirst()
                .store()
                .approximateBytes(new Store.Range(Family.ITEMS, new byte[0], new byte[] {-1}));
    }

    private static List<String> keys(List<JsonNode> records) {
        return records.stream()
                .map(record -> record.at("/dynamodb/Keys/pk/S").asText())
                .toList();
    }
}
