package dev.tepui.storage.api.access;

import static dev.tepui.storage.model.identity.Permission.CREATE_BACKUP;
import static dev.tepui.storage.model.identity.Permission.CREATE_TABLE;
import static dev.tepui.storage.model.identity.Permission.DELETE_BACKUP;
import static dev.tepui.storage.model.identity.Permission.DELETE_TABLE;
import static dev.tepui.storage.model.identity.Permission.GET_BACKUP;
import static dev.tepui.storage.model.identity.Permission.GET_TABLE;
import static dev.tepui.storage.model.identity.Permission.LIST_BACKUPS;
import static dev.tepui.storage.model.identity.Permission.LIST_TABLES;
import static dev.tepui.storage.model.identity.Permission.READ_ITEMS;
import static dev.tepui.storage.model.identity.Permission.UPDATE_TABLE;
import static dev.tepui.storage.model.identity.Permission.WRITE_ITEMS;

import dev.tepui.storage.api.operation.AccountScope;
import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.ItemPlan;
import dev.tepui.storage.api.operation.ItemPlan.Kind;
import dev.tepui.storage.api.operation.RequestStatement;
import dev.tepui.storage.api.stream.ShardIterator;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.identity.Permission;
import dev.tepui.storage.model.identity.ResourceArns;
import dev.tepui.storage.wire.json.TableName;
import dev.tepui.storage.wire.shape.ApiModel;
import dev.tepui.storage.wire.shape.BulkOperationArn;
import dev.tepui.storage.wire.shape.Structure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Maps each operation to the permissions that its requests require. A request that its operation rejects for every
 * caller may require none. Thread-safe.
 */
final class RequiredPermissions {
    private static final String DYNAMODB = "dynamodb:";
    private static final String SCALING = "application-autoscaling:";
    private static final String BULK_PUT_ITEMS = "dynamodb:BulkPutItems";
    private static final String UNDO = "UndoChanges";
    private static final String ALL = "*";
    private static final String TABLE = "table/";
    private static final Set<String> PARTIQL =
            Set.of("BatchExecuteStatement", "ExecuteStatement", "ExecuteTransaction");
    private static final Set<String> TRANSACTIONS = Set.of("TransactGetItems", "TransactWriteItems");

    /** Derives the required permissions from a request. {@code action} is the IAM action of its operation. */
    @FunctionalInterface
    private interface Reader {
        List<RequiredPermission> read(String action, Structure request, AccountScope scope);
    }

    private record Entry(String action, Reader reader) {}

    private final Map<String, Entry> entries = new HashMap<>();
    /** The operations whose compiled plans are authorized. */
    private final Set<String> planned = new HashSet<>(PARTIQL);

    private final String region;

    /** @param region the region in ARNs */
    RequiredPermissions(String region) {
        this.region = region;
        items();
        changes();
        planned.addAll(entries.keySet());
        bulkPuts();
        tables();
        regions();
        copies();
        streams();
        scaling();
    }

    /**
     * The permissions that a request requires. All of them must be granted.
     *
     * @param operation the operation's name, as in {@code Operations}
     */
    List<RequiredPermission> of(String operation, Call call) {
        if (PARTIQL.contains(operation)) {
            return statements(call.statements(), call.scope());
        }
        Entry entry = entries.get(operation);
        if (entry == null) {
            throw new IllegalStateException("no required permissions are defined for " + operation);
        }
        Reader reader = needsTagResource(operation, call)
                ? both(
                        entry.reader(),
                        (same, request, scope) ->
                                table("TableName", null).read(DYNAMODB + "TagResource", request, scope))
                : entry.reader();
        return reader.read(entry.action(), call.request(), call.scope());
    }

    /**
     * As in IAM, creating a table with tags also needs TagResource, so that it cannot bypass the conditions on that
     * action. Only a session policy can restrict it, because RBAC has one verb for each kind of change.
     */
    private static boolean needsTagResource(String operation, Call call) {
        return operation.equals("CreateTable")
                && RequestPolicies.sessionPolicy(call) != null
                && !RequestTags.added(call.request()).isEmpty();
    }

