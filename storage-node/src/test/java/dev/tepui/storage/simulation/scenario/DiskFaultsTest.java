package dev.tepui.storage.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.simulation.cluster.PoolIntegrity;
import dev.tepui.storage.simulation.cluster.Setup;
import dev.tepui.storage.simulation.cluster.SimulatedMember;
import dev.tepui.storage.simulation.kernel.EventLoop;
import dev.tepui.storage.simulation.kernel.SimulatedProcess;
import dev.tepui.storage.simulation.kernel.Situation;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Faults that repairs once made worse. The random runs meet them only now and then. */
@IntegrationTest
class DiskFaultsTest {
    private static final Setup ONE_GROUP = new Setup(1, 1, 1, PoolVersion.NEWEST, Map.of());
    private static final long WHOLE_WITHIN_MILLIS = 120_000;

    @TempDir
    private Path directory;

    private final Map<String, String> written = new TreeMap<>();

    @Test
    void shouldResumeWithoutARestartOrAVerdictAfterBriefReadErrorsOnAllMembers() {
        run(region -> {
            List<SimulatedMember> members = region.pool().members();
            List<SimulatedProcess> processes =
                    members.stream().map(SimulatedMember::process).toList();

            failReads(region, 3_000, () -> region.put("item-0", "value"));

            assertThat(processes).allMatch(SimulatedProcess::isAlive);
            assertThat(members)
                    .allMatch(member -> member.status().at("/integrity/damage").isEmpty());
        });
    }

    @Test
    void shouldWithdrawTheVerdictsOfLongReadErrorsOnAllMembers() {
        run(region -> failReads(region, 300_000, () -> region.put("item-0", "value")));
    }

    @ParameterizedTest
    @CsvSource({"5000, false", "60000, true"})
    void shouldUseItsStoresAfterReadErrorsDuringTheStartOfAllMembers(long millis, boolean isSetAside) {
        run(region -> {
            List<SimulatedMember> members = region.pool().members();
            region.world()
                    .await("the logs are purged", () -> region.pool().groups().hasPurged(0));

            failReads(region, millis, () -> {
                members.forEach(SimulatedMember::crash);
                members.forEach(SimulatedMember::start);
            });

            assertThat(region.world().loop().situations().containsKey(Situation.STORE_SET_ASIDE))
                    .isEqualTo(isSetAside);
        });
    }

    @Test
    void shouldRepairABadBlockOnNearlyFullVolumes() {
        run(region -> {
            region.pool().integrity().shrinkVolumes();

            region.pool().integrity().damageItems(region.pool().members().getFirst());

            region.pool().integrity().awaitVerified();
        });
    }

    @Test
    void shouldDiscardAnOutdatedStateThatLeavesNoRoomForItsReplacement() {
        run(region -> {
            SimulatedMember lagging = region.pool().members().getLast();
            region.pool().integrity().shrinkVolumes();
            lagging.stop();
            region.world().await("a write", () -> region.put("item-0", "value").isSuccess());
            region.world().loop().pause(200_000);

            lagging.start();

            region.pool().integrity().awaitVerified();
            assertThat(region.world().loop().situations()).containsKey(Situation.STATE_IN_THE_WAY_OF_SNAPSHOT);
        });
    }

    private static void failReads(Region region, long millis, Runnable meanwhile) {
        PoolIntegrity integrity = region.pool().integrity();
        EventLoop loop = region.world().loop();
        region.pool().members().forEach(member -> integrity.beginReadErrors(member, true));
        loop.main().spawn("meanwhile", meanwhile);
        loop.pause(millis);
        region.pool().members().forEach(integrity::endReadErrors);
        long endMillis = loop.main().nowMillis();
        integrity.awaitRepaired();
        assertThat(loop.main().nowMillis() - endMillis).isLessThan(WHOLE_WITHIN_MILLIS);
    }

    private void run(Consumer<Region> fault) {
        Scripts.run(directory, ONE_GROUP, world -> {
            Region region = new Region(world, world.pools().getFirst());
            region.tables().create(Region.TABLE);
            write(region, 200);
            fault.accept(region);
            write(region, 1);
            assertThat(region.items()).isEqualTo(written);
        });
    }

    private void write(Region region, int items) {
        for (int i = 0; i < items; i++) {
            String key = "item-" + written.size();
            region.put(key, "value").expecting();
            written.put(key, "value");
        }
    }
}
