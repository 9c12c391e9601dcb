package dev.tepui.storage.admin;

import dev.tepui.admin.KeptState;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Kept;
import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.pool.PoolFeature;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.placement.PoolTime;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Handles the routes with which the operator deletes tables and backups undoably, and brings them back. */
public record KeptAdmin(Tables tables, Groups groups, TableStates states, PoolTime poolTime, FenceAdmin fences) {
    /** Keeps the end of a term far from an overflow. */
    private static final Duration TERM_MAX = Duration.ofDays(36_500);

    /** Adds its routes. Call it before {@link TenantAdmin}, whose patterns also match those for all accounts. */
    public void register(AdminRoutes routes) {
        routes.addAccountRoute("GET /v1/kept", request -> list(request.account()::equals));
        routes.addAccountRoute(
                "POST /v1/kept",
                request -> request.body(KeptState.Request.class).thenCompose(body -> keep(request, body)));
        routes.addAccountRoute(
                "PUT /v1/kept/(.+)",
                request -> request.body(KeptState.Undo.class)
                        .thenCompose(body -> undo(request, AdminJson.required("resource", body.resource()))));
        routes.addAccountRoute(
                "DELETE /v1/kept/(.+)", request -> purge(request.pathParameter(), request.account()::equals));
        routes.addPoolRoute("GET /v1/accounts/kept", request -> list(any -> true));
        routes.addPoolRoute("DELETE /v1/accounts/kept/(.+)", request -> purge(request.pathParameter(), any -> true));
    }

    private CompletionStage<AdminResponse> list(Predicate<Account> accounts) {
        return tables.latest().thenApply(catalogue -> {
            Map<String, Table> byId =
                    catalogue.allTables().stream().collect(Collectors.toMap(Table::id, table -> table));
            List<KeptState> all = catalogue.kept().values().stream()
                    .filter(kept -> accounts.test(kept.account()))
                    .sorted(Comparator.comparingLong(kept -> kept.term().deletedAtMillis()))
                    .map(kept -> describe(kept, kept.isEvicted() ? null : byId.get(kept.id())))
                    .toList();
            return AdminResponse.json(200, new KeptState.Listing(all));
        });
    }

    private static KeptState describe(Kept kept, Table tableOrNull) {
        String tableName = Account.localName(kept.tableName());
        return new KeptState(
                kept.backup() == null ? KeptState.Kind.TABLE : KeptState.Kind.BACKUP,
                kept.id(),
                kept.backup() == null ? tableName : kept.backup().name(),
                tableName,
                kept.account().isTenant() ? kept.account().id() : null,
                kept.term().note(),
                kept.term().deletedAtMillis() / 1e3,
                kept.term().untilMillis() / 1e3,
                AdminJson.seconds(kept.evictedAtMillis()),
                tableOrNull == null ? null : AdminJson.definition(tableOrNull));
    }

    private CompletionStage<AdminResponse> keep(AdminRequest request, KeptState.Request body) {
        String target = AdminJson.required("target", body.target());
        if (body.kind() == null || body.seconds() <= 0) {
            throw new IllegalArgumentException("kind and a positive number of seconds are required");
        }
        return tables.latest()
                .thenCompose(catalogue -> {
                    if (!catalogue.supports(PoolFeature.UNDOABLE_DELETIONS)) {
                        return rejected(
                                Reply.Rejected.Kind.RESOURCE_IN_USE,
                                "Deleted tables and backups can be kept when all members have been upgraded");
                    }
                    if (body.kind() == KeptState.Kind.TABLE) {
                        String name = request.account().qualify(target);
                        return states.deleteIfReplicated(
                                catalogue.get(name),
                                body.discardUnreplicatedWrites(),
                                () -> write(
                                        new Command.DeferTableDeletion(name, body.resource(), term(body)),
                                        ofTable(request, name)));
                    }
                    Backup backup = catalogue.backups().get(target);
                    return backup != null
                                    && request.account().owns(backup.table().name())
                            ? write(new Command.DeferBackupDeletion(target, term(body)), null)
                            : rejected(Reply.Rejected.Kind.BACKUP_NOT_FOUND, "Backup not found: " + target);
                })
                .thenApply(KeptAdmin::respond);
    }

    private Kept.Term term(KeptState.Request body) {
        long now = poolTime.agreedMillis();
        return new Kept.Term(now, now + Math.min(body.seconds(), TERM_MAX.toSeconds()) * 1_000, body.note());
    }

    private CompletionStage<AdminResponse> undo(AdminRequest request, String resource) {
        String id = request.pathParameter();
        return tables.latest()
                .thenCompose(catalogue -> {
                    Kept kept = catalogue.kept().get(id);
                    if (kept == null || !kept.account().equals(request.account())) {
                        return isBack(catalogue, id, request.account(), resource)
                                ? CompletableFuture.<Reply>completedFuture(new Reply.Done())
                                : notKept(id);
                    }
                    return write(
                            new Command.UndoDeletion(id, resource),
                            kept.backup() == null ? ofTable(request, kept.tableName()) : null);
                })
                .thenApply(KeptAdmin::respond);
    }

    /** Recognizes the retry of an undo. */
    private static boolean isBack(Catalogue catalogue, String id, Account account, String resource) {
        Backup backup = catalogue.backups().get(id);
        return backup != null
                ? account.owns(backup.table().name())
                        && account.qualify(resource).equals(backup.resource())
                : catalogue.tablesOf(account).stream()
                        .anyMatch(table -> table.id().equals(id)
                                && resource.equals(table.resource())
                                && table.status() != Table.Status.DELETING);
    }

    private CompletionStage<AdminResponse> purge(String id, Predicate<Account> accounts) {
        return tables.latest()
                .thenCompose(catalogue -> {
                    Kept kept = catalogue.kept().get(id);
                    return kept == null || !accounts.test(kept.account())
                            ? notKept(id)
                            : write(new Command.Purge(id, Command.PurgeCause.REQUESTED, poolTime.agreedMillis()), null);
                })
                .thenApply(KeptAdmin::respond);
    }

    /** Orders the request with the operator's other changes of that table. */
    private Attempt ofTable(AdminRequest request, String name) {
        return fences.attempt(request.headers(), "/v1/tables/" + name);
    }

    private CompletionStage<Reply> write(Command command, Attempt attemptOrNull) {
        return groups.write(Replica.CATALOGUE, command, attemptOrNull);
    }

    private static CompletionStage<Reply> notKept(String id) {
        return rejected(Reply.Rejected.Kind.NOT_FOUND, "The pool keeps no table or backup with the ID " + id);
    }

    private static CompletionStage<Reply> rejected(Reply.Rejected.Kind kind, String message) {
        return CompletableFuture.completedFuture(new Reply.Rejected(kind, message));
    }

    private static AdminResponse respond(Reply reply) {
        return reply instanceof Reply.Rejected rejected ? AdminResponse.of(rejected) : AdminResponse.ok();
    }
}