    /** The permission that executing a compiled plan requires. */
    RequiredPermission of(String operation, ItemPlan plan) {
        String table = plan.table().name();
        String path = path(table, plan.index());
        RequiredPermission demand;
        if (PARTIQL.contains(operation)) {
            demand = statement(plan.kind(), path);
        } else if (TRANSACTIONS.contains(operation) || operation.equals(UNDO) && plan.kind() != Kind.READ) {
            demand = transactionAction(plan.kind(), path);
        } else if (operation.equals("StartBulkPutItems")) {
            demand = demand(BULK_PUT_ITEMS, path, WRITE_ITEMS);
        } else {
            demand = demand(entries.get(operation).action(), path, plan.kind() == Kind.READ ? READ_ITEMS : WRITE_ITEMS);
        }
        return new RequiredPermission(demand.action(), demand.resource(), table, demand.right(), plan);
    }

    /** Whether an operation compiles requests to plans. */
    boolean hasPlans(String operation) {
        return planned.contains(operation);
    }

    private RequiredPermission transactionAction(Kind kind, String path) {
        return switch (kind) {
            case READ -> demand("dynamodb:GetItem", path, READ_ITEMS);
            case CHECK -> demand("dynamodb:ConditionCheckItem", path, READ_ITEMS);
            case PUT -> demand("dynamodb:PutItem", path, WRITE_ITEMS);
            case UPDATE -> demand("dynamodb:UpdateItem", path, WRITE_ITEMS);
            case DELETE -> demand("dynamodb:DeleteItem", path, WRITE_ITEMS);
        };
    }

    private RequiredPermission statement(Kind kind, String path) {
        return switch (kind) {
            case READ, CHECK -> demand("dynamodb:PartiQLSelect", path, READ_ITEMS);
            case PUT -> demand("dynamodb:PartiQLInsert", path, WRITE_ITEMS);
            case UPDATE -> demand("dynamodb:PartiQLUpdate", path, WRITE_ITEMS);
            case DELETE -> demand("dynamodb:PartiQLDelete", path, WRITE_ITEMS);
        };
    }

    private void items() {
        put("BatchGetItem", batch(READ_ITEMS));
        put("BatchWriteItem", batch(WRITE_ITEMS));
        put("DeleteItem", table("TableName", WRITE_ITEMS));
        // Hot keys can be those of any item.
        entries.put("DescribeHotKeys", new Entry(DYNAMODB + "Scan", index(READ_ITEMS)));
        put("GetItem", table("TableName", READ_ITEMS));
        put("PutItem", table("TableName", WRITE_ITEMS));
        put("Query", index(READ_ITEMS));
        put("Scan", index(READ_ITEMS));
        put("SearchVectors", index(READ_ITEMS));
        put("TransactGetItems", transaction());
        put("TransactWriteItems", transaction());
        put("UpdateItem", table("TableName", WRITE_ITEMS));
    }

    /** Changes can be those of any item, and an undo puts and deletes items. */
    private void changes() {
        Reader scan = table("TableName", READ_ITEMS);
        Reader writes = (action, request, scope) -> Stream.of("PutItem", "DeleteItem")
                .map(write -> demand(DYNAMODB + write, scope.table(request.string("TableName")), WRITE_ITEMS))
                .toList();
        entries.put("DescribeChangeJob", new Entry(DYNAMODB + "Scan", scan));
        entries.put("InspectChanges", new Entry(DYNAMODB + "Scan", scan));
        entries.put(UNDO, new Entry(DYNAMODB + "Scan", both(scan, writes)));
    }

