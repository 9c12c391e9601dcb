package dev.tepui.storage.admin;

import dev.tepui.admin.Bodies;
import dev.tepui.storage.model.catalogue.RestoreSource;
import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.scaling.Quotas;
import dev.tepui.storage.model.table.ResourcePolicies;
import dev.tepui.storage.model.table.SweepSettings;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.pool.control.catalogue.Backups;
import dev.tepui.storage.pool.control.catalogue.TableHoldGate;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.PolicyJson;
import dev.tepui.storage.wire.json.TableDefinitionJson;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Handles the table routes of the admin API, with which the operator declares, reads and deletes tables. */
public final class TableAdmin {
    private final Tables tables;
    private final Backups backups;
    private final TableStates states;
    private final TableDefinitionJson definitions;

    /** {@code states} collects what the groups report about a table. */
    public TableAdmin(Tables tables, Backups backups, TableStates states, TableDefinitionJson definitions) {
        this.tables = tables;
        this.backups = backups;
        this.states = states;
        this.definitions = definitions;
    }

    /** Adds its routes, including those for the pool-wide settings of tables. */
    public void register(AdminRoutes routes, FenceAdmin fences) {
        Function<AdminRequest, TableAdmin> forPool =
                request -> changedBy(fences.attempt(request.headers(), request.path()));
        Function<AdminRequest, TableAdmin> forTable =
                request -> changedBy(fences.attempt(request.headers(), "/v1/tables/" + request.table()));
        routes.addAccountRoute("GET /v1/tables", request -> list(request.account()));
        routes.addAccountRoute(
                "GET /v1/tables/(.*)", request -> forTable.apply(request).get(request.table()));
        routes.addAccountRoute("PUT /v1/tables/(.*)", request -> {
            TableAdmin admin = forTable.apply(request);
            return request.body().thenCompose(body -> admin.put(request.table(), AdminJson.putTable(body)));
        });
        routes.addAccountRoute(
                "DELETE /v1/tables/(.*)",
                request -> forTable.apply(request)
                        .delete(
                                request.table(),
                                request.queryParameter("resource"),
                                Boolean.parseBoolean(request.queryParameter("discardUnreplicatedWrites"))));
        routes.rejectOtherMethods("/v1/tables/.*");
        routes.addAccountRoute("PUT /v1/restores/(.*)", request -> {
            TableAdmin admin = forPool.apply(request);
            return request.body().thenCompose(body -> admin.restoreInPlace(request.table(), AdminJson.object(body)));
        });
        routes.addAccountRoute(
                "DELETE /v1/restores/(.*)", request -> forPool.apply(request).cancelRestoreInPlace(request.table()));
        routes.addPoolRoute("PUT /v1/time-to-live", request -> {
            TableAdmin admin = forPool.apply(request);
            return request.body(dev.tepui.admin.SweepSettings.class).thenCompose(admin::setSweeps);
        });
        routes.addPoolRoute("PUT /v1/quotas", request -> {
            TableAdmin admin = forPool.apply(request);
            return request.body(dev.tepui.admin.Quotas.class).thenCompose(admin::setQuotas);
        });
    }

    /** Returns a handler bound to one change attempt by the operator. */
    TableAdmin changedBy(Attempt attemptOrNull) {
        return new TableAdmin(tables.changedBy(attemptOrNull), backups, states, definitions);
    }

    CompletionStage<AdminResponse> list(Account account) {
        return tables.latest()
                .thenCompose(catalogue -> states.of(catalogue.tablesOf(account)))
                .thenApply(all -> AdminResponse.json(200, new Bodies.TableList(all)));
    }

    public CompletionStage<AdminResponse> get(String name) {
        return tables.latest().thenCompose(catalogue -> {
            Table table = catalogue.get(name);
            return table == null ? done(notFound(name)) : respond(table, null);
        });
    }

    public CompletionStage<AdminResponse> put(String name, AdminJson.PutTable given) {
        AccountDeclarations declarations = new AccountDeclarations(Account.of(name));
        AdminJson.PutTable body = declarations.qualify(given);
        TableDefinition definition;
        try {
            definition = definitions.read(body.definition());
        } catch (ApiError rejected) {
            return done(AdminResponse.error(400, "Validation", rejected.getMessage()));
        }
        if (!definition.name().equals(Account.localName(name))) {
            return done(
                    AdminResponse.error(400, "Validation", "definition.TableName does not match the name in the path"));
        }
        declarations.check(definition, body, tables.current().tenants());
        definition = definition.withName(name);
        // With invalid policies, an existing table keeps its current ones and applies the other changes.
        String rejection = PolicyJson.problem(definition.options().policies(), true);
        if (rejection != null && tables.current().get(name) == null) {
            return done(AdminResponse.error(400, "Validation", rejection));
        }
        return put(rejection == null ? definition : definition.with((ResourcePolicies) null), body, rejection);
    }

