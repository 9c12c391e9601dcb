package dev.tepui.storage.feature.backup.archiving;

import dev.tepui.storage.feature.backup.file.PoolFiles;
import dev.tepui.storage.feature.backup.file.PoolState;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.pool.RecoveryEpoch;
import dev.tepui.storage.model.table.Generation;
import dev.tepui.storage.model.table.Table;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Backups that a forced recovery has removed from the catalogue. Their files would be deleted as unused. */
final class ForgottenBackups {
    private static final Logger LOG = LoggerFactory.getLogger(ForgottenBackups.class);

    private ForgottenBackups() {}

    /**
     * Adds the described backups and the recovery windows of forgotten tables to the catalogue, unless the store has a
     * pool state of the current recovery epoch. Call it before deleting a description and before writing a state.
     * Blocks.
     */
    static void adopt(ArchiveContext parts) {
        long epoch = RecoveryEpoch.of(parts.catalogue().current().get().version());
        PoolFiles files = parts.location().files();
        if (epoch == 0 || RecoveryEpoch.of(files.version()) >= epoch) {
            return;
        }
        Set<String> known = parts.latest().allBackups().map(Backup::id).collect(Collectors.toSet());
        for (String id : files.backupIds()) {
            Backup backup = known.contains(id) ? null : PoolFiles.unlessDamaged(() -> files.backup(id), null);
            if (backup != null) {
                keep(parts, backup);
            }
        }
        // A table has one SYSTEM backup, and a described one is at least as recent as the state.
        PoolState state = files.intactState();
        if (state != null) {
            Catalogue catalogue = parts.latest();
            long nowMillis = parts.catalogue().poolTime().millis().orElse(state.writtenAtMillis());
            state.tables().stream()
                    .filter(archived -> isForgotten(archived.table(), catalogue))
                    .forEach(archived -> keep(parts, archived.toBackup(files.store(), nowMillis)));
        }
    }

    /** The repair discards a generation that the catalogue has only as staged, even if it has served requests. */
    private static boolean isForgotten(Table archived, Catalogue catalogue) {
        Table known = catalogue.withId(archived.id());
        return !isStaged(archived)
                && (known == null || isStaged(known))
                && catalogue.systemBackupOf(archived.id()) == null;
    }

    private static boolean isStaged(Table table) {
        return table.generation().phase() == Generation.Phase.STAGED;
    }

    private static void keep(ArchiveContext parts, Backup backup) {
        Command keep = new Command.KeepBackups(List.of(backup));
        Reply reply = parts.threads().await(parts.groups().write(Replica.CATALOGUE, keep));
        LOG.warn("adopting a backup that was lost in a forced recovery backup={} reply={}", backup.id(), reply);
    }
}