    /** Like an import, a bulk put reads the pool's buckets. See also {@link BulkOperationScope}. */
    private void bulkPuts() {
        Function<AccountScope, String> all = scope -> BulkOperationArn.of(region, scope.account(), ALL);
        Function<Permission, Reader> ofJob = right -> (action, request, scope) -> List.of(new RequiredPermission(
                action, BulkOperationArn.of(region, scope.account(), BulkOperationArn.idIn(request)), null, right));
        put("CancelBulkOperation", ofJob.apply(WRITE_ITEMS));
        put("DescribeBulkOperation", ofJob.apply(GET_TABLE));
        put(
                "ListBulkOperations",
                (action, request, scope) ->
                        List.of(new RequiredPermission(action, all.apply(scope), null, LIST_TABLES)));
        put(
                "StartBulkPutItems",
                (action, request, scope) -> List.of(
                        new RequiredPermission(DYNAMODB + "StartBulkOperation", all.apply(scope), null, READ_ITEMS),
                        demand(BULK_PUT_ITEMS, scope.table(request.string("TableName")), WRITE_ITEMS)));
        planned.add("StartBulkPutItems");
    }

    private void tables() {
        put("CreateTable", this::createTable);
        put("DeleteResourcePolicy", arn("ResourceArn", UPDATE_TABLE));
        put("DeleteTable", table("TableName", DELETE_TABLE));
        put("DescribeContinuousBackups", table("TableName", GET_TABLE));
        put("DescribeContributorInsights", index(GET_TABLE));
        put("DescribeEndpoints", all(null));
        put("DescribeKinesisStreamingDestination", table("TableName", GET_TABLE));
        put("DescribeLimits", all(null));
        put("DescribeTable", table("TableName", GET_TABLE));
        put("DescribeTimeToLive", table("TableName", GET_TABLE));
        put("DisableKinesisStreamingDestination", table("TableName", UPDATE_TABLE));
        put("EnableKinesisStreamingDestination", table("TableName", UPDATE_TABLE));
        put("GetResourcePolicy", arn("ResourceArn", GET_TABLE));
        put("ListContributorInsights", tableOrAll("TableName", GET_TABLE));
        put("ListTables", all(LIST_TABLES));
        put("ListTagsOfResource", arn("ResourceArn", GET_TABLE));
        put("PutResourcePolicy", arn("ResourceArn", UPDATE_TABLE));
        put("TagResource", arn("ResourceArn", UPDATE_TABLE));
        put("UntagResource", arn("ResourceArn", UPDATE_TABLE));
        put("UpdateContinuousBackups", table("TableName", UPDATE_TABLE));
        put("UpdateKinesisStreamingDestination", table("TableName", UPDATE_TABLE));
        put("UpdateContributorInsights", index(UPDATE_TABLE));
        put("UpdateTimeToLive", table("TableName", UPDATE_TABLE));
    }

    /** An action in another region requires the same permissions as in this one. */
    private void regions() {
        put("CreateGlobalTable", all(null));
        put("DescribeGlobalTable", all(null));
        put("DescribeGlobalTableSettings", all(null));
        put("DescribeTableReplicaAutoScaling", table("TableName", GET_TABLE));
        put("ListGlobalTables", all(LIST_TABLES));
        put("UpdateGlobalTable", all(null));
        put("UpdateGlobalTableSettings", all(null));
        put(
                "UpdateTable",
                both(
                        table("TableName", UPDATE_TABLE),
                        both(ifReplica("Create", CREATE_TABLE), ifReplica("Delete", DELETE_TABLE))));
        put("UpdateTableReplicaAutoScaling", table("TableName", UPDATE_TABLE));
    }

    private Reader ifReplica(String action, Permission right) {
        return (name, request, scope) ->
                request.structures("ReplicaUpdates").stream().anyMatch(update -> update.has(action))
                        ? table("TableName", right).read(name, request, scope)
                        : List.of();
    }

