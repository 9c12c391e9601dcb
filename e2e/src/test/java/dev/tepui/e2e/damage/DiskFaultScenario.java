package dev.tepui.e2e.damage;

import dev.tepui.e2e.process.DiskFault;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One combination from the matrix of disk faults, as a function of a seed. Consecutive seeds share their
 * {@link Setting}, so that they can share a pool.
 *
 * @param files a glob for the affected files; it does not apply to bad blocks
 * @param permanent whether read errors come from a bad block that stays, and other faults last until the round has
 *     checked the healthy members
 * @param duration how long a transient fault lasts after a member has met it
 * @param members the members with the fault
 * @param repaired the member that is being repaired when the fault begins, if the phase is a repair
 * @param place from 0 to 1; selects damaged blocks, and how far a repair is when the fault begins
 */
record DiskFaultScenario(
        long seed,
        Setting setting,
        DiskFault fault,
        String files,
        boolean permanent,
        Duration duration,
        List<Integer> members,
        Phase phase,
        int repaired,
        double place) {

    private static final int SIZE = 3;
    private static final int SEEDS_PER_SETTING = 6;
    private static final int TRANSIENT_MAX_SECONDS = 40;

    private static final List<Setting> SETTINGS =
            List.of(new Setting(10, false), new Setting(85, true), new Setting(10, true), new Setting(85, false));

    /** The part of a scenario that is fixed when the pool is created. */
    record Setting(int percentFull, boolean encrypted) {
        /** On an almost full volume, one group is the harder case, because its copy fits nowhere. */
        PoolSetup pool() {
            return PoolSetup.ofSize(SIZE)
                    .withGroups(percentFull > 50 ? 1 : 2)
                    .withEncryption(encrypted)
                    .withFaultyDisks()
                    .withFiniteVolumes();
        }
    }

    /** What the members are doing when the fault begins. */
    enum Phase {
        RUNNING,
        STARTING_AFTER_STOP,
        STARTING_AFTER_KILL,
        REPAIRING_CORRUPT_BLOCK,
        REBUILDING_LOST_VOLUME
    }

    static DiskFaultScenario of(long seed) {
        RandomGenerator random = new SplittableRandom(seed);
        DiskFault hang = oneOf(
                List.of(DiskFault.HUNG_DISK, DiskFault.HUNG_READS, DiskFault.HUNG_WRITES, DiskFault.HUNG_SYNCS),
                random);
        List<DiskFault> faults = List.of(
                DiskFault.READ_ERRORS, DiskFault.WRITE_ERRORS, DiskFault.SYNC_ERRORS, hang, DiskFault.NO_DESCRIPTORS);
        // Running, starting and repairing are equally likely.
        List<Phase> phases = Stream.concat(Stream.of(Phase.RUNNING), Stream.of(Phase.values()))
                .toList();
        int first = random.nextInt(SIZE);
        return new DiskFaultScenario(
                seed,
                SETTINGS.get(Math.floorMod(Math.floorDiv(seed, SEEDS_PER_SETTING), SETTINGS.size())),
                oneOf(faults, random),
                oneOf(List.of("*", "*", "store/*", "raft/*"), random),
                random.nextInt(3) == 0,
                Duration.ofSeconds(random.nextInt(1, TRANSIENT_MAX_SECONDS + 1)),
                IntStream.rangeClosed(0, random.nextInt(SIZE))
                        .mapToObj(next -> (first + next) % SIZE)
                        .toList(),
                oneOf(phases, random),
                random.nextInt(SIZE),
                random.nextDouble());
    }

    static <T> T oneOf(List<T> options, RandomGenerator random) {
        return options.get(random.nextInt(options.size()));
    }

    boolean hasBadBlocks() {
        return permanent && fault == DiskFault.READ_ERRORS;
    }

    /** The members that have no fault and are not being repaired. */
    List<Integer> healthyMembers() {
        boolean repairs = phase == Phase.REPAIRING_CORRUPT_BLOCK || phase == Phase.REBUILDING_LOST_VOLUME;
        return IntStream.range(0, SIZE)
                .filter(member -> !members.contains(member) && !(repairs && member == repaired))
                .boxed()
                .toList();
    }
}
