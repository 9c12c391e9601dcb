package dev.tepui.e2e.damage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.testing.Slow;
import dev.tepui.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Repairs and Raft snapshots on volumes that one group fills to 85%, so that neither side has space for a copy. */
@Slow
@SystemTest
@Timeout(900)
class AlmostFullVolumesTest {
    private static final int PERCENT_FULL = 85;
    private static final int AFFECTED = 2;

    @TempDir
    Path directory;

    private SupervisedPool pool;
    private Application application;
    private Ballast ballast;

    private void start(boolean encrypted) throws IOException {
        PoolSetup setup = PoolSetup.ofSize(3).withGroups(1).withEncryption(encrypted);
        pool = new SupervisedPool(directory, setup.withFaultyDisks().withFiniteVolumes());
        application = new Application(pool.addresses());
        ballast = new Ballast(pool);
        ballast.fill(PERCENT_FULL);
    }

    @AfterEach
    void stop() {
        // The test is skipped without permission to mount.
        if (pool != null) {
            pool.close();
            application.close();
            ballast.close();
        }
    }

    @ParameterizedTest(name = "encrypted={0}")
    @ValueSource(booleans = {false, true})
    void shouldRepairABadBlock(boolean encrypted) throws IOException {
        start(encrypted);
        BadBlock block = BadBlock.inStore(pool, AFFECTED, 0.5);
        application.startLightLoad();

        pool.requestVerification(AFFECTED);

        SupervisedPool.patiently("the member has discarded the file").until(() -> !block.remains());
        assertRecoveredWithinTheSpace();
        assertThat(pool.damage(AFFECTED)).isNotEmpty();
    }

    @ParameterizedTest(name = "encrypted={0}")
    @ValueSource(booleans = {false, true})
    void shouldCatchUpAfterTheLeaderHasPurgedItsLog(boolean encrypted) throws IOException {
        start(encrypted);
        List<Integer> others = List.of(0, 1);

        pool.whileStopped(List.of(AFFECTED), true, () -> {
            // The log that causes a purge is larger than the free space.
            others.forEach(pool.volumes()::expand);
            ballast.purgeLogs(others);
            application.increment(0);
            others.forEach(member -> pool.volumes().fit(member, PERCENT_FULL));
        });
        application.startLightLoad();

        assertRecoveredWithinTheSpace();
        assertThat(pool.log(AFFECTED)).contains("importing a Raft snapshot group=0");
    }

    @ParameterizedTest(name = "encrypted={0}")
    @ValueSource(booleans = {false, true})
    void shouldRebuildALostVolume(boolean encrypted) throws IOException {
        start(encrypted);
        application.startLightLoad();

        pool.loseVolume(AFFECTED);

        assertRecoveredWithinTheSpace();
    }

    private void assertRecoveredWithinTheSpace() {
        try {
            RecoveryChecks.assertRecovered(pool, application);
        } finally {
            pool.volumes().assertNeverFull();
        }
        ballast.assertComplete(AFFECTED);
        // A repair may restart the affected member.
        assertThat(pool.exits()).allMatch(exit -> exit.member() == AFFECTED && exit.code() != 73);
        for (int member : pool.members()) {
            assertThat(pool.log(member).lines()).noneMatch(line -> line.contains("No space left on device"));
        }
    }
}
