package dev.tepui.storage.wire.json;

import dev.tepui.storage.model.catalogue.RestoreSource;
import dev.tepui.storage.model.identity.Account;

/** Writes the member RestoreFrom, which distinguishes a restored or imported table from one that starts empty. */
public final class RestoreSourceJson {
    private RestoreSourceJson() {}

    /** Writes the member. */
    public static void write(JsonOutput out, RestoreSource source) {
        out.name("RestoreFrom")
                .beginObject()
                .member("BackupArn", source.backupArn())
                .member("TableName", source.tableName() == null ? null : Account.localName(source.tableName()))
                .member("ImportArn", source.importArn());
        if (source.atMillis() > 0) {
            out.name("Time").epochSeconds(source.atMillis());
        }
        out.endObject();
    }
}
