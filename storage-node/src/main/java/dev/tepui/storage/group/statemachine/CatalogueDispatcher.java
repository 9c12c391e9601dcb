package dev.tepui.storage.group.statemachine;

import dev.tepui.storage.group.statemachine.catalogue.AttributeListsTransition;
import dev.tepui.storage.group.statemachine.catalogue.BackupsTransition;
import dev.tepui.storage.group.statemachine.catalogue.CatalogueRecords;
import dev.tepui.storage.group.statemachine.catalogue.CatalogueTransition;
import dev.tepui.storage.group.statemachine.catalogue.DeletionTransition;
import dev.tepui.storage.group.statemachine.catalogue.JobsTransition;
import dev.tepui.storage.group.statemachine.catalogue.MigrationTransition;
import dev.tepui.storage.group.statemachine.catalogue.PlacementTransition;
import dev.tepui.storage.group.statemachine.catalogue.ReplicaJoinTransition;
import dev.tepui.storage.group.statemachine.catalogue.RestoreTransition;
import dev.tepui.storage.group.statemachine.catalogue.ScalingTransition;
import dev.tepui.storage.group.statemachine.catalogue.SplitTransition;
import dev.tepui.storage.group.statemachine.catalogue.TenantsTransition;
import dev.tepui.storage.group.statemachine.state.ApplyContext;
import dev.tepui.storage.group.statemachine.state.PointView;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.command.CatalogueCommand;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import java.util.function.Supplier;

/** Passes each command of the catalogue to the transition that applies it. Pure, like {@link Transition}. */
final class CatalogueDispatcher {
    private final CatalogueTransition catalogue;
    private final AttributeListsTransition attributeLists;
    private final ScalingTransition scaling;
    private final TenantsTransition tenants;
    private final PlacementTransition placements;
    private final BackupsTransition backups;
    private final RestoreTransition restores;
    private final DeletionTransition deletions;
    private final ReplicaJoinTransition joining;
    private final MigrationTransition migrations;
    private final SplitTransition splitting;
    private final RecoveryTransition recovery;
    private final Supplier<Catalogue> stored;

    /** {@code stored} supplies the catalogue as it is in the store. */
    CatalogueDispatcher(Supplier<Catalogue> stored) {
        this.stored = stored;
        CatalogueRecords records = new CatalogueRecords(Shard.CATALOGUE.group());
        catalogue = new CatalogueTransition(records);
        attributeLists = new AttributeListsTransition(records);
        tenants = new TenantsTransition(records);
        scaling = new ScalingTransition(records, catalogue);
        placements = new PlacementTransition(records.group());
        splitting = new SplitTransition(placements);
        recovery = new RecoveryTransition(records);
        backups = new BackupsTransition(records, new JobsTransition(records, catalogue));
        restores = new RestoreTransition(records, backups.jobs());
        deletions = new DeletionTransition(records, catalogue, backups);
        migrations = new MigrationTransition(records);
        joining = new ReplicaJoinTransition(records);
    }

    Reply apply(CatalogueCommand command, ApplyContext step) {
        Reply rejection = splitting.rejection(command, step.before());
        return rejection == null ? dispatch(command, step) : rejection;
    }

    private Reply dispatch(CatalogueCommand command, ApplyContext step) {
        PointView before = step.before();
        WriteBatch writes = step.writes();
        return switch (command) {
            case Command.IfTableIs pinned -> {
                Reply mismatch = catalogue.mismatch(pinned, before);
                yield mismatch == null ? apply(pinned.command(), step) : mismatch;
            }
            case Command.OfAllGroups report -> dispatch(report.command(), step);
            case Command.DeclareTable declare -> catalogue.declare(declare, before, writes);
            case Command.ChangeTable change -> catalogue.change(change, before, writes);
            case Command.SettleConsumers settle -> catalogue.settleConsumers(settle, before, writes);
            case Command.LoadIndexes load -> catalogue.loadIndexes(load, before, writes);
            case Command.FinishIndexLoad finish -> catalogue.finishIndexLoad(finish, before, writes);
            case Command.FinishIndex finish -> catalogue.finishIndex(finish, before, writes);
            case Command.ForgetStreams forget -> catalogue.forgetStreams(forget, before, writes);
            case Command.SettleTimeToLive settle -> catalogue.settleTimeToLive(settle, before, writes);
            case Command.BeginDeleteTable begin -> catalogue.beginDelete(begin, before, writes);
            case Command.DescribeTable poll -> catalogue.inspect(poll, before);
            case Command.RemoveTable remove -> catalogue.remove(remove, before, writes);
            case Command.SetSweeps set -> catalogue.setSweeps(set, before, writes);
            case Command.SetQuotas set -> catalogue.setQuotas(set, before, writes);
            case Command.ReplaceTakeover replace -> catalogue.replaceTakeover(replace, before, writes);
            case Command.PutTenant put -> tenants.put(put, step);
            case Command.KeepTenants keep -> tenants.keep(keep, step);
            case Command.RemoveTenant remove -> tenants.remove(remove, step);
            case Command.RaiseVersion raise -> catalogue.raiseVersion(raise, before, writes);
            case Command.KeepAttributeList keep -> attributeLists.keep(keep, step);
            case Command.ReplaceTarget replace -> scaling.apply(replace, step);
            case Command.DeclareScaledTable declare -> scaling.declare(declare, step);
            case Command.PlacePool place -> placements.place(place, before, writes);
            case Command.MoveGroup move -> placements.move(move, before, writes);
            case Command.NoteArrival arrival -> placements.noteArrival(arrival, before, writes);
            case Command.ChangeMembers change -> placements.changeMembers(change, before, writes);
            case Command.NoteNewMembers note -> placements.noteNewMembers(note, before, writes);
            case Command.BeginSplit begin -> splitting.begin(begin, stored.get(), step);
            case Command.FinishSplit finish -> splitting.finish(finish, step);
            case Command.FinishRecovery finish -> recovery.finish(finish, stored.get(), step);
            case Command.OfBackups ofBackups -> backups.apply(ofBackups, stored, step);
            case Command.StageRestore stage -> restores.stage(stage, step);
            case Command.AdvanceRestore advance -> restores.advance(advance, step);
            case Command.SetReplacedSinks set -> restores.setSinks(set, step);
            case Command.IfConsumersAre guarded -> {
                Reply mismatch = deletions.mismatch(guarded, before);
                yield mismatch == null ? apply(guarded.command(), step) : mismatch;
            }
            case Command.DeferTableDeletion defer -> deletions.defer(defer, step);
            case Command.DeferBackupDeletion defer -> deletions.defer(defer, step);
            case Command.UndoDeletion undo -> deletions.undo(undo, step);
            case Command.Purge purge -> deletions.purge(purge, step);
            case Command.AdvanceDeletion advance -> deletions.advance(advance, step);
            case Command.OfJoining ofJoining -> joining.apply(ofJoining, step);
            case Command.OfMigrationState ofState -> migrations.apply(ofState, step);
        };
    }
}