    /** Copying items to a place that others control requires the permission to read them. */
    private void copies() {
        put("CreateBackup", table("TableName", CREATE_BACKUP));
        put("DeleteBackup", arn("BackupArn", DELETE_BACKUP));
        put("DescribeBackup", arn("BackupArn", GET_BACKUP));
        put("DescribeExport", arn("ExportArn", GET_TABLE));
        put("DescribeImport", arn("ImportArn", GET_TABLE));
        put("ExportTableToPointInTime", table("TableArn", READ_ITEMS));
        // The pool's buckets may have copies of all tables.
        put("ImportTable", both(this::importedTable, all(READ_ITEMS)));
        put("ListBackups", all(LIST_BACKUPS));
        put("ListExports", tableOrAll("TableArn", GET_TABLE));
        put("ListImports", tableOrAll("TableArn", GET_TABLE));
        put("RestoreTableFromBackup", both(table("TargetTableName", CREATE_TABLE), arn("BackupArn", READ_ITEMS)));
        put(
                "RestoreTableToPointInTime",
                both(
                        table("TargetTableName", CREATE_TABLE),
                        both(ifPresent("SourceTableName", READ_ITEMS), ifPresent("SourceTableArn", READ_ITEMS))));
    }

    private void streams() {
        put("DescribeStream", arn("StreamArn", READ_ITEMS));
        put("GetRecords", (action, request, scope) -> {
            String stream = ShardIterator.streamOf(request.string("ShardIterator"));
            return stream == null ? List.of() : one(action, scope.returned(stream), READ_ITEMS);
        });
        put("GetShardIterator", arn("StreamArn", READ_ITEMS));
        put(
                "ListStreams",
                (action, request, scope) -> request.has("TableName")
                        ? one(action, scope.table(request.string("TableName")) + "/stream/*", READ_ITEMS)
                        : all(LIST_TABLES).read(action, request, scope));
    }

    private void scaling() {
        for (String name : List.of("DeleteScalingPolicy", "DeleteScheduledAction", "DeregisterScalableTarget")) {
            put(ApiModel.SCALING + name, scaled(UPDATE_TABLE));
        }
        for (String name : List.of("PutScalingPolicy", "PutScheduledAction", "RegisterScalableTarget")) {
            put(ApiModel.SCALING + name, scaled(UPDATE_TABLE));
        }
        for (String name :
                List.of("DescribeScalingActivities", "DescribeScalingPolicies", "DescribeScheduledActions")) {
            put(ApiModel.SCALING + name, scaled(GET_TABLE));
        }
        put(ApiModel.SCALING + "DescribeScalableTargets", this::describeTargets);
        // The ARN of a scalable target does not identify its table.
        put(ApiModel.SCALING + "ListTagsForResource", all(LIST_TABLES));
        put(ApiModel.SCALING + "TagResource", all(UPDATE_TABLE));
        put(ApiModel.SCALING + "UntagResource", all(UPDATE_TABLE));
    }

    private void put(String operation, Reader reader) {
        String action = operation.startsWith(ApiModel.SCALING)
                ? SCALING + operation.substring(ApiModel.SCALING.length())
                : DYNAMODB + operation;
        entries.put(operation, new Entry(action, reader));
    }

    /** The table that a request member specifies by name or ARN. */
    private Reader table(String member, Permission right) {
        return (action, request, scope) -> one(action, scope.table(request.string(member)), right);
    }

    private Reader ifPresent(String member, Permission right) {
        return (action, request, scope) ->
                request.has(member) ? table(member, right).read(action, request, scope) : List.of();
    }

    /**
     * The table that a request member specifies. If the member is absent, requires the permission to list all tables.
     */
    private Reader tableOrAll(String member, Permission right) {
        return (action, request, scope) ->
                (request.has(member) ? table(member, right) : all(LIST_TABLES)).read(action, request, scope);
    }

    private static Reader all(Permission right) {
        return (action, request, scope) -> List.of(new RequiredPermission(action, ALL, null, right));
    }

    private static Reader both(Reader one, Reader other) {
        return (action, request, scope) -> {
            List<RequiredPermission> demands = new ArrayList<>(one.read(action, request, scope));
            demands.addAll(other.read(action, request, scope));
            return demands;
        };
    }

    /** A table or one of its subresources, specified by ARN. */
    private Reader arn(String member, Permission right) {
        return (action, request, scope) ->
                one(action, scope.accountIn(request.string(member)).qualify(pathIn(request.string(member))), right);
    }

