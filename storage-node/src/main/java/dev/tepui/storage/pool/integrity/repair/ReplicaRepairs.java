package dev.tepui.storage.pool.integrity.repair;

import dev.tepui.storage.group.consensus.Consensus;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.store.CopySpace;
import dev.tepui.storage.group.store.Damage;
import dev.tepui.storage.group.store.Damage.Extent;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.pool.integrity.copy.StateCopy;
import dev.tepui.storage.pool.integrity.damage.Incident;
import dev.tepui.storage.pool.integrity.damage.Incident.Stage;
import dev.tepui.storage.pool.integrity.damage.Incidents;
import dev.tepui.storage.pool.integrity.damage.Quarantine;
import dev.tepui.storage.pool.integrity.damage.RepairTransition;
import dev.tepui.storage.pool.integrity.repair.RepairPlanner.Act;
import dev.tepui.storage.pool.integrity.repair.RepairPlanner.Wait;
import dev.tepui.storage.pool.member.membership.NodeDirectory;
import dev.tepui.storage.pool.member.membership.Readiness;
import dev.tepui.storage.pool.member.membership.ReplicaStates;
import dev.tepui.storage.pool.member.membership.StateSources;
import dev.tepui.storage.pool.member.message.MessageDispatcher;
import dev.tepui.storage.pool.request.admission.BackgroundBudget;
import dev.tepui.storage.task.PeriodicTask;
import dev.tepui.storage.task.Scheduler;
import dev.tepui.storage.task.Worker;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Performs the repairs of a running member. Thread-safe and non-blocking.
 *
 * <ol>
 *   <li>{@link DamageIsolation} keeps reads and leaderships away from data that has failed a read.
 *   <li>{@link DamageRechecks} reads it again, which confirms or withdraws the {@link Incident}.
 *   <li>{@link OtherCopies} has another member read its whole replica of each affected group.
 *   <li>When {@link RepairPlanner} allows it, the data is read once more and then discarded.
 *   <li>The membership acquires the replicas that lack their state.
 * </ol>
 */
