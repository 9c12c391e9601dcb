package dev.tepui.storage.admin;

import dev.tepui.storage.model.catalogue.RestoreSource;
import io.vertx.core.json.JsonObject;

/** Reads the source of a restore. Its time is in epoch seconds. */
final class RestoreSourceJson {
    private RestoreSourceJson() {}

    /** The member {@code restoreFrom}; null for null. Throws IllegalArgumentException with the reason. */
    static RestoreSource read(Object sourceOrNull) {
        if (sourceOrNull == null) {
            return null;
        }
        if (!(sourceOrNull instanceof JsonObject source)) {
            throw new IllegalArgumentException("restoreFrom must be an object");
        }
        if (Boolean.TRUE.equals(source.getValue("empty")) && source.size() == 1) {
            return RestoreSource.EMPTY;
        }
        String backup = optional(source, "backupArn");
        String table = optional(source, "tableName");
        String files = optional(source, "importArn");
        int sources = (backup == null ? 0 : 1) + (table == null ? 0 : 1) + (files == null ? 0 : 1);
        if (sources != 1) {
            throw new IllegalArgumentException(
                    "restoreFrom must have exactly one of backupArn, tableName and importArn");
        }
        Object time = source.getValue("time");
        if (time == null) {
            return new RestoreSource(backup, table, files, 0);
        }
        if (!(time instanceof Number seconds) || table == null || seconds.longValue() <= 0) {
            throw new IllegalArgumentException("restoreFrom.time must be in epoch seconds and requires tableName");
        }
        return new RestoreSource(null, table, null, Math.round(seconds.doubleValue() * 1_000));
    }

    private static String optional(JsonObject object, String name) {
        return object.getValue(name) == null ? null : AdminJson.string(object, name);
    }
}
