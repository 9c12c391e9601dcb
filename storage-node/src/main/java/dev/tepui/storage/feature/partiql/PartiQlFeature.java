package dev.tepui.storage.feature.partiql;

import dev.tepui.storage.api.operation.TableLookup;
import dev.tepui.storage.api.operation.registry.Operations;
import dev.tepui.storage.feature.partiql.operation.BatchExecuteStatement;
import dev.tepui.storage.feature.partiql.operation.ExecuteStatement;
import dev.tepui.storage.feature.partiql.operation.ExecuteTransaction;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.Map;
import java.util.Set;

/**
 * PartiQL. Its statements compile to the core's reads, writes and transactions.
 *
 * <p>Hooks: operations, which also show their statements to access control.
 */
public final class PartiQlFeature {
    /** The operations' names. */
    public static final Set<String> NAMES = Set.of("BatchExecuteStatement", "ExecuteStatement", "ExecuteTransaction");

    private PartiQlFeature() {}

    public static void register(Operations operations) {
        TableLookup lookup = operations.tables();
        Groups groups = operations.environment().groups();
        operations.add(Map.of(
                "BatchExecuteStatement", new BatchExecuteStatement(lookup, groups, operations.writer()),
                "ExecuteStatement", new ExecuteStatement(lookup, groups, operations.writer()),
                "ExecuteTransaction",
                        new ExecuteTransaction(operations.transactReader(), operations.transactWriter())));
    }
}
