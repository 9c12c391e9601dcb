package dev.tepui.storage.simulation.run;

import dev.tepui.storage.simulation.workload.Feature;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a seed decides before the run: a random subset of the features, and faults of a random subset of the kinds.
 *
 * @param omitted the names of the features and faults that have been left out to shorten the plan
 */
record Plan(long seed, int groups, Set<Feature> features, List<Fault> faults, List<String> omitted) {
    /** How long the workloads run beside the faults. */
    static final int MILLIS = 60_000;

    private static final int FAULTS_MAX = 16;
    private static final int FAULT_MAX_MILLIS = 25_000;

    static Plan of(long seed) {
        SplittableRandom random = new SplittableRandom(seed).split();
        double share = random.nextDouble(0.2, 0.9);
        Set<Feature> features = EnumSet.allOf(Feature.class);
        features.removeIf(feature -> random.nextDouble() > share);
        List<Fault.Kind> kinds = Stream.of(Fault.Kind.values())
                .filter(kind -> kind == Fault.Kind.CRASH || random.nextBoolean())
                .toList();
        int[] times =
                random.ints(random.nextInt(FAULTS_MAX + 1), 0, MILLIS).sorted().toArray();
        List<Fault> faults = IntStream.range(0, times.length)
                .mapToObj(number -> new Fault(
                        number,
                        kinds.get(random.nextInt(kinds.size())),
                        times[number],
                        random.nextInt(100, random.nextBoolean() ? FAULT_MAX_MILLIS : FAULT_MAX_MILLIS / 10),
                        random.nextInt(Integer.MAX_VALUE)))
                .toList();
        return new Plan(seed, random.nextInt(1, 4), features, faults, List.of());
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
        return command() + "\n  " + groups + " groups, " + features
                + faults.stream().map(fault -> "\n  " + fault).collect(Collectors.joining());
    }
}
