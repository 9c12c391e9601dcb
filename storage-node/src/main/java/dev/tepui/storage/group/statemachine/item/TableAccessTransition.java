package dev.tepui.storage.group.statemachine.item;

import dev.tepui.storage.group.statemachine.state.ApplyContext;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.statemachine.state.TableStatistics;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.encoding.StoreLayout;
import java.util.List;

/** Applies the commands that seal and drop a whole table in one group. */
public record TableAccessTransition(Shard shard, ChangeTransition changes, ExpiryTransition expiries) {
    public Reply seal(Command.SealTable seal, ApplyContext step) {
        return close(seal.table(), seal.numbers(), TableStatistics.Access.SEALED, step);
    }

    private Reply close(int table, int numbers, TableStatistics.Access access, ApplyContext step) {
        for (int number = table; number < table + numbers; number++) {
            TableStatistics statistics = TableStatistics.of(step.before(), shard.group(), number);
            if (statistics.isOpen()) {
                save(number, statistics.with(access), step);
            }
        }
        return new Reply.Done();
    }

    public Reply set(Command.SetTableAccess set, ApplyContext step) {
        if (changes.captures(step.before(), set.table()).version() > set.version()) {
            return new Reply.Done();
        }
        return set.isOpen()
                ? changes.reopen(new Command.ReopenTable(set.table(), set.numbers(), List.of()), step)
                : close(set.table(), set.numbers(), TableStatistics.Access.SUSPENDED, step);
    }

    public Reply drop(Command.DropTable drop, ApplyContext step) {
        if (!TableStatistics.of(step.before(), shard.group(), drop.table()).dropped()) {
            dropItems(drop.table(), drop.numbers(), TableStatistics.DROPPED, step);
            changes.drop(step, drop.table());
        }
        return new Reply.Done();
    }

    public Reply drop(Command.DropItems drop, ApplyContext step) {
        if (!TableStatistics.of(step.before(), shard.group(), drop.table()).lacksItems()) {
            dropItems(drop.table(), drop.numbers(), TableStatistics.EMPTIED, step);
        }
        return new Reply.Done();
    }

    private void dropItems(int table, int numbers, TableStatistics remaining, ApplyContext step) {
        for (int number = table; number < table + numbers; number++) {
            step.writes()
                    .deleteRange(
                            Family.ITEMS,
                            StoreLayout.itemsFrom(number, shard.firstHash()),
                            StoreLayout.itemsFrom(number, shard.lastHash() + 1));
            save(number, remaining, step);
            LoadTransition.drop(shard.group(), number, step);
        }
        // A range tombstone slows down every later read, so skip it if there are no item collections.
        if (numbers > 1) {
            step.writes()
                    .deleteRange(
                            Family.STATISTICS,
                            StoreLayout.itemCollectionsFrom(shard.group(), table, 0),
                            StoreLayout.statistics(shard.group(), table + 1));
        }
        WrittenRecords.drop(shard.group(), table, step);
        new UndoTransition(shard.group()).drop(table, step);
        expiries.drop(step, table);
    }

    private void save(int number, TableStatistics statistics, ApplyContext step) {
        step.writes().put(Family.STATISTICS, StoreLayout.statistics(shard.group(), number), statistics.encode());
    }
}
