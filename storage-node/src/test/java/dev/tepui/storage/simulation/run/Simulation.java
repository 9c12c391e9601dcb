package dev.tepui.storage.simulation.run;

import dev.tepui.storage.simulation.cluster.World;
import dev.tepui.storage.simulation.kernel.EventLoop;
import dev.tepui.storage.simulation.kernel.Situation;
import dev.tepui.storage.simulation.kernel.Trace;
import dev.tepui.storage.simulation.workload.Feature;
import dev.tepui.storage.simulation.workload.Scenario;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * A finished run of a plan.
 *
 * @param failure null if all checks have passed
 * @param digest is the same for two runs exactly if their events are
 */
record Simulation(Plan plan, Throwable failure, Trace trace, Map<Situation, Integer> situations, long digest) {
    /** Longer than any request stays in the network and in a member's retries. */
    private static final long QUIET_MILLIS = 12_000;

    /** The periods after which rare tasks are due, and streams, tombstones and recovery points expire. */
    private static final List<Duration> LEAPS = List.of(Duration.ofHours(5), Duration.ofDays(2), Duration.ofDays(40));

    /** Runs a plan on the calling thread, with its files in a new directory below {@code parent}. */
    static Simulation run(Plan plan, Path parent) throws IOException {
        EventLoop loop = new EventLoop(plan.seed());
        Throwable failure = World.run(loop, parent, plan.setup(), world -> runPhases(plan, world))
                .orElse(null);
        return new Simulation(plan, failure, loop.trace(), loop.situations(), loop.digest());
    }

    private static void runPhases(Plan plan, World world) {
        EventLoop loop = world.loop();
        if (loop.chance(0.5)) {
            // Tasks that run once a minute are then due during the faults.
            loop.leap(Duration.ofSeconds(loop.random().nextInt(45, 58)));
        }
        Scenario scenario = new Scenario(world, plan.features(), plan.millis());
        FaultInjector faults = new FaultInjector(world);
        scenario.prepare();
        faults.prepare(plan);
        runAndCheck(plan, world, scenario, faults);
        if (plan.features().contains(Feature.LEAP)) {
            loop.note("PHASE leap");
            loop.leap(loop.pick(LEAPS));
            runAndCheck(plan, world, scenario, faults);
        }
        if (plan.features().contains(Feature.REMOVAL)) {
            loop.note("PHASE removal");
            world.pools().forEach(pool -> new FinalChecks(world, pool).deleteEverything());
            world.pools().forEach(pool -> new FinalChecks(world, pool).checkNothingIsLeft());
        }
    }

    private static void runAndCheck(Plan plan, World world, Scenario scenario, FaultInjector faults) {
        EventLoop loop = world.loop();
        loop.note("PHASE faults");
        CompletableFuture<Void> workloads = scenario.start();
        faults.run(plan);
        CompletableFuture<Void> quiet = loop.main().after(plan.faults().isEmpty() ? 0 : QUIET_MILLIS);
        workloads.join();
        loop.note("PHASE checks");
        quiet.join();
        world.pools().forEach(pool -> new FinalChecks(world, pool).checkHealth());
        scenario.check();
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
