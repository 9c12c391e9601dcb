package dev.tepui.storage.group.statemachine;

import dev.tepui.storage.group.statemachine.catalogue.CatalogueRecords;
import dev.tepui.storage.group.statemachine.catalogue.CatalogueRecords.Counters;
import dev.tepui.storage.group.statemachine.catalogue.PlacementTransition;
import dev.tepui.storage.group.statemachine.state.ApplyContext;
import dev.tepui.storage.group.statemachine.state.PointView;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.model.pool.RecoveryEpoch;
import dev.tepui.storage.model.pool.RecoveryPlan;
import dev.tepui.storage.model.table.RecoveredTable;
import dev.tepui.storage.model.table.Table;

/** What a forced recovery changes in the catalogue. */
record RecoveryTransition(CatalogueRecords records) {
    /** More table numbers than the lost part of the catalogue's log can have issued. */
    private static final int SKIPPED_NUMBERS = 1 << 17;

    /** The writes with which the surviving replica of the catalogue enters a new epoch. */
    WriteBatch begin(RecoveryPlan plan, PointView before) {
        WriteBatch writes = new WriteBatch();
        Counters counters = records.counters(before);
        int nextTable = Math.addExact(counters.nextTable(), SKIPPED_NUMBERS);
        records.save(writes, new Counters(RecoveryEpoch.start(plan.epoch()), nextTable, counters.poolVersion()));
        PlacementTransition placements = new PlacementTransition(records.group());
        Placement own = placements.placement(before);
        if (plan.placement().version() > (own == null ? 0 : own.version())) {
            placements.replace(own, outdated -> plan.placement(), writes);
        }
        return writes;
    }

    /** {@code catalogue} is the whole state before the step. */
    Reply finish(Command.FinishRecovery finish, Catalogue catalogue, ApplyContext step) {
        Counters counters = records.counters(step.before());
        long repaired = RecoveryEpoch.repairedVersion(finish.epoch());
        if (counters.version() >= repaired) {
            return new Reply.Done();
        }
        int nextTable = counters.nextTable();
        for (Table table : catalogue.allTables()) {
            if (finish.droppedTables().contains(table.number())) {
                records.save(step.writes(), RecoveredTable.deleted(table));
                if (catalogue.keeps(table)) {
                    records.deleteKept(step.writes(), table.id());
                }
            } else {
                records.save(step.writes(), RecoveredTable.of(table, finish.epoch(), nextTable));
                nextTable += RecoveredTable.numbersTaken(table);
            }
        }
        records.save(step.writes(), new Counters(repaired, nextTable, counters.poolVersion()));
        return new Reply.Done();
    }
}
