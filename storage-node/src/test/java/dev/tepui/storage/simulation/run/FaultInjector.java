package dev.tepui.storage.simulation.run;

import dev.tepui.storage.simulation.cluster.SimulatedMember;
import dev.tepui.storage.simulation.cluster.World;
import dev.tepui.storage.simulation.kernel.EventLoop;
import dev.tepui.storage.simulation.kernel.Links;
import dev.tepui.storage.simulation.kernel.Situation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.DoubleConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Causes the faults of a plan, and ends each of them again. They overlap, except where a pool need not survive that.
 */
final class FaultInjector {
    /** The default termination grace period of Kubernetes. */
    private static final long GRACE_MILLIS = 30_000;

    /** A client request token is valid for ten minutes, also for the requests that a suspension delays. */
    private static final int SUSPENSION_MAX_SECONDS = 120;

    private static final List<Long> CLOCK_JUMPS_MILLIS =
            List.of(-86_400_000L, -90_000L, -2_000L, 2_000L, 90_000L, 4_000_000_000L);

    private final World world;
    private final EventLoop loop;
    private boolean isClockWrong;
    private boolean isVolumeLost;

    FaultInjector(World world) {
        this.world = world;
        loop = world.loop();
    }

    /** Blocks until the plan's time has passed and all faults have ended. */
    void run(List<Fault> faults) {
        List<CompletableFuture<Void>> running = new ArrayList<>();
        int elapsed = 0;
        for (Fault fault : faults) {
            loop.pause(fault.atMillis() - elapsed);
            elapsed = fault.atMillis();
            running.add(loop.main().spawn(fault.name(), () -> cause(fault)));
        }
        loop.pause(Plan.MILLIS - elapsed);
        running.forEach(CompletableFuture::join);
    }

    private void cause(Fault fault) {
        List<SimulatedMember> members = world.members();
        SimulatedMember member = members.get(fault.target() % members.size());
        loop.note("BEGIN " + fault + " at " + member.host());
        Runnable repair = begin(fault, member);
        loop.pause(fault.millis());
        loop.note("END " + fault.name());
        repair.run();
    }

    /** Returns what ends the fault. */
    private Runnable begin(Fault fault, SimulatedMember member) {
        return switch (fault.kind()) {
            case CRASH -> crash(List.of(member));
            case POWER_FAILURE_OF_ALL -> crash(List.copyOf(member.pool().members()));
            case RESTART -> {
                member.stop(GRACE_MILLIS);
                yield member::start;
            }
            case PAUSE -> {
                member.process().suspend();
                yield member.process()::resume;
            }
            case ISOLATION ->
                block(
                        member,
                        other -> Stream.of(new Links.Link(member.host(), other), new Links.Link(other, member.host())));
            case ONE_WAY_PARTITION ->
                block(
                        member,
                        other -> Stream.of(new Links.Link(member.host(), other), new Links.Link(other, member.host()))
                                .filter(link -> loop.chance(0.4)));
            case LATE_MESSAGES -> degrade(share -> world.links().degrade(share / 10, 0));
            case LOST_MESSAGES -> degrade(share -> world.links().degrade(0, share / 10));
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
            case LOST_VOLUME -> loseVolume(member);
            case SUSPENSION_OF_ALL -> {
                loop.leap(Duration.ofSeconds(1 + fault.target() % SUSPENSION_MAX_SECONDS));
                yield () -> {};
            }
        };
    }

    private static Runnable crash(List<SimulatedMember> members) {
        members.forEach(SimulatedMember::crash);
        return () -> members.forEach(SimulatedMember::start);
    }

    private Runnable block(SimulatedMember member, Function<String, Stream<Links.Link>> linksTo) {
        List<Links.Link> links = world.members().stream()
                .filter(other -> other != member)
                .map(SimulatedMember::host)
                .flatMap(linksTo)
                .toList();
        links.forEach(world.links()::block);
        return () -> links.forEach(world.links()::unblock);
    }

    private Runnable degrade(DoubleConsumer share) {
        share.accept(loop.pick(List.of(0.1, 0.5, 1.0)));
        return () -> share.accept(0);
    }

    /** A pool tolerates one wrong clock. */
    private Runnable jumpClock(SimulatedMember member) {
        if (isClockWrong) {
            return () -> {};
        }
        long jump = loop.pick(CLOCK_JUMPS_MILLIS);
        isClockWrong = true;
        loop.note("the clock jumps by " + jump + " ms");
        member.shiftClock(jump);
        return () -> {
            member.shiftClock(-jump);
            // The other members learn of the correction with their next samples.
            loop.pause(GRACE_MILLIS);
            isClockWrong = false;
        };
    }

    /** A pool tolerates the loss of a volume once it has rebuilt the last one. */
    private Runnable loseVolume(SimulatedMember member) {
        if (isVolumeLost) {
            return () -> {};
        }
        isVolumeLost = true;
        member.loseVolume();
        loop.reach(Situation.VOLUME_LOST);
        return () -> {
            member.start();
            member.pool().awaitReady();
            isVolumeLost = false;
        };
    }
}
