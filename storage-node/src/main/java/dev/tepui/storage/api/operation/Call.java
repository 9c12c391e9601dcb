package dev.tepui.storage.api.operation;

import dev.tepui.storage.model.catalogue.Tenants;
import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.identity.Caller;
import dev.tepui.storage.model.pool.Fence;
import dev.tepui.storage.pool.request.admission.Admission;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.task.Timeline;
import dev.tepui.storage.wire.shape.Structure;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.zip.CRC32C;

/**
 * The context of one API request while the node processes it: caller, parsed request, retry identity, authorization
 * state and usage reporting. Not thread-safe: use it from one thread at a time.
 */
public final class Call {
    private final Caller caller;
    private final Structure request;
    private final byte[] body;
    private final ReadMemoryAllowance allowance;
    private final TableUsageObserver usage;
    private AccountScope scope;
    private Timeline timeline = Timeline.NONE;
    private Invocation invocation;
    /** Null for a request that is not subject to admission. */
    private RequestAdmission admission;
    /** Null if the request cannot have statements. */
    private Operation operation;
    /** Null until they are needed. */
    private List<RequestStatement> statements;
    /** Null if the request is authorized regardless of the items that it accesses. */
    private PlanAuthorizer planAuthorizer;

    private volatile boolean hasAuthorizedPlan;
    private volatile Fence fence;

    /** The body's checksum, cached because batch bodies are large; null until first use. */
    private Integer checksum;

    private volatile String table;

    private volatile CacheUse cache = CacheUse.NONE;

    /**
     * @param body the request body as it was received
     * @param usage is notified of the capacity that the request consumes
     */
    public Call(
            Caller caller, Structure request, byte[] body, ReadMemoryAllowance allowance, TableUsageObserver usage) {
        this.caller = caller;
        this.scope = AccountScope.confinedTo(caller.principal().account());
        this.request = request;
        this.body = body;
        this.allowance = allowance;
        this.usage = usage;
    }

    /**
     * Sets the invocation that identifies the request's retries; null if there is none. Call before the operation
     * starts.
     */
    public void setInvocation(Invocation invocationOrNull) {
        this.invocation = invocationOrNull;
    }

    /**
     * Identifies the client's attempt to write an item, which the request writes only once; null if attempts are
     * indistinguishable.
     */
    public Attempt attempt(ItemKey item) {
        return invocation != null
                ? attempt(attemptName().putInt(item.table()).putBytes(item.key().array()))
                : null;
    }

    /**
     * Identifies the client's attempt at one step of the request.
     *
     * @return null if attempts are indistinguishable
     */
    public Attempt attempt(String step) {
        return invocation != null ? attempt(attemptName().putString(step)) : null;
    }

    /** Makes the number of the client's attempt the fencing token of all steps that follow. */
    public void enableFence() {
        fence = invocation == null
                ? null
                : new Fence(UUID.nameUUIDFromBytes(attemptName().toByteArray()), invocation.attempt());
    }

    /** The fence of a control-plane request; null for other requests and if attempts are indistinguishable. */
    public Fence fence() {
        return fence;
    }

    /**
     * Includes the body's checksum, so that a client that reuses an ID does not get the response to another request.
     */
    private BinaryWriter attemptName() {
        Integer known = checksum;
        if (known == null) {
            CRC32C sum = new CRC32C();
            sum.update(body, 0, body.length);
            known = (int) sum.getValue();
            checksum = known;
        }
        return new BinaryWriter(128)
                .putString(account().qualify(invocation.id()))
                .putString(request.shape().name())
                .putInt(known)
                .putInt(body.length);
    }

    private Attempt attempt(BinaryWriter name) {
        return new Attempt(UUID.nameUUIDFromBytes(name.toByteArray()), invocation.attempt(), fence);
    }

    public Timeline timeline() {
        return timeline;
    }

    /** The sender of the request. */
    public Caller caller() {
        return caller;
    }

    /** The caller's account. */
    public Account account() {
        return scope.account();
    }

    public AccountScope scope() {
        return scope;
    }

    /** Lets ARNs refer to other accounts. Call it only before an authorization that is enforced. */
    public void widenScope(Tenants tenants) {
        scope = new AccountScope(account(), tenants);
    }

    /** The stored name of the table in the request's TableName. */
    public String tableName() {
        return scope.table(request.string("TableName"));
    }

    /** The request, validated against its shape. */
    public Structure request() {
        return request;
    }

    /** The request body as it was received. Must not be modified. */
    public byte[] body() {
        return body;
    }

