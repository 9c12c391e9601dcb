package dev.tepui.storage.model.migration;

/**
 * What a table's declaration specifies about its migration. A declaration without one leaves the migration as it is.
 *
 * @param spec null to remove the migration
 * @param isDeferred whether it is a removal that waits for late changes
 */
public record MigrationChange(MigrationSpec spec, boolean isDeferred) {

    /** Removes the migration. After a cutover, the changes that the source has not delivered yet are lost. */
    public static final MigrationChange REMOVAL = new MigrationChange(null);

    /** Like {@link #REMOVAL}, but after a cutover the runner decides when the migration ends. From pool version 14. */
    public static final MigrationChange DEFERRED_REMOVAL = new MigrationChange(null, true);

    /** Creates a change that takes effect at once. */
    public MigrationChange(MigrationSpec spec) {
        this(spec, false);
    }
}
