package dev.tepui.storage.group.statemachine.catalogue;

import dev.tepui.storage.group.statemachine.catalogue.CatalogueRecords.Counters;
import dev.tepui.storage.group.statemachine.state.ApplyContext;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Reply.Rejected.Kind;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.table.Generation;
import dev.tepui.storage.model.table.Generation.Phase;
import dev.tepui.storage.model.table.Generations;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;

/** Applies the catalogue's commands for a restore in place. */
public record RestoreTransition(CatalogueRecords records, JobsTransition jobs) {

    public Reply stage(Command.StageRestore stage, ApplyContext step) {
        Table current = records.table(step.before(), stage.table());
        if (current == null || !canBeReplaced(current)) {
            return new Reply.Rejected(Kind.RESOURCE_IN_USE, "The table is being created, deleted or replaced");
        }
        if (current.migration() != null) {
            return new Reply.Rejected(
                    Kind.VALIDATION,
                    "A table cannot be restored in place during a live migration. Remove spec.migration after the"
                            + " cutover, or restore to another table: " + current.name());
        }
        if (records.note(step.before(), StoreLayout.Entries.STAGED, current.id()) != null) {
            return new Reply.Rejected(
                    Kind.RESOURCE_IN_USE, "Another restore of the table is in progress: " + current.name());
        }
        Counters counters = records.counters(step.before());
        Table staged = Generations.stage(current, stage.restore(), counters.nextTable(), stage.id(), stage.nowMillis());
        Reply rejection = stage.job() == null ? null : jobs.tryFill(stage.job(), staged, step);
        if (rejection != null) {
            return rejection;
        }
        records.save(
                step.writes(),
                stage.job() == null ? staged.activatedIfReady() : stage.job().loading(staged));
        records.note(step.writes(), StoreLayout.Entries.STAGED, current.id(), staged.id());
        int numbers = Table.numbersTaken(staged.definition())
                + staged.definition().placedIndexes().size();
        records.save(step.writes(), counters.next(counters.nextTable() + numbers));
        return new Reply.TableIs(current);
    }

    /** A new replica can be replaced while it is still being filled. */
    private static boolean canBeReplaced(Table table) {
        return table.generation().phase() == Phase.CURRENT
                && (table.status() == Table.Status.ACTIVE || table.status() == Table.Status.CREATING);
    }

    public Reply advance(Command.AdvanceRestore advance, ApplyContext step) {
        Table table = records.table(step.before(), advance.table());
        if (table == null || table.status() == Table.Status.DELETING) {
            return notNow(advance.table());
        }
        Phase phase = table.generation().phase();
        long now = advance.nowMillis();
        return switch (advance.action()) {
            case ALIGN -> phase == Phase.STAGED ? align(table, now, step) : notNow(table.number());
            case SWITCH -> phase == Phase.STAGED ? switchTo(table, now, step) : notNow(table.number());
            case OPEN -> phase == Phase.SEALING ? open(table, now, step) : notNow(table.number());
            case END_ARCHIVE ->
                phase == Phase.REPLACED ? save(Generations.endArchive(table, now), step) : notNow(table.number());
            case DISCARD ->
                phase == Phase.STAGED || phase == Phase.REPLACED
                        ? save(table.withStatus(Table.Status.DELETING), step)
                        : notNow(table.number());
        };
    }

    public Reply setSinks(Command.SetReplacedSinks set, ApplyContext step) {
        Table table = records.table(step.before(), set.table());
        return table != null
                        && (table.generation().phase() == Phase.REPLACED || table.status() == Table.Status.DELETING)
                ? save(table.withSinks(set.sinks()), step)
                : notNow(set.table());
    }

    /** The generation that a staged one is to replace; null if that has been deleted. */
    private Table predecessor(Table staged, ApplyContext step) {
        Table current = records.table(step.before(), staged.name());
        return current != null && current.id().equals(staged.generation().replaces()) && canBeReplaced(current)
                ? current
                : null;
    }

    private Reply align(Table staged, long nowMillis, ApplyContext step) {
        Table current = predecessor(staged, step);
        if (current == null || staged.status() == Table.Status.LOADING) {
            return notNow(staged.number());
        }
        TableDefinition wanted = Generations.alignedDefinition(staged, current);
        if (CatalogueTransition.problem(staged.definition(), wanted) != null) {
            // An index has been recreated under its name with another key. The restore begins again.
            return save(staged.withStatus(Table.Status.DELETING), step);
        }
        if (staged.mustWaitFor(wanted)) {
            return notNow(staged.number());
        }
        Counters counters = records.counters(step.before());
        records.save(
                step.writes(),
                staged.with(wanted, nowMillis, counters.nextTable())
                        .withSinks(Generations.alignedSinks(staged, current)));
        records.save(step.writes(), counters.next(counters.nextTable() + staged.numbersTakenBy(wanted)));
        return new Reply.Done();
    }

    private Reply switchTo(Table staged, long nowMillis, ApplyContext step) {
        Table current = predecessor(staged, step);
        if (current == null || !Generations.isReady(staged, current)) {
            return notNow(staged.number());
        }
        records.delete(step.writes(), staged);
        records.delete(step.writes(), current);
        records.add(
                step.writes(), current.withStatus(Table.Status.ACTIVE).withGeneration(Generation.of(Phase.SEALING)));
        records.add(step.writes(), Generations.promote(staged, current, nowMillis));
        return count(step);
    }

    private Reply open(Table replaced, long nowMillis, ApplyContext step) {
        Table successor = records.table(step.before(), replaced.name());
        if (successor != null && replaced.id().equals(successor.generation().replaces())) {
            records.save(
                    step.writes(),
                    successor.withGeneration(successor.generation().in(Phase.CURRENT)));
        }
        return save(Generations.retire(replaced, nowMillis), step);
    }

    private Reply save(Table table, ApplyContext step) {
        records.save(step.writes(), table);
        return count(step);
    }

    private Reply count(ApplyContext step) {
        records.save(step.writes(), records.counters(step.before()).next());
        return new Reply.Done();
    }

    private static Reply notNow(int table) {
        return new Reply.Rejected(Kind.RESOURCE_IN_USE, "The restore is at another step: table number " + table);
    }
}
