package dev.tepui.storage.model.table;

import io.soabase.recordbuilder.core.RecordBuilder;

/**
 * The table settings that are single values and depend on no other setting. Definitions and changes share this record,
 * so CONTRIBUTING.md has a short path for adding one. A null value is unspecified.
 *
 * @param tableClass STANDARD or STANDARD_INFREQUENT_ACCESS
 */
@RecordBuilder
public record SimpleSettings(Boolean deletionProtection, String tableClass) implements SimpleSettingsBuilder.With {
    /** Specifies nothing. */
    public static final SimpleSettings NONE = SimpleSettingsBuilder.builder().build();

    /** The values of a table whose definition does not specify them. */
    static final SimpleSettings DEFAULTS = NONE.withDeletionProtection(false);

    /** Returns these settings, with the others' values where these are unspecified. */
    SimpleSettings or(SimpleSettings others) {
        return new SimpleSettings(
                deletionProtection == null ? others.deletionProtection : deletionProtection,
                tableClass == null ? others.tableClass : tableClass);
    }
}
