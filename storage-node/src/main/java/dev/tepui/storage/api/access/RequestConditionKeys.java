package dev.tepui.storage.api.access;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.ItemPlan;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Numbers;
import dev.tepui.storage.model.policy.ConditionKey;
import dev.tepui.storage.model.policy.PolicyRequest;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition.Tag;
import dev.tepui.storage.wire.shape.Structure;
import java.util.Base64;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Supplies the values of the policy condition keys for one required permission of a request. Each value is computed on
 * first use and cached. Not thread-safe.
 */
final class RequestConditionKeys implements PolicyRequest.Keys {
    private static final Set<String> TRANSACTIONS =
            Set.of("TransactGetItems", "TransactWriteItems", "ExecuteTransaction");

    private static final String ALL_ATTRIBUTES = "ALL_ATTRIBUTES";

    /** Actions without a plan that return or copy whole items. */
    private static final Set<String> OF_WHOLE_ITEMS = Set.of(
            "dynamodb:ExportTableToPointInTime",
            "dynamodb:GetRecords",
            "dynamodb:RestoreTableFromBackup",
            "dynamodb:RestoreTableToPointInTime");

    /**
     * What all permissions of one request share.
     *
     * @param operation the operation's name, as in {@code Operations.Entry}
     * @param nowMillis the current time in epoch milliseconds
     */
    record Context(String operation, Call call, long nowMillis) {}

    private final String operation;
    private final Call call;
    private final RequiredPermission demand;
    private final Table table;
    private final boolean awaitsPlan;
    private final long nowMillis;
    private final Map<ConditionKey, List<String>> found = new EnumMap<>(ConditionKey.class);
    private boolean needsPlan;

    /**
     * Creates the keys of one permission.
     *
     * @param tableOrNull the table that the permission's resource is or belongs to; null if there is none
     * @param awaitsPlan whether the operation has yet to compile the plan for this permission
     */
    RequestConditionKeys(Context context, RequiredPermission demand, Table tableOrNull, boolean awaitsPlan) {
        this.operation = context.operation();
        this.call = context.call();
        this.table = tableOrNull;
        this.demand = demand;
        this.awaitsPlan = awaitsPlan;
        this.nowMillis = context.nowMillis();
    }

    /** Whether a policy has asked for a key that only the plan can supply. */
    boolean needsPlan() {
        return needsPlan;
    }

    @Override
    public boolean isPending(ConditionKey key) {
        boolean isPending = awaitsPlan && key.isOfPlan();
        needsPlan |= isPending;
        return isPending;
    }

    @Override
    public List<String> values(ConditionKey key) {
        if (isPending(key)) {
            return List.of();
        }
        List<String> values = found.get(key);
        if (values == null) {
            values = find(key);
            found.put(key, values);
        }
        return values;
    }

    @Override
    public List<Tag> tags(ConditionKey key) {
        if (key == ConditionKey.REQUEST_TAG) {
            return RequestTags.added(call.request());
        }
        if (key == ConditionKey.PRINCIPAL_TAG) {
            return ofCaller().tags(key);
        }
        return table == null ? List.of() : table.definition().options().tags();
    }

    private CallerConditionKeys ofCaller() {
        return new CallerConditionKeys(call.caller(), nowMillis, List.of());
    }

    private List<String> find(ConditionKey key) {

        ItemPlan plan = demand.plan();
        return switch (key) {
            case LEADING_KEYS, FIRST_PARTITION_KEY_VALUES -> partitionKeys(0);
            case SECOND_PARTITION_KEY_VALUES -> partitionKeys(1);
            case THIRD_PARTITION_KEY_VALUES -> partitionKeys(2);
            case FOURTH_PARTITION_KEY_VALUES -> partitionKeys(3);
            case ATTRIBUTES -> plan == null ? List.of() : List.copyOf(plan.attributes());
            case SELECT -> one(select(plan));
            case RETURN_VALUES -> one(returnValues(plan));
            case RETURN_CONSUMED_CAPACITY -> one(parameter("ReturnConsumedCapacity"));
            case ENCLOSING_OPERATION -> one(TRANSACTIONS.contains(operation) ? operation : null);
            case FULL_TABLE_SCAN ->
                one(
                        plan != null
                                        && plan.kind() == ItemPlan.Kind.READ
                                        && demand.action().equals("dynamodb:PartiQLSelect")
                                ? plan.partitionKeys().isEmpty()
                                : null);
            case PRINCIPAL_ARN,
                    NAMESPACE,
                    SERVICE_ACCOUNT,
                    USER_NAME,
                    USER_ID,
                    SOURCE_IP,
                    SECURE_TRANSPORT,
                    CURRENT_TIME -> ofCaller().values(key);
            case TAG_KEYS -> RequestTags.keys(call.request());
            case RESOURCE_TAG, REQUEST_TAG, PRINCIPAL_TAG ->
                throw new IllegalArgumentException(key.text() + " needs a tag key");
        };
    }

    private static List<String> one(Object valueOrNull) {
        return valueOrNull == null ? List.of() : List.of(valueOrNull.toString());
    }

    private String select(ItemPlan planOrNull) {
        if (planOrNull == null) {
            return OF_WHOLE_ITEMS.contains(demand.action()) ? ALL_ATTRIBUTES : null;
        }
        return switch (planOrNull.kind()) {
            case READ -> planOrNull.returned();
            // A check is granted like a read, and its failure can return the whole item.
            case CHECK -> planOrNull.returned() == null ? null : ALL_ATTRIBUTES;
            case PUT, UPDATE, DELETE -> null;
        };
    }

    /** IAM distinguishes an explicit NONE from an absent parameter, although both return nothing. */
    private String returnValues(ItemPlan planOrNull) {
        if (planOrNull == null || planOrNull.kind() == ItemPlan.Kind.READ) {
            return null;
        }
        return planOrNull.returned() == null ? parameter("ReturnValues") : planOrNull.returned();
    }

    private String parameter(String name) {
        Structure request = call.request();
        return request.shape().member(name) == null ? null : request.string(name);
    }

    private List<String> partitionKeys(int position) {
        return demand.plan() == null
                ? List.of()
                : demand.plan().partitionKeys().stream()
                        .filter(key -> key.size() > position)
                        .map(key -> text(key.get(position)))
                        .toList();
    }

    private static String text(AttributeValue key) {
        return switch (key) {
            case AttributeValue.S(var text) -> text;
            case AttributeValue.N(var number) -> Numbers.text(number);
            case AttributeValue.B(var bytes) -> Base64.getEncoder().encodeToString(bytes.array());
            default -> throw new IllegalArgumentException("A key cannot have the type " + key.typeName());
        };
    }
}