    /** Sets the operation that compiles the request's {@link #statements}. */
    public void setOperation(Operation compiler) {
        operation = compiler;
    }

    /** The PartiQL statements of the request, compiled on first use; empty for other operations. */
    public List<RequestStatement> statements() {
        if (statements == null) {
            statements = operation == null ? List.of() : operation.compile(request);
        }
        return statements;
    }

    /** Requires the operation to have its plans authorized before it executes them. Call before it starts. */
    public void requirePlanAuthorization(PlanAuthorizer authorizer) {
        planAuthorizer = authorizer;
    }

    /** Whether the request has passed the first step of authorization, and its plans decide the rest. */
    public boolean requiresPlanAuthorization() {
        return planAuthorizer != null;
    }

    /** Lets the request read from or invalidate the member's cache. Call before the operation starts. */
    public void useCache(CacheUse use) {
        cache = use;
    }

    public CacheUse cache() {
        return cache;
    }

    /** Makes the request's access to items wait for admission. Call before the operation starts. */
    public RequestAdmission requireAdmission(Admission member, RequestOrigin origin, Timeline time) {
        timeline = time;
        admission = new RequestAdmission(member, origin, usage, time);
        return admission;
    }

    /**
     * Runs {@code execution} once its plans are authorized and the request is admitted. Every access to items goes
     * through this method.
     *
     * @param plans is called only if a policy has conditions on items, or if the response is to be cached
     */
    public <T> CompletionStage<T> execute(
            TableDemand demand, Supplier<List<ItemPlan>> plans, Supplier<CompletionStage<T>> execution) {
        cache.recordPlans(demand, plans);
        return authorize(plans, () -> admit(demand, execution));
    }

    /** Runs {@code execution} once the request is admitted. */
    public <T> CompletionStage<T> admit(TableDemand demand, Supplier<CompletionStage<T>> execution) {
        return admission == null ? execution.get() : admission.run(demand, execution);
    }

    /** Runs {@code execution} once its plans are authorized. */
    public <T> CompletionStage<T> authorize(Supplier<List<ItemPlan>> plans, Supplier<CompletionStage<T>> execution) {
        if (planAuthorizer == null) {
            return execution.get();
        }
        return planAuthorizer.authorize(plans.get()).thenCompose(authorized -> {
            hasAuthorizedPlan = true;
            return execution.get();
        });
    }

    /** Fails closed if an operation accesses items without {@link #execute}. */
    public void checkAuthorized() {
        if (planAuthorizer != null && !hasAuthorizedPlan) {
            throw new IllegalStateException(request.shape().name() + " accesses items without an authorized plan");
        }
    }

    /** Returns a reader on {@code groups} that charges its results to this request's memory. */
    public MeteredReads reads(Groups groups) {
        checkAuthorized();
        return new MeteredReads(groups.timedBy(timeline), cache, bytes -> {
            allowance.take(bytes);
            if (admission != null) {
                admission.recordRead(bytes);
            }
        });
    }

    /** Records the capacity of one read from a table. */
    public void recordRead(TableAccess table, CapacityUnits units) {
        recordRead(table, units, 1);
    }

    /** Records the capacity of reads from a table. {@code reads} is the number of reads that were admitted. */
    public void recordRead(TableAccess table, CapacityUnits units, int reads) {
        String name = table.definition().name();
        if (units.withoutGlobal() > 0) {
            usage.read(name, "", units.withoutGlobal());
        }
        units.global().forEach((index, taken) -> usage.read(name, index, taken));
        table.admission().settleReads(units, reads);
    }

    /** Records consumed write units. Those of global secondary indexes are not known yet. */
    public void recordWrite(TableAccess table, double units) {
        usage.written(table.definition().name(), units);
    }

    /** Records the number of items in the response. */
    public void recordReturnedItems(TableAccess table, int items) {
        usage.returned(table.definition().name(), items);
    }

    /** Records that a part of the request was throttled; see {@link TableUsageObserver#throttled}. */
    void recordThrottled(String table, String indexOrNull, String reason) {
        usage.throttled(table, indexOrNull == null ? "" : indexOrNull, reason);
    }

    /** Records a conflict with a transaction that has locked one of the table's items. */
    public void recordTransactionConflict(TableAccess table) {
        usage.conflicted(table.definition().name(), 1);
    }

    /**
     * The request's table, or null. Only existing tables are named, because the name becomes a metric label and clients
     * must not be able to invent labels.
     */
    public String table() {
        return table;
    }

    /** Sets the request's table: an existing one, or null if the request uses several. */
    public void table(String name) {
        table = name;
    }
}
