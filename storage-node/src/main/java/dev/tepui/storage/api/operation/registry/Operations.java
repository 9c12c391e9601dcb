package dev.tepui.storage.api.operation.registry;

import dev.tepui.storage.api.operation.CapacityAdmission;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.operation.TableLookup;
import dev.tepui.storage.api.operation.item.BatchGetItem;
import dev.tepui.storage.api.operation.item.BatchWriteItem;
import dev.tepui.storage.api.operation.item.DeleteItem;
import dev.tepui.storage.api.operation.item.GetItem;
import dev.tepui.storage.api.operation.item.ItemWriter;
import dev.tepui.storage.api.operation.item.PutItem;
import dev.tepui.storage.api.operation.item.UpdateItem;
import dev.tepui.storage.api.operation.query.Query;
import dev.tepui.storage.api.operation.query.Scan;
import dev.tepui.storage.api.operation.search.SearchVectors;
import dev.tepui.storage.api.operation.table.CreateTable;
import dev.tepui.storage.api.operation.table.DeleteTable;
import dev.tepui.storage.api.operation.table.DescribeEndpoints;
import dev.tepui.storage.api.operation.table.DescribeLimits;
import dev.tepui.storage.api.operation.table.DescribeTable;
import dev.tepui.storage.api.operation.table.DescribeTimeToLive;
import dev.tepui.storage.api.operation.table.KinesisDestinations;
import dev.tepui.storage.api.operation.table.ListTables;
import dev.tepui.storage.api.operation.table.ListTagsOfResource;
import dev.tepui.storage.api.operation.table.ReplicaUpdater;
import dev.tepui.storage.api.operation.table.TableDescription;
import dev.tepui.storage.api.operation.table.TableEncryption;
import dev.tepui.storage.api.operation.table.TagResource;
import dev.tepui.storage.api.operation.table.UntagResource;
import dev.tepui.storage.api.operation.table.UpdateTable;
import dev.tepui.storage.api.operation.table.UpdateTimeToLive;
import dev.tepui.storage.api.operation.transaction.TransactGetItems;
import dev.tepui.storage.api.operation.transaction.TransactReader;
import dev.tepui.storage.api.operation.transaction.TransactWriteItems;
import dev.tepui.storage.api.operation.transaction.TransactWriter;
import dev.tepui.storage.pool.control.catalogue.FinalReplicationStep;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.pool.control.provisioning.Provisioning;
import dev.tepui.storage.pool.control.region.RegionLink;
import dev.tepui.storage.pool.request.capacity.TableCapacities;
import dev.tepui.storage.pool.request.insights.KeyCounters;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.placement.PoolTime;
import dev.tepui.storage.pool.request.transaction.ConflictRetries;
import dev.tepui.storage.pool.request.transaction.Transactions;
import dev.tepui.storage.task.Timing;
import dev.tepui.storage.wire.shape.ApiModel;
import dev.tepui.storage.wire.shape.Shape;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * The registry of operations, each with its request shape. It has those of the core, and features add theirs before a
 * server starts. It is thread-safe from then on.
 */
public final class Operations {
    /** The names of the core's operations, to be passed to {@link ApiModel#load}. */
    public static final Set<String> NAMES = Set.of(
            "BatchGetItem",
            "BatchWriteItem",
            "CreateTable",
            "DeleteItem",
            "DeleteTable",
            "DescribeEndpoints",
            "DescribeKinesisStreamingDestination",
            "DescribeLimits",
            "DescribeTable",
            "DescribeTimeToLive",
            "DisableKinesisStreamingDestination",
            "EnableKinesisStreamingDestination",
            "GetItem",
            "ListTables",
            "ListTagsOfResource",
            "PutItem",
            "Query",
            "Scan",
            "SearchVectors",
            "TagResource",
            "TransactGetItems",
            "TransactWriteItems",
            "UntagResource",
            "UpdateItem",
            "UpdateKinesisStreamingDestination",
            "UpdateTable",
            "UpdateTimeToLive");

    /**
     * The dependencies of the operations.
     *
     * @param encryption the pool's encryption settings, including the region in table ARNs
     * @param collectionMaxBytes the maximum size of an item collection
     * @param capacities the capacity limits of tables
     * @param keyCounters the counters of Contributor Insights
     */
    public record Environment(
            Tables tables,
            Groups groups,
            Transactions transactions,
            ConflictRetries conflicts,
            Provisioning provisioning,
            TableEncryption encryption,
            long collectionMaxBytes,
            PoolTime poolTime,
            TableCapacities capacities,
            KeyCounters keyCounters,
            Regions regions) {}

    /** The link to other regions, and the timer with which a request waits for them. */
    public record Regions(RegionLink link, Timing timer) {}

