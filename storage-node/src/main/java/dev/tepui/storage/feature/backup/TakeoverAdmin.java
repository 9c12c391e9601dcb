package dev.tepui.storage.feature.backup;

import dev.tepui.admin.Bodies;
import dev.tepui.admin.RecoveryState;
import dev.tepui.admin.RecoveryState.HeldTable;
import dev.tepui.storage.admin.AdminJson;
import dev.tepui.storage.admin.AdminRequest;
import dev.tepui.storage.admin.AdminResponse;
import dev.tepui.storage.admin.AdminRoutes;
import dev.tepui.storage.admin.FenceAdmin;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.TableLineage;
import dev.tepui.storage.model.catalogue.Takeover;
import dev.tepui.storage.model.catalogue.Takeover.LostTable;
import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.identity.ResourceArns;
import dev.tepui.storage.pool.control.catalogue.PlaceholderRemoval;
import dev.tepui.storage.pool.control.catalogue.TableHoldGate;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * The admin routes for disaster recovery. They report the tables that the pool holds back and accept the
 * administrator's decisions about them.
 */
public record TakeoverAdmin(TableHoldGate gate, String region) {
    /** Shorter than the time after which the operator asks the next member. */
    private static final long SEARCH_MILLIS = 1_000;

    private static final int NAMES_IN_STATUS = 5;

    /** Adds the routes. */
    public void register(AdminRoutes routes, FenceAdmin fences) {
        PlaceholderRemoval placeholders = new PlaceholderRemoval(gate.tables(), gate.groups());
        Function<AdminRequest, Attempt> attempt =
                request -> fences.attempt(request.headers(), "/v1/tables/" + request.table());
        routes.addAccountRoute(
                "DELETE /v1/placeholders/(.*)",
                request -> respond(placeholders.remove(request.table(), attempt.apply(request))));
        routes.addAccountRoute(
                "PUT /v1/placeholders/(.*)",
                request -> respond(placeholders.reopen(request.table(), attempt.apply(request))));
        routes.addAccountRoute(
                "GET /v1/takeover",
                request -> get(request.account(), request.account().qualify(request.queryParameter("table"))));
        routes.addAccountRoute(
                "PUT /v1/takeover",
                request ->
                        request.body(Bodies.RecoveryDecision.class).thenCompose(body -> put(request.account(), body)));
    }

    private static CompletionStage<AdminResponse> respond(CompletionStage<Reply> change) {
        return change.thenApply(
                reply -> reply instanceof Reply.Rejected rejected ? AdminResponse.of(rejected) : AdminResponse.ok());
    }

    /** The state with an account's held tables, or only with the named one. */
    private CompletionStage<AdminResponse> get(Account account, String tableOrNull) {
        return gate.afterSearch(SEARCH_MILLIS, Objects.requireNonNullElse(tableOrNull, ""))
                .thenApply(catalogue -> {
                    Takeover all = state(catalogue, gate.hasObjectStore());
                    Takeover takeover = all.skipping(all.tables().keySet().stream()
                            .filter(name -> !account.owns(name))
                            .toList());
                    List<HeldTable> tables = takeover.held().stream()
                            .filter(table -> tableOrNull == null
                                    || tableOrNull.equals(table.lineage().name()))
                            .map(table -> describe(table, catalogue))
                            .toList();
                    return AdminResponse.json(200, describe(takeover, tables));
                });
    }

    /**
     * Declares exactly {@code lostPools} lost, which only the owner can, and skips the recovery of the tables in
     * {@code skip}.
     */
    private CompletionStage<AdminResponse> put(Account account, Bodies.RecoveryDecision body) {
        return gate.updater()
                .update(takeover -> (account.isTenant() ? takeover : takeover.declaringLost(body.lostPools()))
                        .skipping(body.skip().stream().map(account::qualify).toList()))
                .thenCompose(done -> get(account, null));
    }

    /** The state for the node's status; null if there is nothing to recover. */
    static RecoveryState summary(Catalogue catalogue) {
        Takeover takeover = state(catalogue, true);
        return takeover.isTakenOver() && takeover.held().isEmpty() ? null : describe(takeover, null);
    }

    private static Takeover state(Catalogue catalogue, boolean hasObjectStore) {
        return hasObjectStore ? Takeover.of(catalogue).following(catalogue) : Takeover.NONE.found(List.of(), List.of());
    }

    private static RecoveryState describe(Takeover takeover, List<HeldTable> tablesOrNull) {
        List<LostTable> held = takeover.held();
        return new RecoveryState(
                takeover.isSearched(),
                takeover.problem(),
                held.size(),
                held.stream()
                        .limit(NAMES_IN_STATUS)
                        .map(table -> table.lineage().name())
                        .toList(),
                takeover.predecessors(),
                takeover.declaredLost(),
                tablesOrNull);
    }

    private HeldTable describe(LostTable table, Catalogue catalogue) {
        TableLineage lineage = table.lineage();
        return lineage.recoveryPoint(catalogue)
                .map(backup -> new HeldTable(
                        lineage.name(),
                        lineage.regions(),
                        table.peer(),
                        backup.arn(ResourceArns.ofTable(region, backup.table().name())),
                        backup.atMillis() / 1e3,
                        AdminJson.definition(backup.table())))
                .orElseGet(() -> new HeldTable(lineage.name(), lineage.regions(), table.peer(), null, null, null));
    }
}
