package dev.tepui.storage.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.storage.model.comparison.ComparisonState;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.pool.member.message.MessageKind;
import dev.tepui.storage.simulation.cluster.PoolIntegrity;
import dev.tepui.storage.simulation.cluster.Setup;
import dev.tepui.storage.simulation.cluster.SimulatedMember;
import dev.tepui.storage.simulation.cluster.SimulatedPool;
import dev.tepui.storage.simulation.cluster.World;
import dev.tepui.storage.simulation.workload.Tables;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class ReplicaComparisonTest {
    private static final String TABLE = "orders";

    /** The items span several ranges. */
    private static final int ITEMS = 20;

    private static final int ITEM_BYTES = 250_000;

    @TempDir
    private Path directory;

    private World world;
    private SimulatedPool pool;
    private PoolIntegrity integrity;
    private SimulatedMember leader;
    private SimulatedMember follower;
    private List<byte[]> keys;

    @Test
    void shouldRebuildADivergedLeaderWithoutARequestAndKeepTheFirstDifferingKeys() {
        run(() -> {
            Map<String, JsonNode> items = new Tables(world, pool).scan(TABLE);
            keys.forEach(key -> integrity.lose(leader, key));

            world.loop().leap(Duration.ofDays(4));
            awaitComparison(state -> state.hasNonNull("verifiedAtMillis"));

            assertThat(repaired()).containsExactly(leader);
            assertThat(new Tables(world, pool).scan(TABLE)).isEqualTo(items);
            assertThat(differences()).hasSize(ComparisonState.DIFFERENCES_MAX).allSatisfy(found -> {
                assertThat(found.get("table").asText()).isEqualTo(TABLE);
                assertThat(found.get("key").asText()).contains("order-");
                assertThat(found.get("voters")).extracting(JsonNode::asText).containsExactly(leader.address());
                assertThat(found.toString()).doesNotContain("xxx");
            });
        });
    }

    /** A copy from the leader would give its wrong item a majority. */
    @Test
    void shouldChangeNothingIfTwoReplicasDifferInDifferentRanges() {
        run(() -> {
            integrity.alter(follower, keys.getFirst());
            integrity.alter(leader, keys.getLast());

            integrity.requestPass();
            JsonNode state = awaitComparison(
                    found -> found.path("divergedWithoutMajority").asBoolean());
            world.loop().pause(2_000);

            assertThat(state.hasNonNull("verifiedAtMillis")).isFalse();
            assertThat(repaired()).isEmpty();
            assertThat(differences()).hasSize(2);

            integrity.alter(leader, keys.getLast());
            integrity.awaitVerified();

            assertThat(repaired()).containsExactly(follower);
            assertThat(integrity.comparison(0).get("divergedWithoutMajority").asBoolean())
                    .isFalse();
        });
    }

    @Test
    void shouldWaitForAnUnavailableVoter() {
        run(() -> {
            follower.crash();

            integrity.requestPass();
            JsonNode state =
                    awaitComparison(found -> found.path("obstacle").asText().contains("unreachable"));

            assertThat(state.hasNonNull("verifiedAtMillis")).isFalse();
            follower.start();
            integrity.awaitVerified();
            assertThat(repaired()).isEmpty();
        });
    }

    @Test
    void shouldResumeAPassAfterAllMembersHaveCrashedAndThenStayIdle() {
        run(() -> {
            // A slow digest ends the first round after one range.
            pool.groups().observeRequests((receiver, request) -> {
                if (isDigestOfTheGroup(request) && receiver.equals(follower.address())) {
                    pool.groups().observeRequests((other, ignored) -> {});
                    follower.process().suspend();
                    world.loop().main().schedule(follower.process()::resume, 11_000);
                }
            });
            world.loop().leap(Duration.ofHours(1));
            JsonNode paused = awaitComparison(state -> state.path("progress").asDouble() > 0);

            pool.members().forEach(SimulatedMember::crash);
            pool.members().forEach(SimulatedMember::start);
            pool.awaitReady();
            assertThat(awaitComparison(JsonNode::isObject).get("progress")).isEqualTo(paused.get("progress"));
            world.loop().leap(Duration.ofDays(2));
            JsonNode ended = awaitComparison(state -> state.hasNonNull("verifiedAtMillis"));
            List<byte[]> later = new ArrayList<>();
            pool.groups().observeRequests((receiver, request) -> later.add(request));
            world.loop().pause(20_000);

            assertThat(ended.get("verifiedAtMillis")).isEqualTo(paused.get("startedAtMillis"));
            assertThat(later).noneMatch(ReplicaComparisonTest::isDigestOfTheGroup);
        });
    }

    private static boolean isDigestOfTheGroup(byte[] request) {
        return MessageKind.of(request) == MessageKind.RANGE_DIGEST && new BinaryReader(request, 1).getInt() == 0;
    }

    private JsonNode awaitComparison(Predicate<JsonNode> isWanted) {
        return world.await("the comparison", () -> integrity.comparison(0), isWanted);
    }

    private JsonNode differences() {
        return follower.admin("GET", "/v1/differences", "").expecting().body().get("differences");
    }

    private List<SimulatedMember> repaired() {
        return pool.members().stream()
                .filter(member -> !member.status().at("/integrity/damage").isEmpty())
                .toList();
    }

    private void run(Runnable script) {
        Scripts.run(directory, new Setup(1, Map.of()), started -> {
            world = started;
            pool = world.pools().getFirst();
            integrity = pool.integrity();
            new Tables(world, pool).create(TABLE);
            for (int item = 0; item < ITEMS; item++) {
                pool.client()
                        .persistently(
                                "PutItem",
                                "{'TableName': '%s', 'Item': {'pk': {'S': 'order-%d'}, 'v': {'S': '%s'}}}",
                                TABLE,
                                item,
                                "x".repeat(ITEM_BYTES))
                        .expecting();
            }
            world.loop().pause(1_000);
            String address = pool.groups().leader(0).leader().orElseThrow();
            leader = pool.members().stream()
                    .filter(member -> member.address().equals(address))
                    .findFirst()
                    .orElseThrow();
            follower = pool.members().stream()
                    .filter(member -> member != leader)
                    .findFirst()
                    .orElseThrow();
            keys = PoolIntegrity.itemKeys(leader, "order-");
            script.run();
        });
    }
}
