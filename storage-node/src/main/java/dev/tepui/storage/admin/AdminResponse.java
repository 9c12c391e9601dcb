package dev.tepui.storage.admin;

import dev.tepui.admin.AdminCodec;
import dev.tepui.admin.Bodies;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.identity.Account;
import java.nio.charset.StandardCharsets;

/** An HTTP response of the admin port. */
public record AdminResponse(int status, String contentType, byte[] body) {
    public static AdminResponse json(int status, Object body) {
        return new AdminResponse(status, "application/json", AdminCodec.write(body));
    }

    /** Status 200 with an empty JSON object. */
    public static AdminResponse ok() {
        return text(200, "application/json", "{}");
    }

    static AdminResponse error(int status, String error, String message) {
        return json(status, new Bodies.Failure(error, message));
    }

    /** Maps a rejection by the catalogue to an HTTP error. */
    public static AdminResponse of(Reply.Rejected rejected) {
        return switch (rejected.kind()) {
            case RESOURCE_IN_USE, TABLE_IN_USE, BACKUP_IN_USE -> error(409, "ResourceInUse", rejected.message());
            case NOT_FOUND, TABLE_NOT_FOUND, BACKUP_NOT_FOUND, POLICY_NOT_FOUND ->
                error(404, "NotFound", rejected.message());
            case BACKUPS_UNAVAILABLE -> error(503, "Unavailable", rejected.message());
            case VALIDATION, ITEM_COLLECTION_SIZE_LIMIT, LIMIT_EXCEEDED, RECOVERY_UNAVAILABLE, INVALID_RESTORE_TIME ->
                error(400, "Validation", rejected.message());
        };
    }

    /** Replaces a tenant's stored names with their local ones. */
    AdminResponse withLocalNames(Account tenant) {
        return text(status, contentType, new String(body, StandardCharsets.UTF_8).replace(tenant.qualify(""), ""));
    }

    static AdminResponse text(int status, String contentType, String body) {
        return new AdminResponse(status, contentType, body.getBytes(StandardCharsets.UTF_8));
    }
}
