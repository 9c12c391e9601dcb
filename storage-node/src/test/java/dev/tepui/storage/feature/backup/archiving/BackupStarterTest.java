package dev.tepui.storage.feature.backup.archiving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.changelog.Images;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableArchive;
import dev.tepui.storage.objectstore.memory.MemoryObjectStore;
import dev.tepui.storage.simulation.VirtualTime;
import org.junit.jupiter.api.Test;

/** Tests backups whose requesting member has stopped right after it has written the request to the catalogue. */
class BackupStarterTest {
    private static final String ID = "1" + TableArchive.UNDO_SUFFIX;

    private final ArchiveTaskFixture world = new ArchiveTaskFixture("pool", new VirtualTime(), new MemoryObjectStore());
    private final Table table = world.declare("orders", false);
    private final ArchiveContext parts = world.parts();

    @Test
    void shouldFixARecoveryPointAfterTheTimeOfEveryGroup() {
        long ahead = world.time.nowMillis() + 60_000;
        world.calm.write(1, new Command.MarkTime(ahead));
        world.beginBackup(table, ID);

        new BackupStarter(parts).run();

        assertThat(backup().atMillis()).isEqualTo(ahead + 1);
        for (int group = 0; group < ArchiveTaskFixture.GROUPS; group++) {
            assertThat(((ReadReply.TimeIs) world.groups.group(group).respond(new Read.GetTime(0))).millis())
                    .isEqualTo(ahead + 1);
            assertThat(new GroupReader(parts.groups(), parts.threads(), group)
                            .capture(table.number(), backup().archive().name())
                            .images())
                    .isEqualTo(new Images(true, true));
        }
    }

    @Test
    void shouldNeverMoveARecoveryPoint() {
        world.beginBackup(table, ID);
        new BackupStarter(parts).run();
        Backup fixed = backup();

        world.apply(new Command.FixBackupTime(ID, fixed.atMillis() + 60_000, fixed.atMillis() + 60_000));

        assertThat(backup()).isEqualTo(fixed);
    }

    @Test
    void shouldFailABackupInsteadOfStartingItLate() {
        world.beginBackup(table, ID);
        world.time.pass(Backup.START_MAX_MILLIS + 1);

        new BackupStarter(parts).run();

        assertThat(backup().status()).isEqualTo(Backup.Status.FAILED);
        assertThat(backup().failure()).contains("within 30 seconds of the request");
        assertThat(ArchivedTable.of(world.catalogue())).isEmpty();
    }

    private Backup backup() {
        return world.catalogue().backups().get(ID);
    }
}
