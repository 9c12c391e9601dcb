package dev.tepui.e2e.chaos;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The plan for one table, its requests and one fault, as a function of a seed. Faults and APIs rotate with the seed, so
 * that a few consecutive seeds cover all of them.
 *
 * @param onLeader whether the fault affects the member that leads the most groups, or the one that leads the fewest
 * @param diskLatency the latency of a slow disk
 * @param smallWrites how many writes to another table the fault outlasts
 * @param duringFault the bursts while the fault lasts
 * @param duringRecovery the burst while the member catches up
 */
record Round(
        long seed,
        Fault fault,
        boolean onLeader,
        Duration diskLatency,
        int smallWrites,
        TableDesign table,
        ItemDesign items,
        List<Burst> duringFault,
        Burst duringRecovery) {

    private static final int SMALL_WRITES_MAX = 6000;

    static Round of(long seed) {
        Choices choices = new Choices(seed);
        TableDesign table = TableDesign.choose(choices);
        ItemDesign items = ItemDesign.choose(choices, table);
        Function<WriteApi, Burst> burst =
                api -> Burst.choose(choices, api, Mutation.choose(choices, items.shape()), table, items);
        Fault fault = rotate(Fault.values(), seed);
        // Queues hide a hung disk until they are full.
        int writesMin = fault == Fault.HUNG_SYNCS ? SMALL_WRITES_MAX : 0;
        return new Round(
                seed,
                fault,
                !choices.oneIn(4),
                Duration.ofMillis(choices.oneOf(20, 200, 2000)),
                Math.max(writesMin, choices.oneOf(10, 100, SMALL_WRITES_MAX)),
                table,
                items,
                List.of(
                        // Updates are in every round, because their cost is unrelated to the size of the request.
                        Burst.choose(choices, WriteApi.UPDATE, Mutation.INCREMENT, table, items),
                        burst.apply(WriteApi.UPDATE),
                        burst.apply(rotate(WriteApi.values(), 2 * seed))),
                burst.apply(rotate(WriteApi.values(), 2 * seed + 1)));
    }

    /**
     * A round for small volumes and faults on any number of members. Its load and each of its bursts write at most
     * about so many bytes, and it starts no job during the fault.
     */
    static Round small(long seed, long bytes) {
        Round round = new SplittableRandom(seed)
                .longs(0, Integer.MAX_VALUE)
                .mapToObj(Round::of)
                .filter(candidate -> candidate.fits(bytes))
                .findFirst()
                .orElseThrow();
        UnaryOperator<Burst> reduce = burst -> burst.reducedTo(bytes / burst.requestBytes(round.table, round.items));
        return new Round(
                seed,
                round.fault,
                round.onLeader,
                round.diskLatency,
                round.smallWrites,
                round.table,
                round.items,
                round.duringFault.stream().map(reduce).toList(),
                reduce.apply(round.duringRecovery));
    }

    private boolean fits(long bytes) {
        return Burst.ofEveryItem(Burst.Kind.PUT, items).requestBytes(table, items) * items.count() <= bytes
                && duringFault.stream().noneMatch(burst -> burst.api().isJob())
                && Stream.concat(duringFault.stream(), Stream.of(duringRecovery))
                        .allMatch(burst -> burst.requestBytes(table, items) <= bytes);
    }

    String tableName() {
        return "seed" + seed;
    }

    private static <T> T rotate(T[] options, long turn) {
        return options[Math.floorMod(turn, options.length)];
    }
}
