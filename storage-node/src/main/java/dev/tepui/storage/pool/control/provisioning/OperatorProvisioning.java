package dev.tepui.storage.pool.control.provisioning;

import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.RestoreSource;
import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Reply.Rejected.Kind;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.pool.Fence;
import dev.tepui.storage.model.scaling.ScaledUnits;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.Throughput;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.pool.control.provisioning.OperatorConnection.Response;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.task.Stages;
import dev.tepui.storage.task.Timing;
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
import java.util.function.Supplier;

/**
 * Creates, changes and deletes tables by asking the operator to write the corresponding Kubernetes resources. The
 * operator then reconciles them into the pool like any other resource. A request succeeds only when the catalogue shows
 * its result, and fails with {@link NotAppliedException} if that takes too long.
 */
public final class OperatorProvisioning implements Provisioning {
    private static final String TABLES = "/tables";
    private static final long CALL_MILLIS = 5_000;

    /** The whole request stays below the 20 seconds for which another region waits, and the AWS SDK for Java's 30. */
    private static final long APPLY_MILLIS = 10_000;

    private static final long BACKGROUND_APPLY_MILLIS = 2_000;

    private final OperatorConnection operator;
    private final Tables tables;
    private final Supplier<CompletionStage<Void>> otherMembers;
    private final CatalogueProvisioning direct;

    /** {@code otherMembers} completes when the other members have the latest catalogue. */
    public OperatorProvisioning(
            OperatorConnection operator, Tables tables, Supplier<CompletionStage<Void>> otherMembers, Timing timer) {
        this.operator = operator;
        this.tables = tables;
        this.otherMembers = otherMembers;
        this.direct = new CatalogueProvisioning(tables, timer);
    }

    @Override
    public CompletionStage<Table> create(TableDefinition definition, byte[] createTableJson, Attempt attemptOrNull) {
        String name = definition.name();
        return seenByFirstAttempt(attemptOrNull, name)
                .thenCompose(present -> {
                    // A table may have been retained when its resource was deleted, and a new resource would adopt it.
                    if (isLive(present)) {
                        throw new RejectedException(Kind.RESOURCE_IN_USE, "Table already exists: " + name);
                    }
                    checkQuota(Account.of(name), name);
                    return call(
                            HttpMethod.POST,
                            TABLES,
                            Buffer.buffer(createTableJson),
                            headers(name, null, attemptOrNull));
                })
                .thenCompose(response -> {
                    if (response.status() / 100 != 2) {
                        throw rejection(response, "Table already exists: " + name);
                    }
                    return awaitApplied(name, catalogue -> isLive(catalogue.get(name)), APPLY_MILLIS);
                })
                .thenCompose(catalogue -> onAllMembers(catalogue.get(name)));
    }

    /**
     * A retry must not be rejected because of the table that its first attempt has requested. The catalogue remembers
     * that a table was absent only for an attempt without a fence.
     */
    private CompletionStage<Table> seenByFirstAttempt(Attempt attemptOrNull, String name) {
        Attempt unfenced = attemptOrNull == null ? null : new Attempt(attemptOrNull.request(), attemptOrNull.number());
        return tables.raise(Attempt.fenceOf(attemptOrNull)).thenCompose(raised -> tables.seenBy(unfenced, name));
    }

    private static boolean isLive(Table tableOrNull) {
        return tableOrNull != null && tableOrNull.status() != Table.Status.DELETING;
    }

    /**
     * The operator also counts the resources whose tables do not exist yet. The catalogue decides in the end. A retry
     * whose table exists needs no more room.
     */
    private void checkQuota(Account account, String name) {
        Catalogue catalogue = tables.current();
        catalogue
                .tenants()
                .find(account)
                .filter(tenant -> !isLive(catalogue.get(name)))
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
        return update(table, change, attemptOrNull, APPLY_MILLIS).thenCompose(this::onAllMembers);
    }

    @Override
    public CompletionStage<?> requestUpdate(Table table, TableChange change) {
        return update(table, change, null, BACKGROUND_APPLY_MILLIS)
                .exceptionallyCompose(failure -> Stages.unwrap(failure) instanceof NotAppliedException
                        ? CompletableFuture.completedFuture(table)
                        : CompletableFuture.failedFuture(failure));
    }

    private CompletionStage<Table> update(Table table, TableChange change, Attempt attemptOrNull, long waitMillis) {
        if (changesScaledUnitsAlone(table, change)) {
            return direct.update(table, change, attemptOrNull);
        }
        // Otherwise the resource would permanently specify a change that the pool rejects.
        return tables.lackOfRoom(table, change).thenCompose(rejection -> {
            if (rejection != null) {
                throw new RejectedException(rejection.kind(), rejection.message());
            }
            return updateResource(table, change, attemptOrNull, waitMillis);
        });
    }

