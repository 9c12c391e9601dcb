package dev.tepui.storage.pool.provisioning;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.RestoreSource;
import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Reply.Rejected.Kind;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.pool.Fence;
import dev.tepui.storage.model.pool.PoolFeature;
import dev.tepui.storage.model.scaling.ScalableDimension;
import dev.tepui.storage.model.scaling.ScaledUnits;
import dev.tepui.storage.model.scaling.Units;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.Throughput;
import dev.tepui.storage.pool.catalogue.Tables;
import dev.tepui.storage.pool.placement.Groups;
import dev.tepui.storage.pool.provisioning.OperatorConnection.Response;
import dev.tepui.storage.task.Scheduler;
import dev.tepui.storage.wire.json.JsonText;
import dev.tepui.storage.wire.json.RestoreSourceJson;
import dev.tepui.storage.wire.json.TableChangeJson;
import dev.tepui.storage.wire.json.TableDefinitionJson;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.DecodeException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/**
 * Creates, changes and deletes tables by asking the operator to write the corresponding Kubernetes resources. The
 * operator then reconciles them into the pool like any other resource. This class waits briefly until the catalogue
 * shows the result.
 */
public final class OperatorProvisioning implements Provisioning {
    private static final String TABLES = "/tables";
    private static final long CALL_MILLIS = 5_000;
    private static final long VISIBILITY_TIMEOUT_MILLIS = 2_000;
    private static final long POLL_MILLIS = 25;

    private final OperatorConnection operator;
    private final Tables tables;
    private final Scheduler scheduler;

    public OperatorProvisioning(OperatorConnection operator, Tables tables, Scheduler scheduler) {
        this.operator = operator;
        this.tables = tables;
        this.scheduler = scheduler;
    }

    @Override
    public CompletionStage<Table> create(TableDefinition definition, byte[] createTableJson, Attempt attemptOrNull) {
        String name = definition.name();
        return tables.seenBy(attemptOrNull, name).thenCompose(present -> {
            // A table may have been retained when its resource was deleted, and a new resource would adopt it.
            if (present != null && present.status() != Table.Status.DELETING) {
                throw new RejectedException(Kind.RESOURCE_IN_USE, "Table already exists: " + name);
            }
            checkQuota(Account.of(name));
            return call(HttpMethod.POST, TABLES, Buffer.buffer(createTableJson), headers(name, null, attemptOrNull))
                    .thenCompose(response -> {
                        if (response.status() / 100 != 2) {
                            throw rejection(response, "Table already exists: " + name);
                        }
                        // The catalogue assigns the table's number and ID.
                        Table declared =
                                new Table(0, null, definition.ofExisting(), Table.Status.CREATING, null, now());
                        return awaitVisible(
                                name, now -> now != null && now.status() != Table.Status.DELETING, declared);
                    });
        });
    }

    /** The operator also counts the resources whose tables do not exist yet. The catalogue decides in the end. */
    private void checkQuota(Account account) {
        Catalogue catalogue = tables.current();
        catalogue
                .tenants()
                .find(account)
                .map(tenant ->
                        tenant.obstacleToCreation(catalogue.tablesOf(account).size()))
                .ifPresent(obstacle -> {
                    throw new RejectedException(Kind.LIMIT_EXCEEDED, obstacle);
                });
    }

    @Override
    public CompletionStage<Table> restore(TableDefinition definition, RestoreSource source, Attempt attemptOrNull) {
        JsonText request = new JsonText().beginObject();
        TableDefinitionJson.writeMembers(request, definition);
        RestoreSourceJson.write(request, source);
        return create(definition, request.endObject().toBytes(), attemptOrNull);
    }

    /**
     * Returns whether only autoscaled units change. The pool owns those; the resource only sets their initial values.
     */
    private boolean changesScaledUnitsAlone(Table table, TableChange change) {
        Catalogue catalogue = tables.current();
        TableDefinition present = table.definition();
        TableDefinition wanted = change.applyTo(present);
        return !wanted.equals(present)
                && new ScaledUnits(of -> catalogue.scaling().get(of.text()))
                        .preserveScaled(present, wanted)
                        .equals(present);
    }

    @Override
    public CompletionStage<Table> update(Table table, TableChange change, Attempt attemptOrNull) {
        if (changesScaledUnitsAlone(table, change)) {
            return new CatalogueProvisioning(tables, scheduler).update(table, change, attemptOrNull);
        }
        // Otherwise the resource would permanently specify a change that the pool rejects.
        return tables.lackOfRoom(table, change).thenCompose(rejection -> {
            if (rejection != null) {
                throw new RejectedException(rejection.kind(), rejection.message());
            }
            return requestUpdate(table, change, attemptOrNull);
        });
    }

    private CompletionStage<Table> requestUpdate(Table table, TableChange change, Attempt attemptOrNull) {
        JsonText body = new JsonText();
        TableChangeJson.write(body, change, table.definition());
        String name = table.name();
        return call(HttpMethod.PATCH, pathOf(name), Buffer.buffer(body.toBytes()), headers(name, table, attemptOrNull))
                .thenCompose(response -> {
                    if (hasNoResource(response)) {
                        return new CatalogueProvisioning(tables, scheduler).update(table, change, attemptOrNull);
                    }
                    if (response.status() / 100 != 2) {
                        throw response.status() == 404
                                ? notFound(name)
                                : rejection(response, "The table cannot be changed: " + name);
                    }
                    Table wanted = table.with(change.applyTo(table.definition()), now(), 0);
                    return awaitVisible(name, now -> now == null || isAppliedTo(now.definition(), change), wanted);
                })
                .thenApply(now -> {
                    if (now == null) {
                        throw notFound(name);
                    }
                    return now;
                });
    }