public final class ReplicaRepairs implements Worker {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaRepairs.class);
    private static final long IDLE_MILLIS = 10_000;
    private static final long BUSY_MILLIS = 300;
    private static final CompletionStage<Void> DONE = CompletableFuture.completedStage(null);

    /** @param blocking the membership's blocking thread */
    public record Parts(
            Supplier<Placement> placement,
            Member self,
            NodeDirectory directory,
            Consensus consensus,
            ReplicaStates replicas,
            Scheduler scheduler,
            Executor blocking,
            Store store,
            CopySpace space,
            RepairableGroups groups,
            StateCopy copy,
            BackgroundBudget budget) {}

    private final Parts parts;
    private final BooleanSupplier isWhole;
    private final Incidents incidents;
    private final Quarantine quarantine;
    private final OtherCopies copies;
    private final DamageIsolation isolation;
    private final DamageRechecks rechecks;
    private final Obstacles obstacles;
    private final RepairSources sources;
    private final List<PeriodicTask> tasks;
    private final CompletableFuture<String> restartRequired = new CompletableFuture<>();

    /** @param isWhole whether all replicas that belong here are voters and have caught up */
    public ReplicaRepairs(Parts parts, BooleanSupplier isWhole) {
        this.parts = parts;
        this.isWhole = isWhole;
        incidents = parts.directory().incidents();
        quarantine = new Quarantine(incidents);
        copies = new OtherCopies(
                parts.placement(),
                parts.self(),
                parts.directory(),
                parts.consensus(),
                parts.scheduler(),
                parts.blocking(),
                parts.space(),
                parts.groups(),
                parts.budget(),
                this::health);
        isolation =
                new DamageIsolation(parts.directory(), parts.placement(), parts.consensus(), parts.groups(), copies);
        rechecks = new DamageRechecks(parts.store(), parts.consensus(), incidents, parts.scheduler());
        obstacles = new Obstacles(parts.scheduler()::nowMillis);
        sources = new RepairSources(incidents, parts.copy(), parts.groups(), copies, obstacles);
        tasks = List.of(
                task("damage-isolation", isolation::run),
                task("damage-recheck", () -> actAfter(rechecks.runDue())).withLongRuns(),
                task("damage-repair", this::repair).withLongRuns());
        isolation.redirectReads();
        incidents.onChange(() -> {
            isolation.redirectReads();
            tasks.forEach(PeriodicTask::wake);
        });
    }

    private PeriodicTask task(String name, Supplier<CompletionStage<Void>> work) {
        return new PeriodicTask(name, IDLE_MILLIS, parts.scheduler(), work)
                .withDelay(
                        () -> isIdle() || !incidents.hasOtherCopies() && !hasReadErrors() ? IDLE_MILLIS : BUSY_MILLIS);
    }

    private boolean isIdle() {
        return incidents.all().stream().allMatch(incident -> incident.stage() == Stage.REPAIRED);
    }

    private boolean hasReadErrors() {
        return incidents.present().stream().anyMatch(Damage::isReadError);
    }

    public void registerHandlers(MessageDispatcher messages) {
        copies.registerHandlers(messages);
    }

    @Override
    public void start() {
        tasks.forEach(task -> task.startAfter(BUSY_MILLIS));
    }

    @Override
    public void close() {
        tasks.forEach(PeriodicTask::close);
        copies.close();
        rechecks.close();
    }

    /** Reports that this member's replica differs from the majority. It stops serving and is rebuilt. */
    public void reportDivergence(int group) {
        parts.blocking()
                .execute(() -> incidents.report(
                        DamageScope.ofDivergence(group), Replica.nameOf(group) + " differs from the majority"));
    }

    /** Completes with the reason when the repair can continue only in a new process. */
    public CompletionStage<String> restartRequired() {
        return restartRequired;
    }

    public StateSources sources() {
        return sources;
    }

    /** Whether the group's replica has suspected or confirmed damage, for which a repair discards it. */
    public boolean mayReplace(int group) {
        return isolation.groupsOf(incidents.present().stream()).contains(group);
    }

    /** Whether the repair will replace or restart the group's replica, so that its failure needs no new process. */
    public boolean handlesFailureOf(int group) {
        Stream<Damage> awaited =
                incidents.present().stream().filter(damage -> incidents.hasOtherCopies() || damage.isReadError());
        return incidents.hasSuspicions() || isolation.groupsOf(awaited).contains(group);
    }

    /** Why the incidents in a stage have been unable to proceed for a while, as a sentence. */
    public Optional<String> obstacle(Stage stage) {
        return obstacles.lasting(stage);
    }

    /** See {@link OtherCopies#verifyLast}. */
    public CompletionStage<Boolean> verifyLastCopy(int group, Member member) {
        return copies.verifyLast(group, member);
    }

    private MemberHealth health() {
        if (restartRequired.isDone()) {
            return MemberHealth.UNAVAILABLE;
        }
        Set<Integer> running = replicas().stream()
                .filter(replica -> !Readiness.isFailed(replica))
                .map(Replica.Status::group)
                .filter(parts.directory().node()::holds)
                .collect(Collectors.toSet());
        Set<Integer> intact = new HashSet<>(running);
        intact.removeAll(isolation.damagedGroups());
        // A repair that cannot begin must not keep other members waiting for their turn.
        boolean isRepairing = incidents.isRepairPending()
                ? !obstacles.preventRepair()
                : !incidents.in(Stage.REBUILDING).isEmpty();
        return new MemberHealth(running, intact, isRepairing);
    }

    private List<Replica.Status> replicas() {
        return parts.consensus().replicas().stream().map(Replica::status).toList();
    }

    /** Restarts what a read error has stopped. A suspicion would not survive a restart of the process. */
    private CompletionStage<Void> actAfter(CompletionStage<DamageRechecks.Result> recheck) {
        return recheck.thenAcceptAsync(
                result -> {
                    List<Integer> failed = replicas().stream()
                            .filter(Readiness::isFailed)
                            .map(Replica.Status::group)
                            .toList();
                    if (result.hasWithdrawn()) {
                        copies.forgetVerified();
                    }
                    describeIncidents();
                    if (parts.store().needsRestart() && !incidents.hasSuspicions()) {
                        restartRequired.complete("the store must be reopened because of a damaged or unreadable file");
                    } else if (result.hasWithdrawnLog() && !failed.isEmpty()) {
                        restartRequired.complete("the Raft log must be reopened after a read error");
                    } else if (result.hasWithdrawn()) {
                        stopReplicas(failed);
                    }
                },
                parts.blocking());
    }

    /** The membership starts them again from what the store has, as after a crash. */
    private void stopReplicas(Collection<Integer> groups) {
        groups.forEach(parts.consensus()::stop);
        groups.forEach(parts.replicas()::close);
    }

    private void describeIncidents() {
        DamageScope scope = isolation.scope();
        incidents.change(
                incident -> incident.isPresent() && incident.stage() != Stage.SUSPECTED,
                incident -> incident.affecting(
                        scope.groups(incident.damage()),
                        DamageScope.tables(incident, parts.groups().catalogue())));
    }

    private CompletionStage<Void> repair() {
        if (restartRequired.isDone()) {
            return DONE;
        }
        return makeRoomForSnapshots()
                .thenCompose(done -> repairSetAside())
                .thenCompose(done -> repairConfirmed())
                .thenCompose(done -> incidents.in(Stage.REBUILDING).isEmpty()
                        ? DONE
                        : CompletableFuture.runAsync(this::finishRebuilding, parts.blocking()));
    }

    private RepairPlanner plan(PoolHealth health) {
        return new RepairPlanner(
                parts.placement().get(),
                replicas(),
                health,
                copies.verified(health),
                parts.space().allowsReplacement());
    }

    /** Discards outdated states that leave no room for the Raft snapshots that will replace them. */
    private CompletionStage<Void> makeRoomForSnapshots() {
        List<Replica> cramped = parts.consensus().replicas().stream()
                .filter(Replica::needsSpaceOfItsState)
                .toList();
        if (cramped.isEmpty()) {
            return DONE;
        }
        return copies.verify(cramped.stream().map(Replica::group).toList())
                .thenAcceptAsync(
                        health -> {
                            tryDiscard(
                                    cramped.stream()
                                            .filter(Replica::needsSpaceOfItsState)
                                            .map(Replica::group)
                                            .filter(copies.verified(health)::contains)
                                            .collect(Collectors.toCollection(TreeSet::new)),
                                    health);
                            copies.forgetVerified();
                        },
                        parts.blocking());
    }

    /** Deletes the files that were set aside before the missing replicas arrive, which may need their space. */
    private CompletionStage<Void> repairSetAside() {
        if (incidents.in(Stage.SET_ASIDE).isEmpty()) {
            return DONE;
        }
        Placement placement = parts.placement().get();
        Set<Integer> missing = new TreeSet<>(
                placement.version() == 0 ? List.of(Replica.CATALOGUE) : placement.groupsTouching(parts.self()));
        missing.removeAll(health().running());
        return copies.verify(missing)
                .thenAcceptAsync(
                        health -> {
                            boolean mayReturn = quarantine.hasUnreadableStore()
                                    || quarantine.unreadableLog().isPresent();
                            RepairPlanner plan = plan(health);
                            // A group that rejoins would lose its state again if the files came back.
                            sources.release(mayReturn ? Set.of() : plan.verified());
                            if (placement.version() == plan.placement().version()) {
                                performForSetAside(
                                        plan.forSetAside(missing, () -> mayReturn && quarantine.isReadableAgain()),
                                        health);
                            }
                        },
                        parts.blocking());
    }

    private void performForSetAside(RepairPlanner.Step step, PoolHealth health) {
        if (recordIfWaiting(Stage.SET_ASIDE, step, health)) {
            return;
        }
        switch ((Act) step) {
            case RESTART_TO_BRING_BACK -> restartRequired.complete("the files that were set aside are readable again");
            case DELETE_SET_ASIDE -> {
                quarantine.delete();
                incidents.advance(incident -> incident.stage() == Stage.SET_ASIDE, RepairTransition.DATA_DISCARDED);
                copies.forgetVerified();
            }
            default -> throw new IllegalArgumentException(step.toString());
        }
    }

    /**
     * Damage that is reported meanwhile has neither a verified copy nor a second read, so it waits for the next run.
     */
    private CompletionStage<Void> repairConfirmed() {
        List<Incident> selected = confirmed();
        if (selected.isEmpty() || !incidents.hasOtherCopies()) {
            obstacles.clear(Stage.CONFIRMED);
            return DONE;
        }
        return copies.verify(groupsOf(selected)).thenCompose(health -> {
            if (recordIfWaiting(Stage.CONFIRMED, plan(health).forConfirmed(selected, groupsOf(selected)), health)) {
                return DONE;
            }
            return actAfter(rechecks.run(selected))
                    .thenCompose(checked -> copies.poll())
                    .thenAcceptAsync(
                            latest -> repairRechecked(
                                    confirmed().stream().filter(among(selected)).toList(), latest),
                            parts.blocking());
        });
    }

    /** Decides and acts on the same incidents and groups. */
    private void repairRechecked(List<Incident> rechecked, PoolHealth health) {
        if (rechecked.isEmpty()) {
            return;
        }
        Set<Integer> groups = groupsOf(rechecked);
        RepairPlanner.Step step = plan(health).forConfirmed(rechecked, groups);
        if (recordIfWaiting(Stage.CONFIRMED, step, health)) {
            return;
        }
        switch ((Act) step) {
            case DISCARD_REPLICAS -> {
                if (tryDiscard(groups, health)) {
                    discardFiles(rechecked);
                }
            }
            case RESTART_TO_REPLACE_STORE -> {
                incidents.advance(
                        among(rechecked).and(incident -> incident.damage().isInStore()),
                        RepairTransition.STORE_COPIES_VERIFIED);
                restartRequired.complete("the next start replaces damaged files");
            }
            case RESTART_TO_SALVAGE_LOG -> restartRequired.complete("the next start replaces damaged files");
            default -> throw new IllegalArgumentException(step.toString());
        }
    }

    private List<Incident> confirmed() {
        return RepairPlanner.nextToRepair(incidents.in(Stage.CONFIRMED));
    }

    /** Selects the current versions of incidents, if they are still confirmed. */
    private static Predicate<Incident> among(List<Incident> earlier) {
        return incident -> incident.stage() == Stage.CONFIRMED
                && earlier.stream().anyMatch(one -> one.damage().isSameAs(incident.damage()));
    }

    private Set<Integer> groupsOf(List<Incident> some) {
        return isolation.groupsOf(some.stream().map(Incident::damage));
    }

    /** Records or clears the obstacle of a stage, and returns whether the step is a wait. */
    private boolean recordIfWaiting(Stage stage, RepairPlanner.Step step, PoolHealth health) {
        if (!(step instanceof Wait wait)) {
            obstacles.clear(stage);
            return false;
        }
        obstacles.record(stage, wait);
        if (wait.isForQuorum() && health.hasRepairingNeighbour()) {
            obstacles.excuse(stage);
        }
        return true;
    }

    private void discardFiles(List<Incident> confirmed) {
        for (Incident incident : confirmed) {
            Damage damage = incident.damage();
            Predicate<Incident> same = among(List.of(incident));
            if (damage.extent() != Extent.TABLE_FILE || parts.store().tryDiscard(damage)) {
                incidents.advance(same, RepairTransition.DATA_DISCARDED);
            } else {
                incidents.change(same, stuck -> stuck.withExtent(Extent.STORE));
            }
        }
        copies.forgetVerified();
    }

    private boolean tryDiscard(Set<Integer> groups, PoolHealth health) {
        if (!copies.verified(health).containsAll(groups)) {
            throw new IllegalStateException("cannot discard the groups " + groups + " without verified copies");
        }
        stopReplicas(groups);
        if (!parts.replicas().bootstraps().isEmpty()) {
            // A split has just passed data to a group that has not been verified. The replicas start again.
            return false;
        }
        for (int group : groups) {
            LOG.warn("discarding a replica, of which another member has a verified copy group={}", group);
            parts.groups().stored(group).abandon();
        }
        return true;
    }

    private void finishRebuilding() {
        List<Incident> rebuilding = incidents.in(Stage.REBUILDING);
        if (isWhole.getAsBoolean()) {
            incidents.advance(rebuilding::contains, RepairTransition.REPLICAS_REBUILT);
            obstacles.clear(Stage.REBUILDING);
            LOG.info("repaired damaged data incidents={}", rebuilding.size());
        } else if (!parts.space().allowsReplacement()) {
            obstacles.record(Stage.REBUILDING, Wait.FOR_ROOM);
        } else {
            obstacles.clear(Stage.REBUILDING, Wait.FOR_ROOM);
        }
    }
}