    private Reader index(Permission right) {
        return (action, request, scope) ->
                one(action, path(scope.table(request.string("TableName")), request.string("IndexName")), right);
    }

    private static String path(String table, String indexOrNull) {
        return indexOrNull == null ? table : table + "/index/" + indexOrNull;
    }

    private Reader batch(Permission right) {
        return (action, request, scope) -> ((Map<?, ?>) request.get("RequestItems"))
                .keySet().stream()
                        .map(table -> demand(action, scope.table((String) table), right))
                        .toList();
    }

    /** Each action of a transaction requires the same permission as a standalone request. */
    private Reader transaction() {
        return (action, request, scope) -> {
            List<RequiredPermission> demands = new ArrayList<>();
            for (Structure item : request.structures("TransactItems")) {
                item.present().forEachRemaining(member -> {
                    boolean reads = member.name().equals("Get") || member.name().equals("ConditionCheck");
                    demands.add(demand(
                            DYNAMODB + member.name() + "Item",
                            scope.table(item.structure(member.name()).string("TableName")),
                            reads ? READ_ITEMS : WRITE_ITEMS));
                });
            }
            return demands;
        };
    }

    private List<RequiredPermission> statements(List<RequestStatement> statements, AccountScope scope) {
        return statements.stream()
                .map(RequestStatement::access)
                .filter(Objects::nonNull)
                .map(access -> statement(access.kind(), path(scope.table(access.table()), access.index())))
                .toList();
    }

    private List<RequiredPermission> createTable(String action, Structure request, AccountScope scope) {
        Reader create = table("TableName", CREATE_TABLE);
        return request.has("ResourcePolicy")
                ? both(
                                create,
                                (same, with, names) -> table("TableName", UPDATE_TABLE)
                                        .read(DYNAMODB + "PutResourcePolicy", with, names))
                        .read(action, request, scope)
                : create.read(action, request, scope);
    }

    private List<RequiredPermission> importedTable(String action, Structure request, AccountScope scope) {
        return table("TableName", CREATE_TABLE).read(action, request.structure("TableCreationParameters"), scope);
    }

    /** The scaled resource: a table or one of its indexes. */
    private Reader scaled(Permission right) {
        return (action, request, scope) -> request.has("ResourceId")
                ? List.of(scaled(action, request.string("ResourceId"), right, scope))
                : all(LIST_TABLES).read(action, request, scope);
    }

    private List<RequiredPermission> describeTargets(String action, Structure request, AccountScope scope) {
        List<String> ids = request.stringList("ResourceIds");
        return ids.isEmpty()
                ? all(LIST_TABLES).read(action, request, scope)
                : ids.stream().map(id -> scaled(action, id, GET_TABLE, scope)).toList();
    }

    private static RequiredPermission scaled(String action, String resourceId, Permission right, AccountScope scope) {
        String path = resourceId.startsWith(TABLE) ? resourceId.substring(TABLE.length()) : "";
        return new RequiredPermission(action, ALL, tableIn(scope.account().qualify(path)), right);
    }

    private List<RequiredPermission> one(String action, String path, Permission right) {
        return List.of(demand(action, path, right));
    }

    /** {@code path} is the table name, followed by the rest of the ARN for a subresource. */
    private RequiredPermission demand(String action, String path, Permission right) {
        return new RequiredPermission(action, ResourceArns.ofTable(region, path), tableIn(path), right);
    }

    /** The table name starts at the same position in the ARNs of a table and of all its subresources. */
    private static String pathIn(String arn) {
        String[] parts = arn.split(":", 6);
        return parts.length == 6 && parts[5].startsWith(TABLE) ? parts[5].substring(TABLE.length()) : arn;
    }

    /**
     * Null if the name is invalid, so that only a caller with the permission on all tables learns that there is no such
     * table.
     */
    private static String tableIn(String path) {
        int end = path.indexOf('/');
        String name = end < 0 ? path : path.substring(0, end);
        return TableName.isValid(Account.localName(name)) ? name : null;
    }
}
