package dev.tepui.storage.pool.member.membership;

import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.pool.member.membership.MemberMessage.Response;
import dev.tepui.storage.pool.member.membership.NodeRecord.Origin;
import dev.tepui.storage.task.Scheduler;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Determines the pool of a node with an empty data directory, and records it on disk. The node either bootstraps a new
 * pool or, if another member already serves one, rejoins that pool without data.
 */
final class PoolBootstrap {
    private static final Logger LOG = LoggerFactory.getLogger(PoolBootstrap.class);
    private static final long ASK_AGAIN_MILLIS = 1_000;

    private final Supplier<Placement> placement;
    private final Member self;
    private final NodeDirectory directory;
    private final Scheduler scheduler;
    private final MembershipClient calls;
    private final Executor blocking;
    private final BooleanSupplier closed;
    private final Runnable onFormed;
    private volatile boolean isNewPool;

    /**
     * Creates the bootstrap, which does nothing until {@link #form} or {@link #proceed} is called.
     *
     * @param blocking runs steps on the membership's blocking thread
     * @param onFormed runs on that thread once the pool ID is on disk and the replicas may start
     */
    PoolBootstrap(
            Supplier<Placement> placement,
            Member self,
            NodeDirectory directory,
            Scheduler scheduler,
            MembershipClient calls,
            Executor blocking,
            BooleanSupplier closed,
            Runnable onFormed) {
        this.placement = placement;
        this.self = self;
        this.directory = directory;
        this.scheduler = scheduler;
        this.calls = calls;
        this.blocking = blocking;
        this.closed = closed;
        this.onFormed = onFormed;
    }

    /** See {@link Membership#form}. */
    CompletionStage<Void> form(String poolId) {
        CompletableFuture<Void> result = new CompletableFuture<>();
        calls.identifyAll()
                .thenAccept(responses -> blocking.execute(() -> {
                    try {
                        formNow(poolId, responses.values());
                        result.complete(null);
                    } catch (RuntimeException rejected) {
                        result.completeExceptionally(rejected);
                    }
                }));
        return result;
    }

    private void formNow(String poolId, Collection<Response> others) {
        if (record().formed()) {
            if (!record().poolId().equals(poolId)) {
                throw new Membership.OtherPoolException("this member belongs to the pool with ID " + record().poolId());
            }
            return;
        }
        for (Response other : others) {
            if (other.formed() && !other.poolId().equals(poolId)) {
                throw new Membership.OtherPoolException("another member belongs to the pool with ID " + other.poolId());
            }
        }
        // Once a group has a leader, this node may be a former member that has lost its data.
        boolean late = others.stream().anyMatch(Response::started)
                || !placement.get().members().contains(self);
        become(poolId, late ? Origin.REJOINED : Origin.FORMED);
    }

    private void become(String poolId, Origin origin) {
        Set<Integer> bootstrapped =
                origin == Origin.FORMED ? Set.copyOf(placement.get().groupsOf(self)) : Set.of();
        int groups = origin == Origin.FORMED ? placement.get().layout().initial() : 0;
        directory.save(record().formedAs(poolId, origin, bootstrapped).withGroups(groups));
        isNewPool = origin == Origin.FORMED;
        LOG.info("joined the pool member={} poolId={} origin={}", record().node(), poolId, origin);
        proceed();
    }

    /** Whether this process has taken part in the bootstrap. */
    boolean isNewPool() {
        return isNewPool;
    }

    /** Continues from the state on disk. */
    void proceed() {
        if (!record().formed()) {
            LOG.info("waiting for the pool to bootstrap member={} pool={}", record().node(), record().pool());
            askOthers();
        } else if (record().joined().isEmpty()
                && record().origin() == Origin.FORMED
                && otherCells().findAny().isPresent()) {
            awaitOtherCells();
        } else {
            onFormed.run();
        }
    }

    /**
     * Delays the first election. A member that bootstraps after it joins without replicas, so the groups of a cell with
     * a majority of such members would never get a quorum.
     */
    private void awaitOtherCells() {
        poll(responses -> {
            boolean mayStart = responses.values().stream().anyMatch(Response::started)
                    || otherCells().allMatch(cell -> isBootstrapped(cell, responses));
            if (mayStart) {
                onFormed.run();
            }
            return mayStart;
        });
    }

    private Stream<List<Member>> otherCells() {
        MemberList members = placement.get().members();
        return IntStream.range(0, members.cells())
                .filter(cell -> cell != self.cell())
                .mapToObj(members::cell);
    }

    private static boolean isBootstrapped(List<Member> cell, Map<Member, Response> responses) {
        long formed = cell.stream()
                .filter(member ->
                        responses.containsKey(member) && responses.get(member).formed())
                .count();
        return 2 * formed > cell.size();
    }

    /** Polls the other members until one of them serves a pool, or until {@link #form} is called. */
    private void askOthers() {
        poll(responses -> {
            if (!record().formed()) {
                responses.values().stream()
                        .filter(other -> other.formed() && other.started())
                        .findFirst()
                        .ifPresent(serving -> {
                            LOG.info("the pool has already bootstrapped and the data directory is empty; rejoining");
                            become(serving.poolId(), Origin.REJOINED);
                        });
            }
            return record().formed();
        });
    }

    /** Polls the other members until {@code step}, which runs on the blocking thread, returns true. */
    private void poll(Predicate<Map<Member, Response>> step) {
        calls.identifyAll()
                .thenAccept(responses -> blocking.execute(() -> {
                    if (!closed.getAsBoolean() && !step.test(responses)) {
                        scheduler.schedule(() -> blocking.execute(() -> poll(step)), ASK_AGAIN_MILLIS);
                    }
                }));
    }

    private NodeRecord record() {
        return directory.node();
    }
}
