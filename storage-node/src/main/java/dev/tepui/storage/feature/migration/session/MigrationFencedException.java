package dev.tepui.storage.feature.migration.session;

import dev.tepui.storage.task.OperationalException;

/**
 * A runner may not do this any more, because another runner has claimed the migration, its stage or declaration has
 * changed, or the table has been deleted. The runner stops, and claims the migration again if it is still runnable.
 */
public final class MigrationFencedException extends OperationalException {

    MigrationFencedException(String message) {
        super(message);
    }
}