    /**
     * An operation with its request shape.
     *
     * @param target the operation's X-Amz-Target value
     * @param region the region whose resources the operation acts on
     */
    public record Entry(String name, String target, Shape shape, Operation operation, String region) {}

    private final ApiModel model;
    private final Environment environment;
    private final TableLookup lookup;
    private final ItemWriter writer;
    private final TransactReader transactReader;
    private final TransactWriter transactWriter;
    private final Map<String, Entry> byName = new HashMap<>();
    private final Map<String, Entry> byTarget = new HashMap<>();

    /**
     * Registers the core's operations.
     *
     * @param model must have been loaded with {@link #NAMES} and the names of all operations that will be added
     */
    public Operations(ApiModel model, Environment environment) {
        this.model = model;
        this.environment = environment;
        TableDescription description =
                new TableDescription(environment.poolTime()::timestampMillis, environment.encryption());
        lookup = new TableLookup(
                environment.tables(),
                environment.collectionMaxBytes(),
                table -> new CapacityAdmission(
                        environment.capacities().of(table), table, description.arn(table), environment.keyCounters()));
        Groups groups = environment.groups();
        writer = new ItemWriter(lookup, groups, environment.conflicts());
        transactReader = new TransactReader(lookup, groups, environment.transactions());
        transactWriter = new TransactWriter(lookup, groups, environment.transactions());
        Provisioning provisioning = environment.provisioning();
        ReplicaUpdater replicas = new ReplicaUpdater(
                environment.encryption(),
                environment.regions().link(),
                environment.tables(),
                groups,
                provisioning,
                new FinalReplicationStep(
                        groups,
                        region -> environment.regions().link().contact(region).reachable(),
                        environment.poolTime()::timestampMillis,
                        environment.regions().timer()));
        Map<String, Operation> operations = new LinkedHashMap<>();
        operations.put("BatchGetItem", new BatchGetItem(lookup, groups));
        operations.put("BatchWriteItem", new BatchWriteItem(lookup, writer));
        operations.put("CreateTable", new CreateTable(provisioning, description));
        operations.put("DeleteItem", new DeleteItem(model.input("DeleteItem"), writer));
        operations.put("DeleteTable", new DeleteTable(lookup, provisioning, description, replicas));
        operations.put("DescribeEndpoints", new DescribeEndpoints());
        operations.put(
                "DescribeLimits",
                new DescribeLimits(() -> environment.tables().current().quotas()));
        operations.put("DescribeTable", new DescribeTable(lookup, groups, description));
        operations.put("DescribeTimeToLive", new DescribeTimeToLive(lookup));
        operations.put("GetItem", new GetItem(model.input("GetItem"), lookup, groups));
        operations.put("ListTables", new ListTables(environment.tables()));
        operations.put("ListTagsOfResource", new ListTagsOfResource(lookup));
        operations.put("PutItem", new PutItem(model.input("PutItem"), writer));
        operations.put("Query", new Query(model.input("Query"), lookup, groups));
        operations.put("Scan", new Scan(model.input("Scan"), lookup, groups));
        operations.put("SearchVectors", new SearchVectors(model.input("SearchVectors"), lookup, groups));
        operations.put("TagResource", new TagResource(lookup, provisioning));
        operations.put("TransactGetItems", new TransactGetItems(transactReader));
        operations.put("TransactWriteItems", new TransactWriteItems(transactWriter));
        operations.put("UntagResource", new UntagResource(lookup, provisioning));
        operations.put("UpdateItem", new UpdateItem(model.input("UpdateItem"), writer));
        operations.put("UpdateTable", new UpdateTable(lookup, groups, provisioning, description, replicas));
        operations.put("UpdateTimeToLive", new UpdateTimeToLive(lookup, provisioning));
        operations.putAll(new KinesisDestinations(lookup).operations());
        add(operations);
    }

    /** Registers operations by their names. */
    public void add(Map<String, Operation> operations) {
        operations.forEach((name, operation) -> {
            Entry entry = new Entry(
                    name,
                    model.target(name),
                    model.input(name),
                    FencedOperation.isNeededFor(name)
                            ? new FencedOperation(operation, environment.tables())
                            : operation,
                    environment.encryption().region());
            byName.put(name, entry);
            byTarget.put(entry.target(), entry);
        });
    }

    /** The operation with this name, or null. */
    public Entry named(String name) {
        return byName.get(name);
    }

    /** The operation that an X-Amz-Target names, or null. */
    public Entry find(String target) {
        return byTarget.get(target);
    }

    public ApiModel model() {
        return model;
    }

    public Environment environment() {
        return environment;
    }

    public ItemWriter writer() {
        return writer;
    }

    public TransactReader transactReader() {
        return transactReader;
    }

    public TransactWriter transactWriter() {
        return transactWriter;
    }

    /** The lookup that the operations use. */
    public TableLookup tables() {
        return lookup;
    }
}
