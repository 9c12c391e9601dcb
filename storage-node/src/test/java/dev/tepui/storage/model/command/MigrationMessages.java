package dev.tepui.storage.model.command;

import static dev.tepui.storage.model.command.CommandCodecTest.PLAIN;
import static dev.tepui.storage.model.command.CommandCodecTest.bytes;
import static dev.tepui.storage.model.command.CommandCodecTest.request;

import dev.tepui.storage.model.migration.Migration;
import dev.tepui.storage.model.migration.MigrationChange;
import dev.tepui.storage.model.migration.MigrationCheckpoint;
import dev.tepui.storage.model.migration.MigrationGate;
import dev.tepui.storage.model.migration.MigrationProgress;
import dev.tepui.storage.model.migration.MigrationSpec;
import dev.tepui.storage.model.table.Table;
import java.util.List;
import java.util.Map;

/** The messages of live migration, one of each kind. */
final class MigrationMessages {

    private static final long MILLIS = 1_764_000_000_000L;

    private MigrationMessages() {}

    static void add(Map<String, Object> all) {
        MigrationSpec spec = new MigrationSpec(
                new MigrationSpec.Source("orders", "eu-west-1", "https://a", "https://b", "a-secret"),
                new MigrationSpec.Copy(1L << 33, 8, new MigrationSpec.Export("a-bucket", "a-key")),
                "v1",
                true,
                MigrationSpec.Primary.TARGET,
                0);
        Migration migration = new Migration(
                spec,
                Migration.Stage.ROLLING_BACK,
                1L << 40,
                9,
                2,
                new Migration.Cutover(5, MILLIS, 0),
                true,
                false,
                true);
        MigrationGate gate = new MigrationGate(MigrationGate.Writer.MIGRATION, 300, 9, 5);
        MigrationCheckpoint checkpoint = new MigrationCheckpoint(
                new MigrationProgress(
                        MigrationProgress.Phase.VERIFYING,
                        "a message",
                        new MigrationProgress.Copied(1, 2, 3, 4),
                        5,
                        MILLIS,
                        MILLIS + 1,
                        MILLIS + 2,
                        true,
                        new MigrationProgress.Verification("v1", MILLIS + 3, 6, 7, 8),
                        new MigrationProgress.Problem("Throttled", "a reason")),
                bytes(1, 2, 3));
        Command.DeclareTable declare =
                new Command.DeclareTable(PLAIN, null, "a-resource", "an-id", MILLIS, new MigrationChange(spec));
        Command.DeclareTable remove =
                new Command.DeclareTable(PLAIN, null, "a-resource", "an-id", MILLIS, MigrationChange.REMOVAL);
        List<Command.MigratedItem> items = List.of(
                new Command.MigratedItem(0xFFFF, bytes(1), bytes(9, 8), 300),
                new Command.MigratedItem(0, bytes(2), null, 0));

        all.put("request-declare-migrating-table", request(declare));
        all.put("request-remove-migration", request(new Command.DeclareScaledTable(remove, List.of())));
        all.put(
                "request-defer-migration-removal",
                request(new Command.DeclareTable(
                        PLAIN, null, "a-resource", "an-id", MILLIS, MigrationChange.DEFERRED_REMOVAL)));
        all.put(
                "request-gate-table",
                request(new Command.GateTable(new Command.CaptureTable(7, 3, List.of(), null), gate, true)));
        all.put("request-migrate-items", request(new Command.MigrateItems(7, 300, items, null)));
        all.put(
                "request-advance-migration",
                request(new Command.AdvanceMigration(7, Command.MigrationAction.CUT_OVER, 300, 4, MILLIS)));
        all.put("request-checkpoint-migration", request(new Command.CheckpointMigration(7, 300, checkpoint)));
        all.put(
                "reply-migrating-table-is",
                new Reply.TableIs(
                        new Table(7, "an-id", PLAIN, Table.Status.ACTIVE, "a-resource", MILLIS).withStored(migration)));
        MigrationSpec quiet = new MigrationSpec(spec.source(), spec.copy(), null, true, spec.primary(), 300);
        Migration marking =
                Migration.of(quiet, Migration.Stage.INBOUND, 9, 2).cutOver(new Migration.Cutover(5, MILLIS, 300));
        all.put(
                "reply-marking-table-is",
                new Reply.TableIs(
                        new Table(7, "an-id", PLAIN, Table.Status.ACTIVE, "a-resource", MILLIS).withStored(marking)));
        all.put("read-get-marked-items", new Read.GetMarkedItems(7, bytes(0, 1, 2), bytes(0, 2)));
        all.put("read-get-migration-checkpoint", new Read.GetMigrationCheckpoint(7, true));
        all.put("read-get-migration-state", new Read.GetMigrationState(7, "migration 5"));
        all.put("read-reply-migration-checkpoint-is", new ReadReply.MigrationCheckpointIs(MigrationCheckpoint.NONE));
        all.put("read-reply-migration-state-is", new ReadReply.MigrationStateIs(gate, true, false, true));
    }
}
