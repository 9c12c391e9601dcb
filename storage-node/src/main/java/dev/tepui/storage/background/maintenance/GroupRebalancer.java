package dev.tepui.storage.background.maintenance;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.pool.GroupLoads;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.model.pool.RebalancePlanner;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.task.PeriodicWorker;
import dev.tepui.storage.task.Scheduler;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/**
 * Chooses the next group to move, on the catalogue's leader, until the cells in use hold equally many groups and none
 * is much busier than the others ({@link RebalancePlanner}). In a new catalogue, it first records the initial
 * placement.
 */
public final class GroupRebalancer extends PeriodicWorker {
    private static final long PERIOD_MILLIS = 500;

    /** A move copies a group in every zone; this limit keeps the impact on clients low. */
    private static final int MOVES_AT_ONCE = 2;

    private final Groups groups;
    private final Supplier<Placement> placement;
    private final Supplier<GroupLoads> loads;
    private final IntPredicate leads;

    /**
     * @param placement this node's view of the placement; the configured one until a placement has been recorded
     * @param loads the groups' load
     * @param leads whether this node leads a group
     */
    public GroupRebalancer(
            Groups groups,
            Supplier<Placement> placement,
            Supplier<GroupLoads> loads,
            IntPredicate leads,
            Scheduler scheduler) {
        super("group-balancing", PERIOD_MILLIS, scheduler);
        this.groups = groups;
        this.placement = placement;
        this.loads = loads;
        this.leads = leads;
    }

    @Override
    protected CompletionStage<Void> round() {
        if (!leads.test(Replica.CATALOGUE)) {
            return CompletableFuture.completedFuture(null);
        }
        Placement placement = this.placement.get();
        if (placement.version() == 0) {
            return report(new Command.PlacePool(
                    placement.members(), placement.cells(), placement.places().size()));
        }
        return RebalancePlanner.next(placement, loads.get(), MOVES_AT_ONCE)
                .map(next -> report(new Command.MoveGroup(next.group(), next.to())))
                .orElseGet(() -> CompletableFuture.completedFuture(null));
    }

    private CompletionStage<Void> report(Command command) {
        return groups.write(Replica.CATALOGUE, command).thenApply(reply -> null);
    }
}
