package dev.tepui.storage.wire.json;

import dev.tepui.storage.model.table.SimpleSettings;
import dev.tepui.storage.wire.shape.Structure;
import java.util.List;

/** Reads and writes {@link SimpleSettings} as members of CreateTable, UpdateTable and a table's description. */
public final class SimpleSettingsJson {
    private static final String DELETION_PROTECTION = "DeletionProtectionEnabled";
    private static final String TABLE_CLASS = "TableClass";

    static final List<String> MEMBERS = List.of(TABLE_CLASS, DELETION_PROTECTION);

    private SimpleSettingsJson() {}

    static SimpleSettings read(Structure request) {
        return new SimpleSettings((Boolean) request.get(DELETION_PROTECTION), request.string(TABLE_CLASS));
    }

    static void write(JsonOutput out, SimpleSettings settings) {
        if (settings.deletionProtection() != null) {
            out.member(DELETION_PROTECTION, settings.deletionProtection());
        }
        out.member(TABLE_CLASS, settings.tableClass());
    }

    /** Writes the members of a description. */
    public static void describe(JsonOutput out, SimpleSettings settings) {
        if (settings.tableClass() != null) {
            out.name("TableClassSummary")
                    .beginObject()
                    .member(TABLE_CLASS, settings.tableClass())
                    .endObject();
        }
        write(out, settings.withTableClass(null));
    }
}
