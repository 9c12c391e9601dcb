package dev.tepui.e2e.damage;

import dev.tepui.e2e.process.DirectoryTree;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/**
 * Plays the {@link DiskFaultScenario scenarios} of consecutive seeds, with a new pool whenever their setting changes.
 * CONTRIBUTING.md describes the options.
 */
public final class DiskFaultMatrix {

    /** Takes a round through its steps, and may add requests and checks. */
    public interface Player {
        void play(DiskFaultRound round) throws Exception;
    }

    private final long first = Long.getLong("tepui.seed", 1);
    private final int rounds = Integer.getInteger("tepui.faults.rounds", Integer.MAX_VALUE);
    private final Instant end = Instant.now().plus(Duration.ofMinutes(Long.getLong("tepui.faults.minutes", 20)));
    private final Player player;
    private DiskFaultScenario scenario = DiskFaultScenario.of(first);

    private DiskFaultMatrix(Player player) {
        this.player = player;
    }

    /**
     * Returns after the last seed, or throws at the first failure.
     *
     * @param test the class and method of the caller, for the command that repeats a failure
     */
    public static void play(String test, Path directory, Player player) throws Exception {
        DiskFaultMatrix matrix = new DiskFaultMatrix(player);
        while (matrix.continues()) {
            Path poolDirectory = directory.resolve("from-seed-" + matrix.scenario.seed());
            try {
                matrix.playOnOnePool(Files.createDirectories(poolDirectory));
            } catch (Exception | AssertionError e) {
                long seed = matrix.scenario.seed();
                String report = """
                        Seed %d failed.
                        The scenario was: %s
                        Repeat it with: make test-one T='%s' SLOW=1 ARGS='-Dtepui.seed=%d -Dtepui.faults.rounds=1'
                        Logs and data are in %s.
                        """.formatted(seed, matrix.scenario, test, seed, poolDirectory);
                // The type of the exception decides whether the test has failed or is skipped.
                e.addSuppressed(new AssertionError(report));
                throw e;
            }
            DirectoryTree.delete(poolDirectory);
        }
    }

    private boolean continues() {
        long played = scenario.seed() - first;
        return played == 0 || played < rounds && Instant.now().isBefore(end);
    }

    private void playOnOnePool(Path directory) throws Exception {
        DiskFaultScenario.Setting setting = scenario.setting();
        try (SupervisedPool pool = new SupervisedPool(directory, setting.pool());
                Application application = new Application(pool.addresses());
                Ballast ballast = new Ballast(pool)) {
            ballast.fill(setting.percentFull());
            application.startLightLoad();
            do {
                System.out.println(Instant.now() + " " + scenario);
                player.play(new DiskFaultRound(scenario, pool, application));
                pool.members().forEach(ballast::assertComplete);
                // The garbage of several rounds would make an almost full volume low, which rejects writes.
                ballast.fitVolumes(setting.percentFull());
                scenario = DiskFaultScenario.of(scenario.seed() + 1);
            } while (continues() && scenario.setting().equals(setting));
        }
    }
}
