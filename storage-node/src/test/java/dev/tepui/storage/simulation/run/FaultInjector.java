package dev.tepui.storage.simulation.run;

import dev.tepui.storage.pool.integrity.damage.Incident;
import dev.tepui.storage.simulation.cluster.PoolIntegrity;
import dev.tepui.storage.simulation.cluster.SimulatedMember;
import dev.tepui.storage.simulation.cluster.SimulatedPool;
import dev.tepui.storage.simulation.cluster.World;
import dev.tepui.storage.simulation.kernel.EventLoop;
import dev.tepui.storage.simulation.kernel.SimulatedProcess;
import dev.tepui.storage.simulation.kernel.Situation;
import dev.tepui.storage.simulation.workload.Tables;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;
import java.util.stream.Stream;

/**
 * Causes the faults of a plan, and ends each of them again. They overlap, except where a pool need not survive that.
 */
final class FaultInjector {
    private static final long STEP_WAIT_MILLIS = 4_000;

    /** How long the other members need to learn that a clock has been corrected. */
    private static final long CLOCK_SAMPLES_MILLIS = 30_000;

    /** A client request token is valid for ten minutes, also for the requests that a suspension delays. */
    private static final int SUSPENSION_MAX_SECONDS = 120;

    private static final List<Long> CLOCK_JUMPS_MILLIS =
            List.of(-86_400_000L, -90_000L, -2_000L, 2_000L, 90_000L, 172_800_000L, 4_000_000_000L);

    /** Clients would rightly notice a diverged item until it is found, so no workload uses these tables and keys. */
    private static final String UNREAD = "unread-";

    private static final int UNREAD_ITEMS = 4;
    private static final int VERIFICATION_PAUSE_MAX_MILLIS = 4_000;

    private final World world;
    private final EventLoop loop;
    private boolean isClockWrong;
    private boolean isCorrupt;

    FaultInjector(World world) {
        this.world = world;
        loop = world.loop();
    }

    /** Creates the tables that the plan's faults need. */
    void prepare(Plan plan) {
        if (plan.faults().stream().noneMatch(fault -> fault.kind() == Fault.Kind.DIVERGED_REPLICA)) {
            return;
        }
        for (SimulatedPool pool : world.pools()) {
            String table = UNREAD + pool.region();
            new Tables(world, pool).create(table);
            for (int item = 0; item < UNREAD_ITEMS; item++) {
                pool.client()
                        .persistently(
                                "PutItem", "{'TableName': '%s', 'Item': {'pk': {'S': '%s'}}}", table, UNREAD + item)
                        .expecting();
            }
        }
    }

    /** Blocks until the plan's time has passed and all faults have ended. The pools verify their data meanwhile. */
    void run(Plan plan) {
        List<CompletableFuture<Void>> running = new ArrayList<>();
        for (int at = 0; at < plan.millis(); at += loop.random().nextInt(VERIFICATION_PAUSE_MAX_MILLIS)) {
            loop.main()
                    .schedule(
                            () -> world.pools().forEach(pool -> pool.integrity().requestPass()), at);
        }
        int elapsed = 0;
        for (Fault fault : plan.faults()) {
            loop.pause(fault.atMillis() - elapsed);
            elapsed = fault.atMillis();
            running.add(loop.main().spawn(fault.name(), () -> cause(fault)));
        }
        loop.pause(plan.millis() - elapsed);
        running.forEach(CompletableFuture::join);
    }

    private void cause(Fault fault) {
        SimulatedMember member = awaitTarget(fault);
        loop.note("BEGIN " + fault + " at " + member.host());
        Runnable repair = begin(fault, member);
        loop.pause(fault.millis());
        loop.note("END " + fault.name());
        repair.run();
    }

    private SimulatedMember awaitTarget(Fault fault) {
        SimulatedProcess stepping = fault.awaitsStep() ? loop.faultPoints().await(STEP_WAIT_MILLIS) : null;
        // A step may be in flight, committed, or followed by the next one.
        loop.pause(loop.pick(List.of(0, 0, 2, 5, 20)));
        List<SimulatedMember> members = world.members();
        return members.stream()
                .filter(member -> member.process() == stepping && loop.chance(0.7))
                .findFirst()
                .orElse(members.get(fault.target() % members.size()));
    }