    private CompletionStage<AdminResponse> put(
            TableDefinition definition, AdminJson.PutTable body, String rejectionOrNull) {
        Tables scaled = tables.scaledAs(body.scaling()).migratedAs(body.migration());
        CompletionStage<Reply> declared = body.takes() == null
                ? declare(scaled, definition, body)
                : scaled.takeOver(definition, body.sinks(), body.resource(), body.takes());
        return declared.thenCompose(reply -> body.scaling() == null
                ? respond(reply, rejectionOrNull)
                // Scalable targets are reported from this node's catalogue, so it must catch up first.
                : tables.latest()
                        .handle((catalogue, ignored) -> reply)
                        .thenCompose(reported -> respond(reported, rejectionOrNull)));
    }

    private CompletionStage<Reply> declare(Tables scaled, TableDefinition definition, AdminJson.PutTable body) {
        String obstacle = definition.wantsContinuousBackups() ? backups.unavailableReason() : null;
        Table present = obstacle == null ? null : tables.current().get(definition.name());
        // A table that is already archived continues on a best-effort basis.
        return obstacle == null
                        || present != null && present.continuousBackups().enabled()
                ? new TableHoldGate(tables, backups.groups(), backups.hasObjectStore())
                        .admit(
                                definition,
                                body.source(),
                                source -> scaled.declare(definition, body.sinks(), body.resource(), source))
                : CompletableFuture.completedFuture(
                        new Reply.Rejected(Reply.Rejected.Kind.BACKUPS_UNAVAILABLE, obstacle));
    }

    /** {@code discardsWrites} allows the loss of writes that other regions have not received. */
    CompletionStage<AdminResponse> delete(String name, String resource, boolean discardsWrites) {
        return tables.latest()
                .thenCompose(catalogue -> states.deleteIfReplicated(
                        catalogue.get(name), discardsWrites, () -> tables.delete(name, resource)))
                .thenCompose(reply -> respond(reply, null));
    }

    /** {@code body} has the members {@code tableId} and {@code restoreFrom}. */
    CompletionStage<AdminResponse> restoreInPlace(String name, JsonObject body) {
        RestoreSource source = RestoreSourceJson.read(body.getValue("restoreFrom"));
        if (source == null) {
            throw new IllegalArgumentException("restoreFrom must be an object");
        }
        return tables.restoreInPlace(
                        name,
                        AdminJson.string(body, "tableId"),
                        new AccountDeclarations(Account.of(name)).qualify(source))
                .thenCompose(reply -> latest(name, reply));
    }

    CompletionStage<AdminResponse> cancelRestoreInPlace(String name) {
        return tables.cancelRestoreInPlace(name).thenCompose(reply -> latest(name, reply));
    }

    /** Reads the table again, because its state includes a generation that the reply does not. */
    private CompletionStage<AdminResponse> latest(String name, Reply reply) {
        return reply instanceof Reply.Rejected rejected ? done(AdminResponse.of(rejected)) : get(name);
    }

    private CompletionStage<AdminResponse> setSweeps(dev.tepui.admin.SweepSettings body) {
        return echo(body, tables.setSweeps(new SweepSettings(body.sweepRate(), body.paused())));
    }

    private CompletionStage<AdminResponse> setQuotas(dev.tepui.admin.Quotas body) {
        return echo(
                body,
                tables.setQuotas(
                        new Quotas(body.tableReads(), body.tableWrites(), body.poolReads(), body.poolWrites())));
    }

    private static CompletionStage<AdminResponse> echo(Object body, CompletionStage<Reply> change) {
        return change.thenApply(reply ->
                reply instanceof Reply.Rejected rejected ? AdminResponse.of(rejected) : AdminResponse.json(200, body));
    }

    /** {@code rejectionOrNull} is the reason why the declared policies were rejected. */
    private CompletionStage<AdminResponse> respond(Reply reply, String rejectionOrNull) {
        return switch (reply) {
            case Reply.TableIs(Table table) -> respond(table, rejectionOrNull);
            case Reply.Rejected rejected -> done(AdminResponse.of(rejected));
            default -> throw new IllegalStateException("unexpected reply from the catalogue: " + reply);
        };
    }

    private CompletionStage<AdminResponse> respond(Table table, String rejectionOrNull) {
        return states.of(table, rejectionOrNull).thenApply(state -> AdminResponse.json(200, state));
    }

    private static AdminResponse notFound(String name) {
        return AdminResponse.error(404, "NotFound", "Requested resource not found: Table: " + name + " not found");
    }

    private static CompletionStage<AdminResponse> done(AdminResponse response) {
        return CompletableFuture.completedFuture(response);
    }
}
