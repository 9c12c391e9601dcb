package dev.tepui.storage.pool.repair;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.store.Damage;
import dev.tepui.storage.group.store.Damage.Extent;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.admission.BackgroundBudget;
import dev.tepui.storage.pool.damage.Incident;
import dev.tepui.storage.pool.damage.Incident.Stage;
import dev.tepui.storage.pool.damage.Incidents;
import dev.tepui.storage.pool.damage.Quarantine;
import dev.tepui.storage.pool.membership.Membership;
import dev.tepui.storage.pool.membership.Readiness;
import dev.tepui.storage.pool.membership.StateSources;
import dev.tepui.storage.pool.message.MessageDispatcher;
import dev.tepui.storage.pool.placement.PeriodicTask;
import dev.tepui.storage.pool.poison.CommandSummary;
import dev.tepui.storage.pool.poison.StateCopy;
import dev.tepui.storage.task.Worker;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes this member's {@link Incident}s through their stages. It discards damaged data once other members have verified
 * their copies. The membership then acquires the replicas that lack their state. Thread-safe and non-blocking.
 */
public final class ReplicaRepairs implements Worker, StateSources {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaRepairs.class);
    private static final long IDLE_MILLIS = 10_000;
    private static final long BUSY_MILLIS = 300;
    private static final CompletionStage<Void> DONE = CompletableFuture.completedStage(null);
    private static final String NO_COPY = "No other member has a verified copy of %s.";

    /** @param isWhole whether all replicas that belong here are voters and have caught up */
    public record Parts(
            Membership.Parts members,
            Store store,
            RepairableGroups groups,
            StateCopy copy,
            BackgroundBudget budget,
            BooleanSupplier isWhole) {}

    private final Parts parts;
    private final Membership.Parts members;
    private final Incidents incidents;
    private final OtherCopies copies;
    private final DamageIsolation isolation;
    private final List<PeriodicTask> tasks;
    private final CompletableFuture<String> restartRequired = new CompletableFuture<>();
    private final Map<Stage, String> obstacles = new ConcurrentHashMap<>();
    private final AtomicInteger stateCopies = new AtomicInteger();

    /** The groups that may rejoin although files are set aside. */
    private volatile Set<Integer> released = Set.of();

    /** Such a repair must not keep other members waiting for their turn. */
    private volatile boolean lacksCopy;

    public ReplicaRepairs(Parts parts) {
        this.parts = parts;
        members = parts.members();
        incidents = members.directory().incidents();
        copies = new OtherCopies(parts);
        isolation = new DamageIsolation(parts, copies);
        tasks = List.of(
                task("damage-isolation", isolation::run),
                task("damage-repair", this::repair).withLongRuns());
        isolation.redirectReads();
        incidents.onChange(() -> {
            isolation.redirectReads();
            tasks.forEach(PeriodicTask::wake);
        });
    }

    private PeriodicTask task(String name, Supplier<CompletionStage<Void>> work) {
        return new PeriodicTask(name, IDLE_MILLIS, members.scheduler(), work)
                .withDelay(() -> isIdle() || !incidents.hasOtherCopies() ? IDLE_MILLIS : BUSY_MILLIS);
    }

    private boolean isIdle() {
        return incidents.all().stream().allMatch(incident -> incident.stage() == Stage.REPAIRED);
    }

    public void registerHandlers(MessageDispatcher messages) {
        copies.registerHandlers(messages, this::health);
    }

    @Override
    public void start() {
        tasks.forEach(task -> task.startAfter(BUSY_MILLIS));
    }

    @Override
    public void close() {
        tasks.forEach(PeriodicTask::close);
        copies.close();
    }

    /** Reports that this member's replica differs from the majority. It stops serving and is rebuilt. */
    public void reportDivergence(int group) {
        members.blocking()
                .execute(() -> incidents.report(
                        DamageScope.ofDivergence(group), Replica.nameOf(group) + " differs from the majority"));
    }

    /** Completes with the reason when the repair can continue only in a new process. */
    public CompletionStage<String> restartRequired() {
        return restartRequired;
    }

    /** Whether damage is present that other members can repair. */
    public boolean isPending() {
        return incidents.hasOtherCopies() && !incidents.present().isEmpty();
    }

    /** Whether a repair will replace the group's replica, so that its failure needs no restart. */
    public boolean replaces(int group) {
        return isPending() && isolation.damagedGroups().contains(group);
    }

    /** Why the incidents in a stage cannot proceed, as a sentence. */
    public Optional<String> obstacle(Stage stage) {
        return Optional.ofNullable(obstacles.get(stage));
    }

    private MemberHealth health() {
        if (restartRequired.isDone()) {
            return MemberHealth.UNAVAILABLE;
        }
        Set<Integer> running = replicas()
                .filter(replica -> !Readiness.isFailed(replica))
                .map(Replica.Status::group)
                .filter(members.directory().node()::holds)
                .collect(Collectors.toSet());
        Set<Integer> intact = new HashSet<>(running);
        intact.removeAll(isolation.damagedGroups());
        return new MemberHealth(running, intact, isPending() && !lacksCopy);
    }

    private Stream<Replica.Status> replicas() {
        return members.consensus().replicas().stream().map(Replica::status);
    }

    @Override
    public boolean mayRejoin(int group) {
        // The catalogue lists the groups to verify.
        return group == Replica.CATALOGUE
                || released.contains(group)
                || incidents.in(Stage.SET_ASIDE).isEmpty();
    }

    /** The sources take turns, because one may be too far behind. */
    @Override
    public CompletionStage<Void> copyState(int group, Consumer<Path> importer) {
        return copies.poll().thenCompose(health -> {
            List<Member> sources = health.intact(group);
            if (sources.isEmpty()) {
                obstacles.put(Stage.REBUILDING, NO_COPY.formatted(Replica.nameOf(group)));
                return DONE;
            }
            obstacles.remove(Stage.REBUILDING);
            Member source = sources.get(Math.floorMod(stateCopies.getAndIncrement(), sources.size()));
            return copies.requiredIndex(group).thenCompose(index -> parts.copy().fetch(group, index, source, importer));
        });
    }

    @Override
    public void reportLostWrite(Damage cause, byte[] request) {
        List<Integer> named = CommandSummary.of(request).tableNumbers();
        // The decision of a transaction names no table.
        List<Integer> tables = named.isEmpty()
                ? parts.groups().catalogue().allTables().stream()
                        .map(Table::number)
                        .toList()
                : named;
        incidents.change(
                incident -> incident.damage().isSameAs(cause), incident -> incident.withIncompleteTables(tables));
    }

    private CompletionStage<Void> repair() {
        if (parts.store().needsRestart()) {
            restartRequired.complete("the store must be reopened because of a damaged file");
        }
        if (isIdle() || restartRequired.isDone()) {
            return DONE;
        }
        return CompletableFuture.runAsync(this::updateIncidents, members.blocking())
                .thenCompose(updated -> releaseSetAside())
                .thenCompose(done -> discardFound());
    }

    private void updateIncidents() {
        DamageScope scope = isolation.scope();
        incidents.change(
                Incident::isPresent,
                incident -> incident.affecting(
                        scope.groups(incident.damage()),
                        DamageScope.tables(incident, parts.groups().catalogue())));
        List<Incident> rebuilding = incidents.in(Stage.REBUILDING);
        if (!rebuilding.isEmpty() && parts.isWhole().getAsBoolean()) {
            incidents.advance(rebuilding::contains, Stage.REPAIRED);
            obstacles.remove(Stage.REBUILDING);
            LOG.info("repaired damaged data incidents={}", rebuilding.size());
        }
    }

    /** Deletes the files that were set aside before the missing replicas arrive, which may need their space. */
    private CompletionStage<Void> releaseSetAside() {
        Placement placement = members.placement().get();
        if (incidents.in(Stage.SET_ASIDE).isEmpty() || placement.version() == 0) {
            return DONE;
        }
        Set<Integer> missing = new TreeSet<>(placement.groupsTouching(members.self()));
        missing.removeAll(health().running());
        return copies.verify(missing)
                .thenAcceptAsync(
                        health -> {
                            if (!recordObstacle(Stage.SET_ASIDE, unverified(missing, health))) {
                                new Quarantine(incidents).delete();
                                incidents.advance(incident -> incident.stage() == Stage.SET_ASIDE, Stage.REBUILDING);
                                copies.forgetVerified();
                            }
                            released = missing.stream()
                                    .filter(group -> copies.isVerified(group, health))
                                    .collect(Collectors.toSet());
                        },
                        members.blocking());
    }

    private CompletionStage<Void> discardFound() {
        // The log is repaired first, because it determines which entries another copy must have.
        List<Incident> all = incidents.in(Stage.FOUND);
        List<Incident> found = has(all, Extent.LOG)
                ? all.stream()
                        .filter(incident -> incident.damage().extent() == Extent.LOG)
                        .toList()
                : all;
        if (found.isEmpty() || !incidents.hasOtherCopies()) {
            return DONE;
        }
        return copies.verify(groupsOf(found))
                .thenAcceptAsync(health -> discardIfSafe(found, health), members.blocking());
    }

    private Set<Integer> groupsOf(List<Incident> found) {
        return isolation.groupsOf(found.stream().map(Incident::damage));
    }

    private void discardIfSafe(List<Incident> found, PoolHealth health) {
        Set<Integer> groups = groupsOf(found);
        boolean replacesStore = has(found, Extent.STORE);
        boolean restarts = replacesStore || has(found, Extent.LOG);
        List<Replica.Status> stopping = replicas()
                .filter(replica -> restarts || groups.contains(replica.group()))
                .toList();
        Optional<String> unverified = unverified(groups, health);
        lacksCopy = unverified.isPresent();
        if (recordObstacle(Stage.FOUND, unverified.or(() -> indispensable(stopping, health)))) {
            return;
        }
        if (replacesStore) {
            incidents.advance(
                    incident -> found.contains(incident) && incident.damage().isInStore(), Stage.REPLACEABLE);
        }
        if (restarts) {
            restartRequired.complete("the next start replaces damaged files");
        } else {
            discardReplicas(found, groups);
        }
    }

    private static boolean has(List<Incident> found, Extent extent) {
        return found.stream().anyMatch(incident -> incident.damage().extent() == extent);
    }

    private Optional<String> unverified(Set<Integer> groups, PoolHealth health) {
        return groups.stream()
                .filter(group -> !copies.isVerified(group, health))
                .findFirst()
                .map(group -> NO_COPY.formatted(Replica.nameOf(group)));
    }

    /** A member with a failed replica does not wait, because the others may be waiting for that replica. */
    private static Optional<String> indispensable(List<Replica.Status> stopping, PoolHealth health) {
        return stopping.stream().anyMatch(Readiness::isFailed)
                ? Optional.empty()
                : stopping.stream()
                        .filter(replica -> !health.canSpare(replica))
                        .findFirst()
                        .map(replica -> "The quorum of " + Replica.nameOf(replica.group())
                                + " needs this member until the others are healthy.");
    }

    /** Returns whether there is one. */
    private boolean recordObstacle(Stage stage, Optional<String> obstacle) {
        if (obstacle.isEmpty()) {
            obstacles.remove(stage);
        } else if (!obstacle.get().equals(obstacles.put(stage, obstacle.get()))) {
            LOG.warn("the repair of damaged data is waiting reason={}", obstacle.get());
        }
        return obstacle.isPresent();
    }

    private void discardReplicas(List<Incident> found, Set<Integer> groups) {
        groups.forEach(members.consensus()::stop);
        groups.forEach(members.replicas()::close);
        if (!members.replicas().bootstraps().isEmpty()) {
            // A split has just passed data to a group that has not been verified. The replicas start again.
            return;
        }
        LOG.warn("discarding damaged replicas, of which other members have verified copies groups={}", groups);
        groups.forEach(group -> parts.groups().stored(group).abandon());
        for (Incident incident : found) {
            if (incident.damage().extent() != Extent.TABLE_FILE || parts.store().tryDiscard(incident.damage())) {
                incidents.advance(incident::equals, Stage.REBUILDING);
            } else {
                incidents.change(incident::equals, stuck -> stuck.withExtent(Extent.STORE));
            }
        }
        copies.forgetVerified();
    }
}
