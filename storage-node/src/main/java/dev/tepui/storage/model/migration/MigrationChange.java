package dev.tepui.storage.model.migration;

/**
 * What a table's declaration specifies about its migration. A declaration without one leaves the migration as it is.
 *
 * @param spec null to remove the migration
 */
public record MigrationChange(MigrationSpec spec) {

    /** Removes the migration. */
    public static final MigrationChange REMOVAL = new MigrationChange(null);
}
