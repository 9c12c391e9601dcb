package dev.tepui.storage.group.statemachine.catalogue;

import dev.tepui.storage.group.statemachine.state.ApplyContext;
import dev.tepui.storage.group.statemachine.state.PointView;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Reply.Rejected.Kind;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.model.table.Generation;
import dev.tepui.storage.model.table.Table;

/**
 * Applies the catalogue commands that begin and finish a group split. The new group inherits the parent's state of
 * every table. To make that sufficient, a split is planned only while no other operation is in progress. Until the
 * split has finished, commands that report something about all groups are rejected, because they may have missed the
 * new group.
 */
public record SplitTransition(PlacementTransition placements) {
    /** {@code now} is the whole catalogue before this step. */
    public Reply begin(Command.BeginSplit begin, Catalogue now, ApplyContext step) {
        String obstacle = blockingReason(now, new Placement.PlannedSplit(begin.group(), begin.firstHash()));
        return obstacle == null
                ? placements.change(
                        begin.group(),
                        placement -> placement.splitting(begin.group(), begin.firstHash()),
                        step.before(),
                        step.writes())
                : new Reply.Rejected(Kind.RESOURCE_IN_USE, obstacle);
    }

    public Reply finish(Command.FinishSplit finish, ApplyContext step) {
        return placements.change(
                finish.split().parent(), placement -> placement.split(finish.split()), step.before(), step.writes());
    }

    /** Returns why no group can be split now, or null if one can. */
    private static String blockingReason(Catalogue now, Placement.PlannedSplit wanted) {
        for (Table table : now.allTables()) {
            if (!isQuiet(table)) {
                return "table " + table.name() + " is being changed";
            }
        }
        for (Backup backup : now.backups().values()) {
            if (backup.status() == Backup.Status.CREATING) {
                return "backup " + backup.id() + " is being created";
            }
        }
        for (Job job : now.jobs().values()) {
            if (job.status() == Job.Status.RUNNING && !job.work().writesLikeAClient()) {
                return "job " + job.id() + " is running";
            }
        }
        Placement placement = now.placement();
        if (placement != null
                && placement.planned() != null
                && !placement.planned().equals(wanted)) {
            return "group " + placement.planned().group() + " is being split";
        }
        if (placement != null && placement.change() != null) {
            return "the members are changing";
        }
        return placement == null || placement.groupsMoving().isEmpty()
                ? null
                : "groups " + placement.groupsMoving() + " are moving";
    }

    private static boolean isQuiet(Table table) {
        Generation.Phase phase = table.generation().phase();
        // These states can last for days, and no operation on all groups is in progress meanwhile.
        boolean isAtRest = table.status() == Table.Status.ACTIVE
                ? table.generation().isDeleted()
                : phase == Generation.Phase.DRAINING
                        && !table.consumers().sinks().all().isEmpty();
        if (isAtRest) {
            return table.consumers().areSettled();
        }
        return table.status() == Table.Status.ACTIVE
                && (phase == Generation.Phase.CURRENT || phase == Generation.Phase.REPLACED)
                && table.consumers().areSettled()
                && table.consumers().indexes().areActive()
                && table.timeToLive().isSettled();
    }

    /**
     * Returns the rejection of a command that reports on all groups but may have missed one, or null if the command is
     * acceptable.
     */
    public Reply rejection(Command command, PointView before) {
        int groups = command instanceof Command.OfAllGroups(var count, var reported) ? count : 0;
        boolean specifiesIt = groups > 0
                || command instanceof Command.SettleConsumers
                || command instanceof Command.SettleTimeToLive
                || command instanceof Command.LoadIndexes
                || command instanceof Command.FinishIndexLoad
                || command instanceof Command.FinishIndex
                || command instanceof Command.ForgetStreams
                || command instanceof Command.RemoveTable
                || command instanceof Command.AdvanceMigration advance
                        && advance.action().reportsOnAllGroups()
                || command instanceof Command.FinishBackup;
        Placement placement = specifiesIt ? placements.placement(before) : null;
        if (placement == null) {
            return null;
        }
        boolean areAll = groups == 0
                ? placement.layout().splits().isEmpty()
                : groups == placement.layout().count();
        return areAll && placement.planned() == null
                ? null
                : new Reply.Rejected(Kind.RESOURCE_IN_USE, "A group is being split; retry with all groups");
    }
}
