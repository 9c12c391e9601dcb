package dev.tepui.storage.simulation.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.simulation.cluster.Client;
import dev.tepui.storage.simulation.cluster.SimulatedMember;
import dev.tepui.storage.simulation.cluster.SimulatedPool;
import dev.tepui.storage.simulation.cluster.World;
import dev.tepui.storage.simulation.workload.Tables;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What must hold for a pool some time after the faults have ended. */
final class FinalChecks {
    /** Longer than every retention period of backups. */
    private static final Duration LEAP = Duration.ofDays(36);

    private static final int LEAPS_MAX = 12;
    private static final int AFTER_LEAP_MILLIS = 7_000;
    private static final Predicate<String> TABLE_DATA =
            Pattern.compile("pools/[^/]+/(tables|backups)/").asPredicate();

    private final World world;
    private final SimulatedPool pool;

    FinalChecks(World world, SimulatedPool pool) {
        this.world = world;
        this.pool = pool;
    }

    /** Every member is ready, every group is in its place, and its replicas are identical and verified. */
    void checkHealth() {
        pool.awaitReady();
        pool.awaitSettled();
        for (int group : pool.groups().numbers()) {
            world.await(
                    "the replicas of group " + group + " to catch up",
                    () -> pool.groups().checkReplicas(group));
        }
        pool.integrity().awaitVerified();
        for (SimulatedMember member : pool.members()) {
            member.admin("GET", "/live", "").expecting();
            member.admin("GET", "/metrics", "").expecting();
        }
    }

    void deleteEverything() {
        pool.accounts().forEach(account -> deleteEverything(pool.client(account)));
    }

    private void deleteEverything(Client client) {
        Tables tables = new Tables(world, client);
        for (JsonNode table :
                client.persistently("ListTables", "{}").expecting().body().get("TableNames")) {
            tables.delete(table.asText());
        }
        for (String backup : client.persistently("ListBackups", "{'BackupType': 'USER'}")
                .expecting()
                .body()
                .findValuesAsText("BackupArn")) {
            world.await(
                    "the deletion of " + backup,
                    () -> client.persistently("DeleteBackup", "{'BackupArn': '%s'}", backup)
                            .isSuccess());
        }
    }

    /** Deleted tables leave no items on the members, and no archives in the object store. */
    void checkNothingIsLeft() {
        for (int leap = 0; leap < LEAPS_MAX && !remains().isEmpty(); leap++) {
            world.loop().leap(LEAP);
            world.loop().pause(AFTER_LEAP_MILLIS);
        }
        assertThat(remains()).as("the remains of deleted tables").isEmpty();
    }

    private List<String> remains() {
        Stream<String> stored = pool.members().stream()
                .flatMap(member -> Stream.of(Family.ITEMS, Family.EXPIRY)
                        .filter(family -> !isEmpty(member.store(), family))
                        .map(family -> family + " of " + member.host()));
        return Stream.concat(
                        stored,
                        world.buckets().bucket(pool.region()).names().stream().filter(TABLE_DATA))
                .toList();
    }

    private static boolean isEmpty(Store store, Family family) {
        try (Cursor entries = store.scan(family, new byte[0], new byte[] {-1, -1, -1, -1, -1}, true)) {
            return !entries.next();
        }
    }
}
