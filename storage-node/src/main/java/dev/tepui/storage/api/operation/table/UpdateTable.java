package dev.tepui.storage.api.operation.table;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.operation.TableLookup;
import dev.tepui.storage.model.table.ChangeRejection;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.pool.control.provisioning.Provisioning;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.ReplicaUpdate;
import dev.tepui.storage.wire.json.TableChangeJson;
import java.util.concurrent.CompletionStage;

/** UpdateTable: changes the settings of a table, through the operator where there is one. */
public final class UpdateTable implements Operation {
    private final TableLookup tables;
    private final Groups groups;
    private final Provisioning provisioning;
    private final TableDescription description;
    private final ReplicaUpdater replicas;

    public UpdateTable(
            TableLookup tables,
            Groups groups,
            Provisioning provisioning,
            TableDescription description,
            ReplicaUpdater replicas) {
        this.tables = tables;
        this.groups = groups;
        this.provisioning = provisioning;
        this.description = description;
        this.replicas = replicas;
    }

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        String name = call.tableName();
        description.encryption().check(call.request(), "SSESpecification");
        ReplicaUpdate update = ReplicaUpdate.read(call.request());
        TableChange wanted = update == null ? TableChangeJson.read(call.request()) : null;
        return tables.findForChange(call, name).thenCompose(table -> {
            if (table == null) {
                throw ApiError.tableNotFound(name);
            }
            if (update != null) {
                TableLookup.checkActive(table);
                return replicas.update(table, update, call.attempt("change"))
                        .thenCompose(changed -> respond(table, changed, "UPDATING"));
            }
            TableChange change = withoutDefaultClass(wanted.keepingTypesOf(table.definition()), table.definition());
            checkPossible(table, change);
            description.encryption().checkChange(table, call.request());
            AttributeRedefinition.check(table.definition(), wanted);
            return provisioning.update(table, change, call.attempt("change")).thenCompose(changed -> {
                description.encryption().record(changed, call.request(), "SSESpecification");
                return respond(table, changed, isAsynchronous(change) ? "UPDATING" : "ACTIVE");
            });
        });
    }

    /** A table without a class has the standard one, and requesting that class does not add it to the description. */
    private static TableChange withoutDefaultClass(TableChange change, TableDefinition present) {
        return present.options().simple().tableClass() == null
                        && "STANDARD".equals(change.simple().tableClass())
                ? change.toBuilder()
                        .simple(change.simple().withTableClass(null))
                        .build()
                : change;
    }

    /** Whether DynamoDB responds with the status UPDATING. Tepui has already applied the change in either case. */
    private static boolean isAsynchronous(TableChange change) {
        return change.capacity().billingMode() != null
                || change.capacity().provisionedThroughput() != null
                || change.simple().tableClass() != null
                || change.stream() != null
                || change.indexes().stream().anyMatch(index -> !(index instanceof TableChange.IndexChange.Update));
    }

    /** Rejects a change if the table is busy or the change is invalid in its current state. */
    static void checkPossible(Table table, TableChange change) {
        TableLookup.checkActive(table);
        if (change.stream() != null) {
            TableLookup.checkStreamsSettled(table);
        }
        ChangeRejection rejection = change.rejection(table);
        if (rejection != null) {
            throw error(rejection);
        }
    }

    private static ApiError error(ChangeRejection rejection) {
        return switch (rejection.kind()) {
            case VALIDATION -> ApiError.validation(rejection.message());
            case NOT_FOUND -> ApiError.resourceNotFound(rejection.message());
            case RESOURCE_IN_USE -> ApiError.resourceInUse(rejection.message());
            case LIMIT_EXCEEDED -> ApiError.limitExceeded(rejection.message());
            case POLICY_NOT_FOUND -> ApiError.of(ApiError.Type.POLICY_NOT_FOUND, rejection.message());
        };
    }

    private CompletionStage<ResponseBody> respond(Table before, Table changed, String status) {
        return TableDescription.statistics(groups, changed).thenApply(statistics -> out -> {
            out.beginObject().name("TableDescription");
            description.write(out, whileUpdating(before, changed), status, statistics);
            out.endObject();
        });
    }

    /** The table as DynamoDB shows it during an update: with its previous capacity if the billing mode is unchanged. */
    private static Table whileUpdating(Table before, Table changed) {
        TableDefinition old = before.definition();
        if (old.billingMode() != BillingMode.PROVISIONED
                || changed.definition().billingMode() != BillingMode.PROVISIONED) {
            return changed;
        }
        TableChange back = TableChange.builder()
                .provisionedThroughput(old.provisionedThroughput())
                .build();
        return changed.withDefinition(back.applyTo(changed.definition()));
    }
}
