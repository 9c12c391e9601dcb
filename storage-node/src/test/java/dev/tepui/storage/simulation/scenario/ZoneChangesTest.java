package dev.tepui.storage.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.simulation.cluster.Setup;
import dev.tepui.storage.simulation.cluster.SimulatedMember;
import dev.tepui.storage.simulation.cluster.SimulatedPool;
import dev.tepui.storage.simulation.cluster.World;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The changes that the random runs omit, because a pool with one copy does not survive their faults. */
@IntegrationTest
class ZoneChangesTest {
    private static final Setup TWO_CELLS = new Setup(1, 2, 4, PoolVersion.NEWEST, Map.of());

    private static final Setup ONE_CELL = new Setup(1, 1, 2, PoolVersion.NEWEST, Map.of());

    @TempDir
    private Path directory;

    private final Map<String, String> written = new TreeMap<>();

    @Test
    void shouldKeepAllItemsFromThreeZonesToOneAndBack() {
        Scripts.run(directory, TWO_CELLS, world -> {
            Region region = withTable(world);
            SimulatedPool pool = region.pool();

            pool.changeZones(List.of("b"), () -> false);
            writeAndCheck(region);
            pool.replace(pool.members().getFirst(), () -> false);
            writeAndCheck(region);
            pool.changeZones(List.of("a", "d", "e"), () -> false);
            writeAndCheck(region);

            pool.integrity().awaitVerified();
            assertThat(pool.groups().leader(0).status().peers())
                    .containsExactlyInAnyOrder("a0:8010", "d0:8010", "e0:8010");
        });
    }

    @Test
    void shouldReplaceAZoneThatIsLost() {
        Scripts.run(directory, TWO_CELLS, world -> {
            Region region = withTable(world);
            SimulatedPool pool = region.pool();
            pool.members().stream()
                    .filter(member -> member.host().startsWith("c"))
                    .forEach(SimulatedMember::crash);

            pool.changeZones(List.of("a", "b", "d"), () -> false);

            writeAndCheck(region);
            pool.integrity().awaitVerified();
        });
    }

    /** No request reads the bad block, so only the verification of the last copy can find it in time. */
    @Test
    void shouldRepairTheLastCopyBeforeTheOthersAreRemoved() {
        Scripts.run(directory, ONE_CELL, world -> {
            Region region = withTable(world);
            SimulatedPool pool = region.pool();
            pool.integrity().damageItems(member(pool, "b0"));

            pool.changeZones(List.of("b"), () -> false);

            pool.integrity().awaitRepaired();
            writeAndCheck(region);
        });
    }

    @Test
    void shouldRepairANewMemberDuringAChangeFromOneZone() {
        Scripts.run(directory, ONE_CELL, world -> {
            Region region = withTable(world);
            SimulatedPool pool = region.pool();
            pool.changeZones(List.of("b"), () -> false);

            pool.changeZones(List.of("b", "d", "e"), () -> {
                world.await("two voters", () -> pool.groups().isVoter("d0:8010", 0));
                // The change cannot finish without this member.
                member(pool, "e0").crash();
                pool.integrity().damageItems(member(pool, "d0"));
                pool.integrity().requestPass();
                world.await(
                        "the verdict",
                        () -> member(pool, "d0")
                                .status()
                                .at("/integrity/damage/0/state")
                                .asText()
                                .equals("Repairing"));
                member(pool, "e0").start();
                return false;
            });

            pool.integrity().awaitVerified();
            writeAndCheck(region);
        });
    }

    private static SimulatedMember member(SimulatedPool pool, String host) {
        return pool.members().stream()
                .filter(member -> member.host().equals(host))
                .findAny()
                .orElseThrow();
    }

    private Region withTable(World world) {
        Region region = new Region(world, world.pools().getFirst());
        region.tables().create(Region.TABLE);
        writeAndCheck(region);
        return region;
    }

    private void writeAndCheck(Region region) {
        region.pool().awaitReady();
        for (int i = 0; i < 20; i++) {
            String key = "item-" + written.size();
            region.put(key, "value").expecting();
            written.put(key, "value");
        }
        assertThat(region.items()).isEqualTo(written);
    }
}
