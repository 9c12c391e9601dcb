package dev.tepui.storage.simulation.run;

import dev.tepui.storage.simulation.cluster.SimulatedPool;
import dev.tepui.storage.simulation.cluster.World;
import dev.tepui.storage.simulation.kernel.EventLoop;
import dev.tepui.storage.simulation.kernel.Situation;
import dev.tepui.storage.simulation.kernel.Trace;
import dev.tepui.storage.simulation.workload.Feature;
import dev.tepui.storage.simulation.workload.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A finished run of a plan.
 *
 * @param failure null if all checks have passed
 * @param digest is the same for two runs exactly if their events are
 */
record Simulation(Plan plan, Throwable failure, Trace trace, Map<Situation, Integer> situations, long digest) {
    /** Longer than any request stays in the network and in a member's retries. */
    private static final long QUIET_MILLIS = 25_000;

    /** Runs a plan on the calling thread, with its files in a new directory below {@code parent}. */
    static Simulation run(Plan plan, Path parent) throws IOException {
        EventLoop loop = new EventLoop(plan.seed());
        Path directory = Files.createTempDirectory(parent, "simulation");
        List<String> regions =
                plan.features().contains(Feature.REGIONS) ? List.of("us-east-1", "eu-west-1") : List.of("us-east-1");
        World world = new World(loop, directory, regions);
        try {
            Throwable failure = loop.run(() -> runPhases(plan, world)).orElse(null);
            return new Simulation(plan, failure, loop.trace(), loop.situations(), loop.digest());
        } finally {
            world.close();
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    private static void runPhases(Plan plan, World world) {
        EventLoop loop = world.loop();
        world.formPools(plan.groups());
        Scenario scenario = new Scenario(world, plan.features());
        scenario.prepare();
        loop.note("PHASE faults");
        scenario.runBeside(() -> new FaultInjector(world).run(plan.faults()));
        loop.note("PHASE checks");
        world.pools().forEach(SimulatedPool::awaitReady);
        loop.pause(QUIET_MILLIS);
        List<FinalChecks> checks =
                world.pools().stream().map(pool -> new FinalChecks(world, pool)).toList();
        checks.forEach(FinalChecks::checkHealth);
        scenario.check();
        loop.note("PHASE removal");
        checks.forEach(FinalChecks::deleteEverything);
        checks.forEach(FinalChecks::checkNothingIsLeft);
    }

    /** Leaves out one feature or fault after another, as long as the run still fails in the same place. */
    Simulation shortened(Path parent) throws IOException {
        Simulation shortest = this;
        for (String part : plan.parts().reversed()) {
            Simulation tried = run(shortest.plan.without(part), parent);
            if (tried.failure != null && tried.kindOfFailure().equals(kindOfFailure())) {
                shortest = tried;
            }
        }
        return shortest;
    }

    /** The first words of the message, without numbers. */
    String kindOfFailure() {
        String text = failure.toString().replaceAll("\\d+", "").replaceAll("\\s+", " ");
        return text.substring(0, Math.min(text.length(), 64));
    }
}