    private CompletionStage<Table> updateResource(
            Table table, TableChange change, Attempt attemptOrNull, long waitMillis) {
        JsonText body = new JsonText();
        TableChangeJson.write(body, change, table.definition());
        String name = table.name();
        return call(HttpMethod.PATCH, pathOf(name), Buffer.buffer(body.toBytes()), headers(name, table, attemptOrNull))
                .thenCompose(response -> {
                    if (hasNoResource(response)) {
                        return direct.update(table, change, attemptOrNull);
                    }
                    if (response.status() / 100 != 2) {
                        throw response.status() == 404
                                ? notFound(name)
                                : rejection(response, "The table cannot be changed: " + name);
                    }
                    RequestedChange requested = new RequestedChange(table, change);
                    return awaitApplied(name, requested::isDecidedIn, waitMillis)
                            .thenCompose(catalogue -> setScaledUnits(requested, catalogue, attemptOrNull));
                });
    }

    private CompletionStage<Table> setScaledUnits(
            RequestedChange requested, Catalogue catalogue, Attempt attemptOrNull) {
        Table table = requested.tableIn(catalogue);
        if (table == null) {
            throw notFound(requested.before().name());
        }
        Attempt fenced = Attempt.fencedBy(Attempt.fenceOf(attemptOrNull));
        CompletionStage<Table> changed = CompletableFuture.completedFuture(table);
        for (TableChange units : requested.scaledRemainder(table)) {
            changed = changed.thenCompose(present -> direct.update(present, units, fenced));
        }
        return changed;
    }

    /**
     * Writes the current units to the resource. If another field manager owns them, it wins and the conflict is
     * ignored.
     */
    @Override
    public CompletionStage<Void> keepUnits(Table table, String indexOrNull, Fence fenceOrNull) {
        Throughput units = RequestedChange.unitsOf(table.definition(), indexOrNull);
        return units.readUnits() == 0
                ? CompletableFuture.completedFuture(null)
                : update(
                                table,
                                TableChange.ofUnits(indexOrNull, units),
                                Attempt.fencedBy(fenceOrNull),
                                BACKGROUND_APPLY_MILLIS)
                        .handle((changed, rejection) -> null);
    }

    @Override
    public CompletionStage<Table> delete(Table table, Attempt attemptOrNull) {
        String name = table.name();
        Predicate<Catalogue> isGoing = catalogue ->
                !isLive(catalogue.get(name)) || !catalogue.get(name).id().equals(table.id());
        return tables.latest()
                .thenCompose(catalogue -> {
                    // An earlier attempt deleted it, and the table that now has the name may be a different one.
                    return isGoing.test(catalogue)
                            ? CompletableFuture.completedFuture(table)
                            : deleteResource(table, attemptOrNull, isGoing);
                })
                .thenCompose(this::onAllMembers);
    }

    private CompletionStage<Table> deleteResource(Table table, Attempt attemptOrNull, Predicate<Catalogue> isGoing) {
        String name = table.name();
        return call(HttpMethod.DELETE, pathOf(name), Buffer.buffer(), headers(name, table, attemptOrNull))
                .thenCompose(response -> {
                    if (hasNoResource(response)) {
                        return direct.delete(table, attemptOrNull);
                    }
                    if (response.status() / 100 != 2) {
                        throw response.status() == 404
                                ? notFound(name)
                                : rejection(response, "The table cannot be deleted: " + name);
                    }
                    return awaitApplied(name, isGoing, APPLY_MILLIS).thenApply(catalogue -> table);
                });
    }

    /** A retained table has no resource that could specify the change. */
    private static boolean hasNoResource(Response response) {
        return response.status() == 404 && "NoTableResource".equals(member(response.body(), "error"));
    }

    private String pathOf(String name) {
        return TABLES + "/" + URLEncoder.encode(Account.localName(name), StandardCharsets.UTF_8);
    }

    /** The resource has been written, so no failure may report that nothing has changed. */
    private CompletionStage<Catalogue> awaitApplied(String name, Predicate<Catalogue> goal, long waitMillis) {
        return tables.latestWhen(goal, waitMillis).handle((catalogue, failure) -> {
            if (failure != null) {
                throw new Groups.OutcomeUnknownException(
                        "cannot read the catalogue: " + FailureText.of(Stages.unwrap(failure)));
            }
            if (!goal.test(catalogue)) {
                throw new NotAppliedException(Account.localName(name));
            }
            return catalogue;
        });
    }

    private CompletionStage<Table> onAllMembers(Table result) {
        return otherMembers.get().thenApply(synced -> result);
    }

    private CompletionStage<Response> call(HttpMethod method, String path, Buffer body, MultiMap headers) {
        return operator.call(method, path, headers, body, CALL_MILLIS);
    }

    /** The operator asks the pool to check the fence and the table ID before it writes the resource. */
    private MultiMap headers(String name, Table tableOrNull, Attempt attemptOrNull) {
        MultiMap headers =
                OperatorConnection.headers(Account.of(name), tables.current().tenants());
        Fence fence = Attempt.fenceOf(attemptOrNull);
        if (attemptOrNull != null) {
            // The attempts of another region differ only in their fence.
            long number = fence == null ? attemptOrNull.number() : fence.token();
            headers.add("Tepui-Attempt", attemptOrNull.request() + "/" + number);
        }
        if (fence != null) {
            headers.add("Tepui-Fence", fence.text());
        }
        if (tableOrNull != null) {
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
