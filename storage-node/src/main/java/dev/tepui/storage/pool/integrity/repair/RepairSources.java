package dev.tepui.storage.pool.integrity.repair;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.store.Damage;
import dev.tepui.storage.group.store.DamageException;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.integrity.copy.StateCopy;
import dev.tepui.storage.pool.integrity.damage.Incident.Stage;
import dev.tepui.storage.pool.integrity.damage.Incidents;
import dev.tepui.storage.pool.integrity.poison.CommandSummary;
import dev.tepui.storage.pool.integrity.repair.RepairPlanner.Wait;
import dev.tepui.storage.pool.member.membership.StateSources;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Gives the membership what it needs from the repair. Thread-safe. */
final class RepairSources implements StateSources {
    private final StateCopy copy;
    private final RepairableGroups groups;
    private final Incidents incidents;
    private final OtherCopies copies;
    private final Obstacles obstacles;
    private final AtomicInteger stateCopies = new AtomicInteger();
    private volatile Set<Integer> released = Set.of();

    RepairSources(
            Incidents incidents, StateCopy copy, RepairableGroups groups, OtherCopies copies, Obstacles obstacles) {
        this.incidents = incidents;
        this.copy = copy;
        this.groups = groups;
        this.copies = copies;
        this.obstacles = obstacles;
    }

    /** Sets the groups that may rejoin although files are set aside. */
    void release(Set<Integer> groups) {
        released = groups;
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
                obstacles.record(Stage.REBUILDING, Wait.forCopyOf(group));
                return CompletableFuture.completedStage(null);
            }
            obstacles.clear(Stage.REBUILDING);
            Member source = sources.get(Math.floorMod(stateCopies.getAndIncrement(), sources.size()));
            return copies.requiredIndex(group).thenCompose(index -> copy.fetch(group, index, source, importer));
        });
    }

    @Override
    public boolean tryHandle(RuntimeException failure) {
        if (failure instanceof DamageException found) {
            incidents.report(found.damage(), found.getMessage());
        }
        return failure instanceof StoreException && (incidents.isRepairPending() || incidents.hasSuspicions());
    }

    @Override
    public void reportLostWrite(Damage cause, byte[] request) {
        List<Integer> named = CommandSummary.of(request).tableNumbers();
        // The decision of a transaction names no table.
        List<Integer> tables = named.isEmpty()
                ? groups.catalogue().allTables().stream().map(Table::number).toList()
                : named;
        incidents.change(
                incident -> incident.damage().isSameAs(cause), incident -> incident.withIncompleteTables(tables));
    }
}
