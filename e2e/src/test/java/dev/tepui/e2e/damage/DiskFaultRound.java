package dev.tepui.e2e.damage;

import static dev.tepui.e2e.damage.SupervisedPool.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.e2e.process.FaultyDisk;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

/** Plays one {@link DiskFaultScenario} on a pool under load. Call its three steps in order. */
public final class DiskFaultRound {
    /** A permanent fault outlasts the 20 seconds after which a member treats errors as damage. */
    private static final Duration PERMANENT_MIN = Duration.ofSeconds(45);

    /** A member may have no reason to make the affected calls. */
    private static final Duration MET_WITHIN = Duration.ofSeconds(10);

    private static final Duration REPAIR_HEAD_START_MAX = Duration.ofSeconds(4);
    private static final Duration BAD_BLOCKS_REPAIRED_WITHIN = Duration.ofMinutes(4);

    /** A damaged directory, an error that needs a restart, and a directory that is not writable. */
    private static final List<Integer> DISK_EXIT_CODES = List.of(65, 70, 73);

    private final DiskFaultScenario scenario;
    private final SupervisedPool pool;
    private final Application application;
    private final List<FaultyDisk.Injection> injections = new ArrayList<>();
    private final Map<Integer, BadBlock> badBlocks = new HashMap<>();

    DiskFaultRound(DiskFaultScenario scenario, SupervisedPool pool, Application application) {
        this.scenario = scenario;
        this.pool = pool;
        this.application = application;
    }

    public long seed() {
        return scenario.seed();
    }

    /** The endpoints of all members, beginning with one that gets the fault. */
    public List<URI> members() {
        return pool.members().stream()
                .sorted(Comparator.comparing(member -> !scenario.members().contains(member)))
                .map(pool::endpoint)
                .toList();
    }

    /** The directory of the pool's object store. */
    public Path objectStore() {
        return pool.volume(0).resolveSibling("objects");
    }

    /** Brings the pool into the phase of the scenario, and begins the fault. */
    public void beginFault() throws IOException {
        switch (scenario.phase()) {
            case RUNNING -> inject();
            case STARTING_AFTER_STOP -> pool.whileStopped(scenario.members(), true, this::inject);
            case STARTING_AFTER_KILL -> pool.whileStopped(scenario.members(), false, this::inject);
            case REPAIRING_CORRUPT_BLOCK -> {
                corruptBlock(scenario.repaired());
                injectDuringRepair();
            }
            case REBUILDING_LOST_VOLUME -> {
                pool.loseVolume(scenario.repaired());
                patiently("the member has started").until(() -> pool.status(scenario.repaired()), status -> true);
                injectDuringRepair();
            }
            default -> throw new IllegalArgumentException(scenario.phase().name());
        }
        // The load may find all that it needs in the block cache. A member with a fault may not respond.
        scenario.members().forEach(member -> CompletableFuture.runAsync(() -> pool.requestVerification(member)));
    }

    private void corruptBlock(int member) {
        long since = System.currentTimeMillis();
        // A compaction may delete the file before or after it is corrupted.
        patiently("member " + member + " has found a corrupt block").untilAsserted(() -> {
            Path file = pool.largeTable(member, scenario.place());
            FileFault.OVERWRITTEN_BLOCK.inject(file, 0.5);
            pool.requestVerification(member);
            patiently("the file is reported or deleted")
                    .until(() -> hasFoundDamage(member, since) || !Files.exists(file));
            assertThat(hasFoundDamage(member, since)).isTrue();
        });
    }

    private boolean hasFoundDamage(int member, long sinceMillis) {
        return !patiently("member " + member + " responds")
                .until(() -> pool.damageSince(member, sinceMillis), damage -> true)
                .isEmpty();
    }

    private void injectDuringRepair() {
        SupervisedPool.letPass(Duration.ofMillis((long) (REPAIR_HEAD_START_MAX.toMillis() * scenario.place())));
        inject();
    }

    private void inject() {
        // A bad block needs a table file, which a member that is being repaired gets from the others.
        List<Integer> members = scenario.members().stream()
                .sorted(Comparator.comparing(member -> member != scenario.repaired()))
                .toList();
        for (int member : members) {
            if (scenario.hasBadBlocks()) {
                badBlocks.put(member, BadBlock.inStore(pool, member, scenario.place()));
                injections.add(badBlocks.get(member).injection());
            } else {
                injections.add(pool.disk(member).inject(scenario.fault(), scenario.files()));
            }
        }
        report("began the fault");
    }

    /** Waits until the fault is due to end, and ends it. */
    public void endFault() {
        Instant unmet = Instant.now().plus(MET_WITHIN);
        patiently("a member has met the fault")
                .until(() -> wasMet() || Instant.now().isAfter(unmet));
        List<Integer> healthy = scenario.healthyMembers();
        if (!scenario.permanent()) {
            SupervisedPool.letPass(scenario.duration());
        } else if (scenario.hasBadBlocks() && !healthy.isEmpty()) {
            awaitRepairOfBadBlocks();
        } else {
            SupervisedPool.letPass(PERMANENT_MIN);
            if (healthy.size() > 1) {
                RecoveryChecks.assertServes(pool, healthy);
            }
        }
        report("ending the fault met=" + wasMet());
        injections.forEach(FaultyDisk.Injection::end);
    }

    private boolean wasMet() {
        return injections.stream().anyMatch(FaultyDisk.Injection::wasMet);
    }

    /** A member that restarts before it has reached a verdict must meet its block again. */
    private void awaitRepairOfBadBlocks() {
        AtomicReference<Instant> nextVerification = new AtomicReference<>(Instant.now());
        patiently("members " + scenario.members() + " have discarded the files with bad blocks")
                .atMost(BAD_BLOCKS_REPAIRED_WITHIN)
                .until(() -> {
                    List<Integer> waiting = scenario.members().stream()
                            .filter(member -> badBlocks.get(member).remains())
                            .toList();
                    if (Instant.now().isAfter(nextVerification.get())) {
                        waiting.forEach(pool::requestVerification);
                        nextVerification.set(Instant.now().plus(PERMANENT_MIN));
                    }
                    return waiting.isEmpty();
                });
    }

    /** Checks that the pool is whole within two minutes, has lost no acknowledged write, and hides no damage. */
    public void assertRecovered() {
        RecoveryChecks.assertRecovered(pool, application);
        report("the pool has recovered");
        pool.scrubAll();
        pool.awaitHealthy();
        assertThat(pool.exits()).allMatch(exit -> DISK_EXIT_CODES.contains(exit.code()));
    }

    private void report(String event) {
        System.out.printf(
                "%s seed=%d %s exits=%d%n",
                Instant.now(), seed(), event, pool.exits().size());
    }
}