    /** Returns what ends the fault. */
    private Runnable begin(Fault fault, SimulatedMember member) {
        return switch (fault.kind()) {
            case CRASH -> crash(List.of(member));
            case POWER_FAILURE_OF_ALL -> crash(List.copyOf(member.pool().members()));
            case RESTART -> {
                member.stop();
                yield member::start;
            }
            case PAUSE -> {
                member.process().suspend();
                yield member.process()::resume;
            }
            case LEADER_CHANGE -> {
                member.pool().groups().depose(member.address());
                yield () -> {};
            }
            case ISOLATION -> world.partition((from, to) -> from == member || to == member);
            case ONE_WAY_PARTITION ->
                world.partition((from, to) -> (from == member || to == member) && loop.chance(0.4));
            case REGION_PARTITION -> world.partitionRegions();
            case STALLED_THREADS -> {
                SimulatedProcess process = member.process();
                if (loop.chance(0.5)) {
                    member.pool().groups().depose(member.address());
                }
                yield degrade(share -> process.stallThreads(share / 2));
            }
            case CONGESTION -> degrade(world.links()::congest);
            case LATE_MESSAGES -> degrade(share -> world.links().delay(share / 10));
            case DUPLICATED_MESSAGES -> degrade(share -> world.links().duplicate(share / 5));
            case LOST_MESSAGES -> degrade(share -> world.links().lose(share / 10));
            case SLOW_OBJECT_STORE -> degrade(world.buckets().disturbance()::delay);
            case FAILING_OBJECT_STORE -> degrade(world.buckets().disturbance()::fail);
            case SLOW_SOURCE -> degrade(world.source().disturbance()::delay);
            case FAILING_SOURCE -> degrade(world.source().disturbance()::fail);
            case FAILING_SINK -> degrade(world.receiver()::degrade);
            case CLOCK_JUMP -> jumpClock(member);
            case FULL_VOLUME -> {
                member.fillVolume(true);
                yield () -> member.fillVolume(false);
            }
            case NEARLY_FULL_VOLUMES -> {
                member.pool().integrity().shrinkVolumes();
                yield () -> {};
            }
            case LOST_VOLUME -> loseVolume(member);
            case READ_ERRORS -> failReads(member);
            case DAMAGED_READS -> corrupt(member, member.pool().integrity()::damage);
            case DIVERGED_REPLICA -> corrupt(member, this::diverge);
            case SUSPENSION_OF_ALL -> {
                loop.leap(Duration.ofSeconds(1 + fault.target() % SUSPENSION_MAX_SECONDS));
                yield () -> {};
            }
        };
    }

    private Runnable crash(List<SimulatedMember> members) {
        members.forEach(member -> loop.reach(Situation.MEMBER_CRASHED));
        members.forEach(SimulatedMember::crash);
        return () -> members.forEach(SimulatedMember::start);
    }

    private Runnable degrade(DoubleConsumer share) {
        share.accept(loop.pick(List.of(0.1, 0.5, 1.0)));
        return () -> share.accept(0);
    }

    /** A pool tolerates one wrong clock, which is often never corrected. */
    private Runnable jumpClock(SimulatedMember member) {
        if (isClockWrong) {
            return () -> {};
        }
        long jump = loop.pick(CLOCK_JUMPS_MILLIS);
        isClockWrong = true;
        loop.note("the clock jumps by " + jump + " ms");
        member.shiftClock(jump);
        if (loop.chance(0.6)) {
            return () -> {};
        }
        return () -> {
            member.shiftClock(-jump);
            loop.main().schedule(() -> isClockWrong = false, CLOCK_SAMPLES_MILLIS);
        };
    }

    /** Otherwise the pool would need a forced recovery. */
    private Runnable loseVolume(SimulatedMember member) {
        if (isCorrupt || !member.pool().groups().survivesLossOf(member.address())) {
            return () -> {};
        }
        loop.reach(Situation.MEMBER_CRASHED);
        loop.reach(Situation.VOLUME_LOST);
        member.loseVolume();
        return member::start;
    }

    /** One member at a time has wrong or lost data. The pool must end this fault automatically. */
    private Runnable corrupt(SimulatedMember member, Consumer<SimulatedMember> fault) {
        if (isCorrupt || !member.pool().groups().survivesLossOf(member.address())) {
            return () -> {};
        }
        isCorrupt = true;
        fault.accept(member);
        return () -> {
            member.pool().integrity().awaitVerified();
            isCorrupt = false;
        };
    }

    /** The errors hit one, two or all members, some of which may be starting. Some outlast the verdict. */
    private Runnable failReads(SimulatedMember first) {
        if (isCorrupt) {
            return () -> {};
        }
        isCorrupt = true;
        PoolIntegrity integrity = first.pool().integrity();
        List<SimulatedMember> members = Stream.concat(Stream.of(first), first.pool().members().stream())
                .distinct()
                .limit(loop.pick(List.of(1, 2, Integer.MAX_VALUE)))
                .toList();
        boolean isWholeStore = loop.chance(0.5);
        members.forEach(member -> integrity.beginReadErrors(member, isWholeStore));
        if (loop.chance(0.3)) {
            crash(members).run();
        }
        return () -> {
            loop.pause(loop.chance(0.3) ? Incident.PERSISTENT_MILLIS + 5_000 : 0);
            members.forEach(integrity::endReadErrors);
            integrity.awaitRepaired();
            isCorrupt = false;
        };
    }

    private void diverge(SimulatedMember member) {
        List<byte[]> keys = PoolIntegrity.itemKeys(member, UNREAD);
        if (keys.isEmpty()) {
            return;
        }
        if (loop.chance(0.5)) {
            member.pool().integrity().alter(member, loop.pick(keys));
        } else {
            member.pool().integrity().lose(member, loop.pick(keys));
        }
    }
}
