package dev.tepui.storage.pool.member.membership;

import dev.tepui.storage.group.consensus.Consensus;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.model.pool.PreferredLeaders;
import dev.tepui.storage.pool.member.message.MessageDispatcher;
import dev.tepui.storage.pool.member.message.MessageKind;
import dev.tepui.storage.task.OperationalException;
import dev.tepui.storage.task.PeriodicTask;
import dev.tepui.storage.task.Scheduler;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages this node's membership in the pool. It moves through these phases, forward only:
 *
 * <pre>
 * WAITING   empty directory: asks the other members, until {@link #form} is called or one of them serves
 * STARTING  bootstrapped: starts its replicas, and the catalogue's first, which specifies what belongs here; what it
 *           has not got goes through {@link ReplicaRejoiner}
 * MEMBER    every replica that must be here runs as a member of its group
 * </pre>
 *
 * <p>{@link PoolBootstrap} ends the first phase. From then on {@link ReplicaReconciler} periodically follows the
 * placement, and {@link ReplicaLifecycle} starts and stops the replicas. All steps run in order on one blocking thread.
 */
public final class Membership {
    private static final Logger LOG = LoggerFactory.getLogger(Membership.class);

    /** Groups move rarely, and nothing urgent depends on this interval. */
    private static final long FOLLOW_MILLIS = 500;

    /**
     * The delay after a failed step, most likely caused by a full disk. The node keeps running the replicas that it
     * has.
     */
    static final long RETRY_MILLIS = 5_000;

    /**
     * The dependencies of the membership.
     *
     * @param placement which members hold which groups, as known to this node
     * @param replicas the state machines of this node's replicas
     * @param blocking a single thread that runs steps with disk I/O in order
     * @param ready whether this node is serving; reported to other members
     */
    public record Parts(
            Supplier<Placement> placement,
            Member self,
            NodeDirectory directory,
            Consensus consensus,
            ReplicaStates replicas,
            Scheduler scheduler,
            Executor blocking,
            BooleanSupplier ready) {}

    /** The membership phase of a node. */
    public enum Phase {
        /** Not bootstrapped, or the other cells are not. */
        WAITING,
        /** Bootstrapped, but not all replicas are running. */
        STARTING,
        /** All replicas are running. */
        MEMBER
    }

    /** Thrown when the pool ID passed to {@link #form} differs from the one that this node knows. */
    public static final class OtherPoolException extends RuntimeException {
        OtherPoolException(String message) {
            super(message, null, false, false);
        }
    }

    private final Parts parts;
    private final MembershipClient calls;
    private final MembershipResponder responses;
    private final PoolBootstrap bootstrap;
    private final ReplicaLifecycle replicas;
    private final ReplicaReconciler reconciler;
    private final StateSources sources;
    private final PeriodicTask reconciliation;
    private final CompletableFuture<Void> complete = new CompletableFuture<>();

    /** Changed on the blocking thread only. */
    private volatile Phase phase = Phase.WAITING;

    private volatile boolean closed;

    public Membership(Parts parts, StateSources sources) {
        this.parts = parts;
        this.sources = sources;
        this.calls = new MembershipClient(parts.placement(), parts.self(), parts.directory(), parts.consensus());
        this.responses =
                new MembershipResponder(parts.placement(), parts.directory(), parts.consensus(), parts.ready());
        this.bootstrap = new PoolBootstrap(
                parts.placement(),
                parts.self(),
                parts.directory(),
                parts.scheduler(),
                calls,
                this::onBlockingThread,
                () -> closed,
                this::startReplicas);
        this.replicas = new ReplicaLifecycle(
                parts.placement(),
                parts.self(),
                parts.directory(),
                parts.consensus(),
                parts.replicas(),
                calls,
                sources);
        this.reconciler = new ReplicaReconciler(
                new ReplicaReconciler.Parts(
                        parts.placement(),
                        parts.self(),
                        parts.directory(),
                        parts.consensus(),
                        parts.scheduler(),
                        parts.blocking()),
                calls,
                replicas,
                sources,
                () -> closed);
        this.reconciliation = new PeriodicTask(
                        "replica-reconciliation", FOLLOW_MILLIS, parts.scheduler(), this::reconcileOnBlockingThread)
                .withRetryDelay(RETRY_MILLIS);
    }

    /** Starts the replicas of a bootstrapped node, or starts polling the other members. */
    public void start() {
        onBlockingThread(bootstrap::proceed);
    }

    /** Called when a group with a local replica has split. Non-blocking. */
    public void onSplit() {
        onBlockingThread(replicas.bootstraps()::run);
    }

    /** Asks the member at an address whether it is serving. */
    public CompletionStage<Boolean> pollReadiness(String address) {
        return calls.identify(address).thenApply(MemberMessage.Response::ready);
    }

    public Phase phase() {
        return phase;
    }

    /** Returns the ID of this node's pool; empty before the bootstrap. */
    public Optional<String> poolId() {
        return Optional.ofNullable(record().poolId());
    }

    /** Whether this process has taken part in the pool's bootstrap, rather than joined or restarted later. */
    public boolean isNewPool() {
        return bootstrap.isNewPool();
    }

    /** Completes when the phase is MEMBER. Fails if the node can never reach it and must stop. */
    public CompletionStage<Void> complete() {
        return complete;
    }

    /** Returns the groups whose replicas this node needs in order to serve. */
    public List<Integer> localGroups() {
        return parts.placement().get().groupsOf(parts.self());
    }

    /**
     * Bootstraps this node as an initial member of a pool. Completes when that is on disk. Fails with
     * {@link OtherPoolException} if the node already belongs to another pool. Idempotent.
     */
    public CompletionStage<Void> form(String poolId) {
        return bootstrap.form(poolId);
    }

    private void startReplicas() {
        phase = Phase.STARTING;
        reconciliation.startAfter(reconcile() ? FOLLOW_MILLIS : RETRY_MILLIS);
    }

    /** Never completes after a failure that ends the node, so no further run begins. */
    private CompletionStage<Void> reconcileOnBlockingThread() {
        CompletableFuture<Void> run = new CompletableFuture<>();
        onBlockingThread(() -> {
            if (reconcile()) {
                run.complete(null);
            } else {
                run.completeExceptionally(
                        new OperationalException("cannot start or change a replica; see the previous error"));
            }
        });
        return run;
    }

    /** Returns whether no step has failed. */
    private boolean reconcile() {
        if (closed) {
            return true;
        }
        ReplicaReconciler.Outcome outcome;
        try {
            outcome = reconciler.reconcile(phase == Phase.MEMBER);
        } catch (RuntimeException failure) {
            if (!sources.tryHandle(failure)) {
                throw failure;
            }
            LOG.warn("cannot start a replica until its data is readable reason={}", FailureText.of(failure));
            return false;
        }
        if (phase == Phase.STARTING && outcome.complete()) {
            becomeMember();
        }
        return outcome.succeeded();
    }

    private void becomeMember() {
        phase = Phase.MEMBER;
        LOG.info(
                "all replicas are running member={} groups={}",
                record().node(),
                localGroups().size());
        if (isNewPool()) {
            campaignWherePreferred();
        }
        complete.complete(null);
    }

    /** Saves an election timeout. With several cells, the members of the others need that time for their bootstrap. */
    private void campaignWherePreferred() {
        Placement placement = parts.placement().get();
        if (placement.members().cells() == 1) {
            parts.consensus().replicas().stream()
                    .filter(replica ->
                            PreferredLeaders.of(placement, replica.group()).equals(parts.self()))
                    .forEach(replica -> replica.campaign(Replica.Creation.NEW_POOL));
        }
    }

    /** Stops polling and joining. The consensus engine stops the replicas. */
    public void close() {
        closed = true;
        reconciliation.close();
    }

    /** Registers the handler of membership requests. */
    public void registerHandlers(MessageDispatcher messages) {
        messages.register(responses::handle, MessageKind.WHO, MessageKind.REMOVE, MessageKind.ADD, MessageKind.RELEASE);
    }

    private NodeRecord record() {
        return parts.directory().node();
    }

    private void onBlockingThread(Runnable step) {
        if (closed) {
            // The thread may have been shut down.
            return;
        }
        parts.blocking().execute(() -> {
            try {
                step.run();
            } catch (RuntimeException failure) {
                if (closed) {
                    LOG.info("shutdown interrupted a membership step reason={}", FailureText.of(failure));
                    return;
                }
                LOG.error("cannot join the pool", failure);
                complete.completeExceptionally(failure);
            }
        });
    }
}
