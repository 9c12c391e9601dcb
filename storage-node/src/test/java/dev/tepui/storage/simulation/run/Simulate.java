package dev.tepui.storage.simulation.run;

import dev.tepui.storage.simulation.kernel.Situation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Implements {@code make simulate}. CONTRIBUTING.md describes the variables. */
public final class Simulate {
    /** After this many runs, every {@link Situation} must have been reached. */
    static final int LONG_RUN = 1_000;

    private static final Path TRACE = Path.of("target", "simulation.trace");

    /** Members sync their small files, which costs nothing in memory. */
    private static final Path MEMORY = Path.of("/dev/shm");

    private final Path files = Files.isWritable(MEMORY) ? MEMORY : Path.of(System.getProperty("java.io.tmpdir"));
    private final Map<Situation, Integer> situations = new EnumMap<>(Situation.class);

    private Simulate() {}

    /** Takes SEED, MINUTES and WITHOUT, each of which may be empty. */
    public static void main(String[] arguments) throws IOException {
        long seed = arguments[0].isEmpty()
                ? new SplittableRandom().nextInt(Integer.MAX_VALUE)
                : Long.parseLong(arguments[0]);
        boolean isSingle = !arguments[0].isEmpty() && arguments[1].isEmpty();
        boolean hasPassed = isSingle
                ? new Simulate().runOne(seed, arguments[2])
                : new Simulate().runMany(seed, arguments[1].isEmpty() ? 1 : Double.parseDouble(arguments[1]));
        System.exit(hasPassed ? 0 : 1);
    }

    private boolean runOne(long seed, String without) throws IOException {
        Plan plan = Plan.of(seed);
        for (String part : without.isEmpty() ? new String[0] : without.split(",")) {
            plan = plan.without(part);
        }
        Simulation simulation = Simulation.run(plan, files);
        report(simulation);
        return simulation.failure() == null;
    }

    private boolean runMany(long first, double minutes) throws IOException {
        System.out.println("The first seed is " + first);
        long deadline = System.nanoTime() + (long) (minutes * 60e9);
        int runs = 0;
        do {
            Simulation simulation = Simulation.run(Plan.of(first + runs++), files);
            if (simulation.failure() != null) {
                System.out.println(
                        "Run " + runs + " has failed: " + simulation.plan().command() + "\nShortening it");
                report(simulation.shortened(files));
                return false;
            }
            simulation.situations().keySet().forEach(situation -> situations.merge(situation, 1, Integer::sum));
        } while (System.nanoTime() - deadline < 0);
        System.out.println(runs + " runs have passed. The number of runs that reached each situation:");
        Stream.of(Situation.values())
                .forEach(situation -> System.out.printf("%7d %s%n", situations.getOrDefault(situation, 0), situation));
        boolean isComplete = runs < LONG_RUN || situations.size() == Situation.values().length;
        if (!isComplete) {
            System.out.println("FAILED: some situations were never reached");
        }
        return isComplete;
    }

    private static void report(Simulation simulation) throws IOException {
        Files.createDirectories(TRACE.getParent());
        Files.write(TRACE, simulation.trace().lines());
        if (simulation.failure() != null) {
            simulation.trace().lastLines().forEach(System.out::println);
            simulation.failure().printStackTrace(System.out);
        }
        System.out.println(simulation.plan());
        System.out.printf(
                "%s. The digest is %016x, and the trace is in %s%n",
                simulation.failure() == null ? "Passed" : "FAILED", simulation.digest(), TRACE);
    }
}
