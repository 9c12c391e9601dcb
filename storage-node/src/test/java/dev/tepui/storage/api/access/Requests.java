package dev.tepui.storage.api.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.insights.InsightsOperations;
import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.InMemoryPool;
import dev.tepui.storage.api.operation.ItemPlan;
import dev.tepui.storage.api.operation.ReadMemoryAllowance;
import dev.tepui.storage.api.operation.TableUsageObserver;
import dev.tepui.storage.api.operation.TestOperations;
import dev.tepui.storage.api.operation.registry.Operations;
import dev.tepui.storage.api.request.Dispatcher;
import dev.tepui.storage.feature.partiql.PartiQlFeature;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.identity.Caller;
import dev.tepui.storage.model.identity.Principal;
import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.model.table.ResourcePolicies;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.node.Features;
import dev.tepui.storage.pool.request.admission.Admission;
import dev.tepui.storage.simulation.VirtualTime;
import dev.tepui.storage.wire.json.RequestReader;
import dev.tepui.storage.wire.json.TableDefinitionJson;
import dev.tepui.storage.wire.shape.ApiModel;
import dev.tepui.storage.wire.shape.Structure;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Builds a ServiceAccount's requests for the table {@code orders}, as input for policy tests. */
final class Requests {
    static final ApiModel MODEL = Features.apiModel();
    static final long NOW_MILLIS = 1_764_000_000_000L;

    private static final RequiredPermissions DEMANDS = new RequiredPermissions("us-east-1");
    private static final String ORDERS = """
            {"TableName": "orders", "BillingMode": "PAY_PER_REQUEST",
             "AttributeDefinitions": [{"AttributeName": "customer", "AttributeType": "S"},
              {"AttributeName": "placedAt", "AttributeType": "N"}, {"AttributeName": "price", "AttributeType": "N"},
              {"AttributeName": "country", "AttributeType": "S"}, {"AttributeName": "city", "AttributeType": "B"}],
             "KeySchema": [{"AttributeName": "customer", "KeyType": "HASH"},
              {"AttributeName": "placedAt", "KeyType": "RANGE"}],
             "LocalSecondaryIndexes": [{"IndexName": "by-total", "Projection": {"ProjectionType": "ALL"},
              "KeySchema": [{"AttributeName": "customer", "KeyType": "HASH"},
               {"AttributeName": "price", "KeyType": "RANGE"}]}],
             "GlobalSecondaryIndexes": [{"IndexName": "by-place", "Projection": {"ProjectionType": "ALL"},
              "KeySchema": [{"AttributeName": "country", "KeyType": "HASH"},
               {"AttributeName": "city", "KeyType": "HASH"}]}],
             "VectorIndexes": [{"IndexName": "near", "VectorAttribute": {"AttributeName": "taste"}, "Dimensions": 1,
              "DistanceFunction": "EUCLIDEAN", "Projection": {"ProjectionType": "ALL"},
              "SearchSchema": [{"AttributeName": "country", "SearchSchemaElementType": "HASH"}]}]}""";

    private static final Dispatcher OPERATIONS = operations();

    private Requests() {}

    private static Dispatcher operations() {
        InMemoryPool pool = new InMemoryPool();
        Operations all = TestOperations.of(MODEL, pool.environment(pool, ItemSize.COLLECTION_MAX_BYTES));
        all.add(InsightsOperations.of(pool, pool, null));
        Dispatcher operations = new Dispatcher(
                all, TableUsageObserver.NONE, new Admission(new VirtualTime(), 1, () -> -1, table -> Account.OWNER));
        operations
                .named("CreateTable")
                .operation()
                .handle(call(Principal.Anonymous.INSTANCE, "CreateTable", ORDERS))
                .toCompletableFuture()
                .join();
        return operations;
    }

    static Principal.ServiceAccount account(String namespace, String name, String sessionPolicy) {
        return new Principal.ServiceAccount(namespace, name, "pod-1", "ASIA1", sessionPolicy);
    }

    static Call call(Principal principal, String operation, String json) {
        byte[] body = json.getBytes(StandardCharsets.UTF_8);
        Structure request = RequestReader.read(MODEL.input(operation), body);
        Call call = new Call(
                new Caller(principal, "pool", "10.1.2.3", false),
                request,
                body,
                ReadMemoryAllowance.UNLIMITED,
                TableUsageObserver.NONE);
        if (PartiQlFeature.NAMES.contains(operation)) {
            call.setOperation(OPERATIONS.named(operation).operation());
        }
        return call;
    }

    /**
     * The permissions required by the plans that the real operation compiles for {@code table}, or by the request if it
     * has no plans.
     */
    static List<RequiredPermission> demands(String operation, Call call, Table table) {
        if (!DEMANDS.hasPlans(operation)) {
            return DEMANDS.of(operation, call);
        }
        List<ItemPlan> plans = new ArrayList<>();
        call.requirePlanAuthorization(compiled -> {
            plans.addAll(compiled);
            return new CompletableFuture<>();
        });
        assertThat(OPERATIONS.named(operation).operation().handle(call))
                .as("%s waits for authorization", operation)
                .isNotDone();
        return plans.stream()
                .map(plan -> new ItemPlan(
                        plan.kind(), table, plan.index(), plan.partitionKeys(), plan.attributes(), plan.returned()))
                .map(plan -> DEMANDS.of(operation, plan))
                .toList();
    }

    /** A catalogue with the table and the given policy, which may be null. */
    static Catalogue catalogue(String policyOrNull) {
        TableDefinition definition = new TableDefinitionJson(MODEL).read(ORDERS.getBytes(StandardCharsets.UTF_8));
        if (policyOrNull != null) {
            definition = definition.with(new ResourcePolicies(policyOrNull, null));
        }
        TreeMap<String, Table> tables = new TreeMap<>();
        tables.put("orders", new Table(1, "id", definition.ofExisting(), Table.Status.ACTIVE, null, NOW_MILLIS));
        return new Catalogue(1, tables);
    }
}
