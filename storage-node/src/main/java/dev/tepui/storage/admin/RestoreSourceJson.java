package dev.tepui.storage.admin;

import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.catalogue.RemoteArchive;
import dev.tepui.storage.model.catalogue.RestoreSource;
import dev.tepui.storage.model.encoding.BackupCodec;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.pool.GroupLayout;
import io.vertx.core.json.JsonObject;
import java.util.Base64;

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
        if (source.getValue("clone") instanceof JsonObject clone) {
            return new RestoreSource(null, null, null, 0, granted(clone));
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

    /** The operator has added the endpoints and certificates. The rest comes from the source, which may be hostile. */
    private static Job.Restore granted(JsonObject clone) {
        RemoteArchive remote = new RemoteArchive(
                Account.OWNER,
                clone.getJsonArray("endpoints").stream().map(String::valueOf).toList(),
                optional(clone, "certificates"),
                AdminJson.string(clone, "token"));
        try {
            Job job = BackupCodec.getJob(
                    new BinaryReader(Base64.getDecoder().decode(AdminJson.string(clone, "restore"))));
            if (job.work() instanceof Job.Restore restore && restore.archive().groups() <= GroupLayout.GROUPS_MAX) {
                return restore.withTable(0).withRemote(remote);
            }
        } catch (EncodingException unreadable) {
            throw new IllegalArgumentException(
                    "the source of the clone needs a newer release: " + unreadable.getMessage(), unreadable);
        }
        throw new IllegalArgumentException("the source of the clone has described no restore");
    }
}