    /**
     * Writes the current units to the resource. If another field manager owns them, it wins and the conflict is
     * ignored.
     */
    @Override
    public CompletionStage<Void> keepUnits(Table table, String indexOrNull, Fence fenceOrNull) {
        long reads = ScaledUnits.provisionedUnits(
                table.definition(), new ScalableDimension(table.name(), indexOrNull, Units.READ));
        long writes = ScaledUnits.provisionedUnits(
                table.definition(), new ScalableDimension(table.name(), indexOrNull, Units.WRITE));
        return reads == 0
                ? CompletableFuture.completedFuture(null)
                : update(
                                table,
                                TableChange.ofUnits(indexOrNull, new Throughput(reads, writes)),
                                Attempt.fencedBy(fenceOrNull))
                        .handle((changed, rejection) -> null);
    }

    private long now() {
        return scheduler.machine().epochMillis();
    }

    private static boolean isAppliedTo(TableDefinition definition, TableChange change) {
        return change.applyTo(definition).equals(definition);
    }

    @Override
    public CompletionStage<Table> delete(Table table, Attempt attemptOrNull) {
        String name = table.name();
        Predicate<Table> isGoing =
                now -> now == null || !now.id().equals(table.id()) || now.status() == Table.Status.DELETING;
        return tables.latest().thenCompose(catalogue -> {
            // An earlier attempt deleted it, and the table that now has the name may be a different one.
            if (isGoing.test(catalogue.get(name))) {
                return CompletableFuture.completedFuture(table);
            }
            return call(HttpMethod.DELETE, pathOf(name), Buffer.buffer(), headers(name, table, attemptOrNull))
                    .thenCompose(response -> {
                        if (hasNoResource(response)) {
                            return new CatalogueProvisioning(tables, scheduler).delete(table, attemptOrNull);
                        }
                        if (response.status() / 100 != 2) {
                            throw response.status() == 404
                                    ? notFound(name)
                                    : rejection(response, "The table cannot be deleted: " + name);
                        }
                        return awaitVisible(name, isGoing, table).thenApply(ignored -> table);
                    });
        });
    }

    /** A retained table has no resource that could specify the change. */
    private static boolean hasNoResource(Response response) {
        return response.status() == 404 && "NoTableResource".equals(member(response.body(), "error"));
    }

    private String pathOf(String name) {
        return TABLES + "/" + URLEncoder.encode(Account.localName(name), StandardCharsets.UTF_8);
    }

    /**
     * Completes with the catalogue's table once {@code goal} holds. The operator has already recorded the desired
     * state, so the client need not wait for a slow pool: after a timeout it gets {@code wanted} and polls for the
     * status.
     */
    private CompletionStage<Table> awaitVisible(String name, Predicate<Table> goal, Table wanted) {
        CompletableFuture<Table> result = new CompletableFuture<>();
        await(name, goal, scheduler.nowMillis() + VISIBILITY_TIMEOUT_MILLIS, wanted, result);
        return result;
    }

    private void await(
            String name, Predicate<Table> goal, long deadline, Table wanted, CompletableFuture<Table> result) {
        Table table = tables.current().get(name);
        if (goal.test(table)) {
            result.complete(table);
        } else if (scheduler.nowMillis() >= deadline) {
            result.complete(wanted);
        } else {
            scheduler.schedule(() -> await(name, goal, deadline, wanted, result), POLL_MILLIS);
        }
    }

    private CompletionStage<Response> call(HttpMethod method, String path, Buffer body, MultiMap headers) {
        return operator.call(method, path, headers, body, CALL_MILLIS);
    }

    /** The operator asks the pool to check the fence and the table ID before it writes the resource. */
    private MultiMap headers(String name, Table tableOrNull, Attempt attemptOrNull) {
        MultiMap headers =
                OperatorConnection.headers(Account.of(name), tables.current().tenants());
        if (attemptOrNull != null) {
            headers.add("Tepui-Attempt", attemptOrNull.request() + "/" + attemptOrNull.number());
        }
        Fence fence = Attempt.fenceOf(attemptOrNull);
        if (fence != null) {
            headers.add("Tepui-Fence", fence.text());
        }
        if (tableOrNull != null && tables.current().supports(PoolFeature.FENCES)) {
            headers.add("Tepui-Table-Id", tableOrNull.id());
        }
        return headers;
    }

    private static RuntimeException rejection(Response response, String otherwise) {
        String message = message(response.body(), otherwise);
        return switch (response.status()) {
            case 409 ->
                new RejectedException(
                        switch (String.valueOf(member(response.body(), "error"))) {
                            case "ResourceInUse" -> Kind.RESOURCE_IN_USE;
                            case "LimitExceeded" -> Kind.LIMIT_EXCEEDED;
                            default -> Kind.VALIDATION;
                        },
                        message);
            case 412 -> new RejectedException(Kind.POLICY_NOT_FOUND, message);
            case 400, 403, 422 -> new RejectedException(Kind.VALIDATION, message);
            default ->
                new Groups.UnavailableException("the operator returned HTTP " + response.status() + ": " + message);
        };
    }

    private static RejectedException notFound(String name) {
        return new RejectedException(Kind.NOT_FOUND, "Requested resource not found: Table: " + name + " not found");
    }

    private static String message(Buffer body, String otherwise) {
        String message = member(body, "message");
        return message == null || message.isBlank() ? otherwise : message;
    }

    /** A string member of a JSON object, or null when the body is something else. */
    private static String member(Buffer body, String name) {
        try {
            return body.toJsonObject().getString(name);
        } catch (DecodeException | ClassCastException somethingElse) {
            return null;
        }
    }
}
