package dev.tepui.storage.simulation.run;

import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.simulation.cluster.Setup;
import dev.tepui.storage.simulation.workload.CachedReads;
import dev.tepui.storage.simulation.workload.Feature;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a seed decides before the run: a random subset of the features, and faults of a random subset of the kinds.
 *
 * @param millis how long the workloads run beside the faults
 * @param omitted the names of the features and faults that have been left out to shorten the plan
 */
record Plan(long seed, int groups, int millis, Set<Feature> features, List<Fault> faults, List<String> omitted) {
    private static final List<Integer> DURATIONS_MILLIS = List.of(6_000, 6_000, 10_000, 10_000, 15_000, 30_000);

    /** These are cheap, and affect any work. A repeated kind is more frequent. */
    private static final List<Fault.Kind> COMMON_KINDS = List.of(
            Fault.Kind.CRASH,
            Fault.Kind.CRASH,
            Fault.Kind.LEADER_CHANGE,
            Fault.Kind.LEADER_CHANGE,
            Fault.Kind.CLOCK_JUMP);

    static Plan of(long seed) {
        SplittableRandom random = new SplittableRandom(seed).split();
        double share = random.nextDouble(0.15, 0.8);
        Set<Feature> features = EnumSet.allOf(Feature.class);
        features.removeIf(feature -> random.nextDouble() > (feature.isCostly() ? share / 3 : share));
        List<Fault.Kind> kinds = Stream.concat(
                        COMMON_KINDS.stream(), Stream.of(Fault.Kind.values()).filter(kind -> random.nextInt(3) == 0))
                .toList();
        int millis = DURATIONS_MILLIS.get(random.nextInt(DURATIONS_MILLIS.size()));
        int[] times = random.ints(random.nextInt(4 + millis / 1_000), 0, millis)
                .sorted()
                .toArray();
        List<Fault> faults = IntStream.range(0, times.length)
                .mapToObj(number -> new Fault(
                        number,
                        kinds.get(random.nextInt(kinds.size())),
                        times[number],
                        random.nextInt(50, random.nextInt(4) == 0 ? Math.min(millis, 20_000) : 2_000),
                        random.nextInt(Integer.MAX_VALUE),
                        random.nextInt(4) > 0))
                .toList();
        return new Plan(seed, random.nextInt(1, 4), millis, features, faults, List.of());
    }

    /** An upgrade begins with the format version of the previous release. Half of the seeds archive every second. */
    Setup setup() {
        Map<String, String> variables = new HashMap<>(seed % 2 == 0 ? Map.of() : Map.of("TEPUI_ARCHIVE_SECONDS", "1"));
        if (features.contains(Feature.CACHE)) {
            variables.put("TEPUI_ACCELERATOR", "true");
            variables.put("TEPUI_CACHE_STALENESS_MILLIS", Long.toString(CachedReads.BOUND_MILLIS));
        }
        return new Setup(
                features.contains(Feature.REGIONS) ? 2 : 1,
                1,
                groups,
                features.contains(Feature.UPGRADE) ? PoolVersion.PREVIOUS : PoolVersion.NEWEST,
                variables,
                features.contains(Feature.ACCOUNTS));
    }

    /** Returns the names of the features and faults. */
    List<String> parts() {
        return Stream.concat(
                        features.stream().map(Feature::name), faults.stream().map(Fault::name))
                .toList();
    }

    Plan without(String part) {
        if (!parts().contains(part)) {
            throw new IllegalArgumentException(
                    "the plan of seed " + seed + " has no part " + part + ", only " + parts());
        }
        Set<Feature> kept = EnumSet.noneOf(Feature.class);
        features.stream().filter(feature -> !feature.name().equals(part)).forEach(kept::add);
        return new Plan(
                seed,
                groups,
                millis,
                kept,
                faults.stream().filter(fault -> !fault.name().equals(part)).toList(),
                Stream.concat(omitted.stream(), Stream.of(part)).toList());
    }

    /** Returns the command that runs this plan. */
    String command() {
        return "make simulate SEED=" + seed + (omitted.isEmpty() ? "" : " WITHOUT=" + String.join(",", omitted));
    }

    @Override
    public String toString() {
        return command() + "\n  " + groups + " groups, " + millis / 1_000 + " s, " + features
                + faults.stream().map(fault -> "\n  " + fault).collect(Collectors.joining());
    }
}
