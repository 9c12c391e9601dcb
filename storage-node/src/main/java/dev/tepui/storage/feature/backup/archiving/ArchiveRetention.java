package dev.tepui.storage.feature.backup.archiving;

import dev.tepui.storage.feature.backup.file.ArchiveFile;
import dev.tepui.storage.feature.backup.file.ArchiveWriter;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.table.ContinuousBackups;
import dev.tepui.storage.model.table.Table;
import java.util.List;
import java.util.OptionalLong;

/**
 * Deletes the files in a group's part of a continuous archive that precede the table's recovery window. The newest full
 * copy before the window and everything after it are retained.
 */
final class ArchiveRetention {
    private static final long PERIOD_MILLIS = 86_400_000;

    private static final long RETRY_MILLIS = 20_000;

    /** A restore that was just requested may not be in the catalogue yet. */
    private static final long MARGIN_MILLIS = 600_000;

    private final ArchiveContext parts;
    private final ArchiveWriter writer;

    // Accessed by one round at a time.
    private ContinuousBackups settings;
    private volatile long dueMillis;

    ArchiveRetention(ArchiveContext parts, ArchiveWriter writer) {
        this.parts = parts;
        this.writer = writer;
    }

    /** Returns true once for each run that is due: daily, or when the recovery period has changed. */
    boolean tryBegin(Table table) {
        long now = parts.scheduler().nowMillis();
        if (table.continuousBackups().equals(settings) && now < dueMillis) {
            return false;
        }
        settings = table.continuousBackups();
        dueMillis = now + PERIOD_MILLIS;
        return true;
    }

    /** Deletes the expired files. Blocks. */
    void run(ArchivedTable archived) {

        OptionalLong now = parts.catalogue().poolTime().millis();
        // A reference to a recovery point can never move to an older one later.
        Catalogue catalogue = parts.latest();
        Table table = catalogue.get(archived.table().name());
        if (now.isPresent() && table != null && archived.isSameAs(continuous(table))) {
            GroupLayout layout = parts.layout(catalogue);
            long read = ArchiveReferences.earliestRecoveryPointInUse(
                    catalogue, parts.archive(table, archived.archive(), layout));
            long earliest = table.continuousBackups().earliestMillis(now.getAsLong());
            List<ArchiveFile> obsolete = writer.obsolete(layout, Math.min(read, earliest - MARGIN_MILLIS));
            writer.delete(obsolete);
            if (!obsolete.isEmpty()) {
                // The listing updates the archive's size.
                writer.files();
            }
        }
    }

    /** Makes the next run due soon, after a failure. */
    void retrySoon() {
        dueMillis = parts.scheduler().nowMillis() + RETRY_MILLIS;
    }

    private static ArchivedTable continuous(Table table) {
        return new ArchivedTable(table, String.valueOf(table.continuousBackups().archive()));
    }
}
