package dev.tepui.storage.feature.backup;

import dev.tepui.admin.BackupState;
import dev.tepui.admin.Bodies;
import dev.tepui.storage.admin.AdminJson;
import dev.tepui.storage.admin.AdminResponse;
import dev.tepui.storage.admin.AdminRoutes;
import dev.tepui.storage.admin.FenceAdmin;
import dev.tepui.storage.admin.TableStates;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Takeover;
import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Reply.Rejected.Kind;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.identity.ResourceArns;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.control.catalogue.Backups;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Handles the backup routes of the admin API, with which the operator creates, lists and deletes backups. */
public final class BackupAdmin {
    private final Tables tables;
    private final Groups groups;
    private final Backups backups;
    private final String region;

    /** @param region the region in ARNs */
    public BackupAdmin(Tables tables, Groups groups, Backups backups, String region) {
        this.tables = tables;
        this.groups = groups;
        this.backups = backups;
        this.region = region;
    }

    /** Adds its routes. */
    public void register(AdminRoutes routes, FenceAdmin fences) {
        routes.addAccountRoute("GET /v1/backups/?", request -> list(request.account()));
        routes.addAccountRoute(
                "POST /v1/backups/?",
                request -> request.body(Bodies.BackupRequest.class)
                        .thenApply(body -> validated(body, request.account()))
                        .thenCompose(wanted ->
                                post(wanted, fences.attempt(request.headers(), "/v1/backups/" + wanted.resource()))));
        routes.addAccountRoute(
                "DELETE /v1/backups/(.+)", request -> delete(request.account(), request.pathParameter()));
        routes.rejectOtherMethods("/v1/backups(/.*)?");
    }

    CompletionStage<AdminResponse> list(Account account) {
        return tables.latest().thenCompose(catalogue -> {
            if (backups.hasObjectStore()
                    && catalogue.tables().isEmpty()
                    && !Takeover.of(catalogue).isTakenOver()) {
                // The operator would conclude that the predecessor's backups have been deleted.
                throw new Groups.UnavailableException(
                        "The pool has not taken over the backups of its predecessors yet");
            }
            return TableStates.all(
                            catalogue.backups().values().stream()
                                    .filter(backup ->
                                            account.owns(backup.table().name()))
                                    .toList(),
                            this::describe)
                    .thenApply(all -> AdminResponse.json(200, new Bodies.BackupList(all)));
        });
    }

    private static Bodies.BackupRequest validated(Bodies.BackupRequest body, Account account) {
        if (!AdminJson.required("name", body.name()).matches("[a-zA-Z0-9_.-]{3,255}")) {
            throw new IllegalArgumentException(
                    "the name of a backup must have 3 to 255 letters, digits, dots, dashes or underscores");
        }
        return new Bodies.BackupRequest(
                account.qualify(AdminJson.required("tableName", body.tableName())),
                body.name(),
                account.qualify(AdminJson.required("resource", body.resource())));
    }

    CompletionStage<AdminResponse> post(Bodies.BackupRequest wanted, Attempt attemptOrNull) {
        return tables.latest().thenCompose(catalogue -> {
            Table table = catalogue.get(wanted.tableName());
            return table == null
                    ? CompletableFuture.completedFuture(AdminResponse.of(
                            new Reply.Rejected(Kind.TABLE_NOT_FOUND, "Table not found: " + wanted.tableName())))
                    : backups.begin(tables, table, wanted.name(), wanted.resource(), attemptOrNull)
                            .thenCompose(this::respond);
        });
    }

    /** Also deletes backups that are in progress or that the pool created itself. */
    CompletionStage<AdminResponse> delete(Account account, String id) {
        return tables.latest()
                .thenApply(catalogue -> catalogue.backups().get(id))
                .thenCompose(
                        backup -> backup != null && account.owns(backup.table().name())
                                ? backups.remove(id, null)
                                : CompletableFuture.<Reply>completedFuture(
                                        new Reply.Rejected(Kind.BACKUP_NOT_FOUND, "Backup not found: " + id)))
                .thenApply(reply ->
                        reply instanceof Reply.Rejected rejected ? AdminResponse.of(rejected) : AdminResponse.ok());
    }

    private CompletionStage<AdminResponse> respond(Reply reply) {
        return switch (reply) {
            case Reply.BackupIs(Backup backup) -> describe(backup).thenApply(state -> AdminResponse.json(200, state));
            case Reply.Rejected rejected -> CompletableFuture.completedFuture(AdminResponse.of(rejected));
            default -> throw new IllegalStateException("unexpected reply from the catalogue: " + reply);
        };
    }

    private CompletionStage<BackupState> describe(Backup backup) {
        String tableArn = ResourceArns.ofTable(region, backup.table().name());
        return failure(backup)
                .thenApply(failure -> new BackupState(
                        backup.id(),
                        backup.arn(tableArn),
                        backup.name(),
                        backup.type().name(),
                        backup.status().name(),
                        backup.table().name(),
                        tableArn,
                        backup.createdAtMillis() / 1e3,
                        AdminJson.seconds(backup.atMillis()),
                        AdminJson.seconds(backup.expiresAtMillis()),
                        backup.items(),
                        backup.bytes(),
                        backup.resource(),
                        failure));
    }

    /** Returns the reason why a backup is stalled or has failed. */
    private CompletionStage<String> failure(Backup backup) {
        if (backup.status() != Backup.Status.CREATING) {
            return CompletableFuture.completedFuture(backup.failure());
        }
        String obstacle = backups.unavailableReason();
        return obstacle == null
                ? ArchiveFailure.of(
                        groups, backup.table().number(), backup.archive().name())
                : CompletableFuture.completedFuture(obstacle);
    }
}
