package dev.tepui.operator.apply;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.admin.TableState;
import dev.tepui.crd.definition.EffectiveDefinition;
import dev.tepui.crd.kept.CreationRequest;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.TableSpec;
import dev.tepui.operator.desired.IndexList;
import dev.tepui.operator.desired.SpecChange;
import dev.tepui.operator.desired.SpecField;
import dev.tepui.operator.desired.SpecPolicy;
import dev.tepui.operator.desired.TableFromCreateTable;
import dev.tepui.operator.failure.FailureText;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.DeletionPolicy;
import dev.tepui.operator.naming.TableNames;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.observe.PoolTables;
import dev.tepui.operator.plan.pool.FieldOwners;
import dev.tepui.operator.plan.table.RequestedProtection;
import io.fabric8.kubernetes.api.model.StatusCause;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/**
 * Creates, updates and deletes Table resources on behalf of SDK requests that members forward. It reads from the API
 * server instead of a cache, because these calls are rare.
 */
public final class TableResources {
    /** The result of a request. */
    public sealed interface Result {
        /** The resource was created or updated, or its deletion was accepted. */
        record Done() implements Result {}

        /** A table with this name already exists. */
        record InUse(String message) implements Result {}

        /** The table does not exist. */
        record NotFound() implements Result {}

        /** The table has no resource, as after it was retained. The pool may change it directly. */
        record NoResource() implements Result {}

        /** The tenant has no room for another table. */
        record OverQuota(String message) implements Result {}

        /** The current resource policy is not the one that the request expected to replace. */
        record OtherPolicy() implements Result {}

        /** The API server or the table's deletion protection rejected the request. */
        record Rejected(int httpStatus, String message) implements Result {}
    }

    private static final String PROTECTED = "Resource cannot be deleted as it is currently protected against deletion."
            + " Disable deletion protection first.";
    /**
     * The prefix that the API server adds to a validation rule's message. Newer versions omit the value for objects.
     */
    private static final String CAUSE_PREFIX = "^Invalid value: ((\"[^\"]*\"|-?[0-9.]+|true|false): )?";

    /** The field manager for fields that are written on behalf of an SDK. */
    private static final String FIELD_MANAGER = "tepui-sdk";

    /**
     * Other clients may write the resource concurrently, as does this operator, which reports the progress of a new
     * table several times. Each failed attempt means that another write succeeded.
     */
    private static final int ATTEMPTS = 20;

    /** A member waits five seconds for the response. */
    private static final long REMOVAL_SECONDS = 3;

    /** Status codes of a patch that names the UID of a resource that no longer exists. */
    static final Set<Integer> GONE_OR_RECREATED = Set.of(404, 409, 422);

    private static final Logger LOG = Logger.getLogger(TableResources.class);

    private static final Result CONTENDED =
            unavailable("The Table resource keeps changing concurrently. Retry the request.");

    private final KubernetesClient client;
    private final PoolTables pools;
    private final Clock clock;
    private final TableQuotaGate quota;

    public TableResources(KubernetesClient client, PoolTables pools, Clock clock) {
        this.client = client;
        this.pools = pools;
        this.clock = clock;
        this.quota = new TableQuotaGate(client, pools);
    }

    /** Creates the resource. A retry of the request that created it succeeds too. */
    public Result create(ProvisioningRequest origin, TableSpec spec) {
        return catchRejection(() -> checkProtection(origin.tenancy(), spec)
                .orElseGet(() -> quota.admit(origin.tenancy(), spec.tableName, () -> tryCreate(origin, spec))));
    }

    /** Rejects a request whose table would not be created, and whose client would wait for it forever. */
    private Optional<Result> checkProtection(Tenancy tenancy, TableSpec spec) {
        EffectiveDefinition effective = EffectiveDefinition.of(spec);
        return pools.pool(tenancy)
                .map(pool -> new RequestedProtection(spec, effective, pool, tenancy).unavailableInPool())
                .filter(causes -> !causes.isEmpty())
                .map(causes -> new Result.Rejected(HttpURLConnection.HTTP_CONFLICT, String.join(" ", causes)));
    }

    /**
     * Changes fields of the resource.
     *
     * @param request the request in the form that {@link SpecChange#of} accepts
     */
    public Result update(ProvisioningRequest origin, String tableName, JsonNode request) {
        return catchRejection(() -> tryUpdate(origin, tableName, request));
    }

    public Result delete(ProvisioningRequest origin, String tableName) {
        return catchRejection(() -> tryDelete(origin, tableName));
    }

    /** Converts a rejection by the API server or an admission policy into a result. It is not an operator failure. */
    private static Result catchRejection(Supplier<Result> calls) {
        try {
            return calls.get();
        } catch (KubernetesClientException e) {
            return rejected(e);
        }
    }

    private Result tryCreate(ProvisioningRequest origin, TableSpec spec) {
        Tenancy tenancy = origin.tenancy();
        String tableName = spec.tableName;
        List<Table> present = all(tenancy, tableName);
        if (!present.isEmpty()) {
            boolean areTerminating = present.stream().allMatch(Table::isMarkedForDeletion);
            Optional<Result> taken = areTerminating
                    ? awaitRemoval(origin, present)
                    : Optional.of(resultForExisting(present.getFirst(), origin));
            if (taken.isPresent()) {
                return taken.get();
            }
        }
        // The plain name may be taken by a table whose name differs in case only.
        for (String name : List.of(TableNames.resourceName(tableName), TableNames.resourceNameWithHash(tableName))) {
            Table table = TableFromCreateTable.resource(tenancy, name, spec);
            origin.attempt().ifPresent(known -> known.recordOn(table, origin.fence()));
            Optional<Result> stale = checkStaleness(origin, table);
            if (stale.isPresent()) {
                return stale.get();
            }
            CreationRequest.mark(table, clock.instant());
            if (ApiWrites.tryCreate(table, client)) {
                return new Result.Done();
            }
            Optional<Table> other = find(tenancy, tableName);
            if (other.isPresent()) {
                return resultForExisting(other.get(), origin);
            }
        }
        return inUse(tableName);
    }

    /**
     * A resource outlives its table until the reconciler removes the finalizer, but clients may reuse the name as soon
     * as the table is gone.
     *
     * @return empty once the resources have been removed
     */
    private Optional<Result> awaitRemoval(ProvisioningRequest origin, List<Table> terminating) {
        String tableName = terminating.getFirst().getSpec().tableName;
        NodeResponse<TableState> inPool = pools.table(origin.tenancy(), tableName);
        if (inPool instanceof NodeResponse.Ok<TableState>) {
            return Optional.of(resultForExisting(terminating.getFirst(), origin));
        }
        if (inPool instanceof NodeResponse.Unreachable<TableState>(String message)) {
            return Optional.of(unavailable("The pool did not report whether the table still exists: " + message));
        }
        for (Table table : terminating) {
            String uid = table.getMetadata().getUid();
            try {
                client.resource(table)
                        .waitUntilCondition(
                                now -> now == null
                                        || !uid.equals(now.getMetadata().getUid()),
                                REMOVAL_SECONDS,
                                TimeUnit.SECONDS);
            } catch (KubernetesClientTimeoutException stillThere) {
                return Optional.of(notRemoved(table));
            }
        }
        return Optional.empty();
    }

    /** The client retries while this operator holds the resource. Another controller's finalizer may stay forever. */
    private static Result notRemoved(Table table) {
        String message = "The Table resource " + table.getMetadata().getName() + " in namespace "
                + table.getMetadata().getNamespace() + " is still being deleted. It has the finalizers "
                + String.join(", ", table.getFinalizers()) + ".";
        return table.hasFinalizer(TableNames.FINALIZER) ? unavailable(message) : new Result.InUse(message);
    }

    /**
     * Checks with the pool that no retry has superseded the request and that its table has not been recreated. Call it
     * after reading the resource, and write only over the version that was read: a retry that begins after the check
     * then either causes a conflict or finds the change made.
     *
     * @return empty when the request may be executed
     */
    private Optional<Result> checkStaleness(ProvisioningRequest origin, Table resource) {
        if (origin.fence().isEmpty() && origin.tableId().isEmpty()) {
            return Optional.empty();
        }
        String tableName = resource.getSpec().tableName;
        return switch (pools.checkFence(origin.tenancy(), tableName, origin.fence())) {
            case NodeResponse.Ok<TableState>(TableState state) -> mismatch(origin, resource, state);
            case NodeResponse.NotFound<TableState> none -> origin.tableId().map(id -> new Result.NotFound());
            case NodeResponse.Unreachable<TableState>(String message) -> unconfirmed(tableName, message);
            case NodeResponse.Conflict<TableState>(String message) -> unconfirmed(tableName, message);
            case NodeResponse.Invalid<TableState>(String message) -> unconfirmed(tableName, message);
        };
    }

    private static Optional<Result> mismatch(ProvisioningRequest origin, Table resource, TableState state) {
        if (origin.tableId().isEmpty()) {
            // A creation. If another attempt has just created the table, the conflict on the resource reveals that.
            return Optional.empty();
        }
        // A resource that does not own a table that is being deleted waits to create the next table of that name.
        boolean isOfNextTable =
                state.isDeleting() && !resource.getMetadata().getUid().equals(state.resource());
        return state.hasOrReplaces(origin.tableId().get()) && !isOfNextTable
                ? Optional.empty()
                : Optional.of(new Result.NotFound());
    }

    private static Optional<Result> unconfirmed(String tableName, String reason) {
        LOG.infof("provisioning request was not executed table=%s reason=%s", tableName, reason);
        return Optional.of(unavailable("The pool did not confirm the request: " + reason));
    }

    private static Result unavailable(String message) {
        return new Result.Rejected(HttpURLConnection.HTTP_UNAVAILABLE, message);
    }

    private Result resultForExisting(Table table, ProvisioningRequest origin) {
        if (origin.attempt().filter(known -> known.isRetryFor(table)).isEmpty()) {
            return inUse(table.getSpec().tableName);
        }
        return SdkCreation.tryAdopt(table, origin, client) ? new Result.Done() : CONTENDED;
    }

    private Result tryUpdate(ProvisioningRequest origin, String tableName, JsonNode request) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Optional<Table> found = find(origin.tenancy(), tableName);
            if (found.isEmpty()) {
                return new Result.NoResource();
            }
            Table table = found.get();
            Optional<Result> stale = checkStaleness(origin, table);
            if (stale.isPresent()) {
                return stale.get();
            }
            Optional<IndexList> unsaid = IndexList.findUnspecified(table, request);
            if (unsaid.isPresent()) {
                return new Result.Rejected(
                        HttpURLConnection.HTTP_CONFLICT, unspecifiedIndexesMessage(table, unsaid.get()));
            }
            if (SpecPolicy.all(request).stream().anyMatch(policy -> policy.isUnexpected(table.getSpec()))) {
                return new Result.OtherPolicy();
            }
            SpecChange change = SpecChange.of(table.getSpec(), request, field -> isApplied(table, field));
            for (SpecField field : change.fields()) {
                Optional<String> owner = FieldOwners.of(table, field);
                if (owner.isPresent()) {
                    return new Result.Rejected(
                            HttpURLConnection.HTTP_CONFLICT, ownedFieldMessage(table, field, owner.get()));
                }
            }
            if (tryPatch(table, change)) {
                return new Result.Done();
            }
        }
        return CONTENDED;
    }

    private static boolean isApplied(Table table, SpecField field) {
        return FieldOwners.of(table, field).isPresent();
    }

    private static String unspecifiedIndexesMessage(Table table, IndexList list) {
        return managedBy(table) + ", which has indexes that its spec." + list.field() + " does not list. List them"
                + " there.";
    }

    private static String ownedFieldMessage(Table table, SpecField field, String owner) {
        return managedBy(table) + ", whose " + field + " is applied by " + owner + ". Change it there.";
    }

    private static String managedBy(Table table) {
        return "The table is managed by the Table resource "
                + table.getMetadata().getName() + " in namespace "
                + table.getMetadata().getNamespace();
    }

    /** Returns false if the resource was modified concurrently. */
    private boolean tryPatch(Table table, SpecChange change) {
        return change.patch().isEmpty() || new FieldEdit(FIELD_MANAGER, "spec", change.patch()).tryWrite(table, client);
    }

    private Result tryDelete(ProvisioningRequest origin, String tableName) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            List<Table> found = all(origin.tenancy(), tableName);
            if (found.isEmpty()) {
                return new Result.NoResource();
            }
            Table table = found.getFirst();
            Optional<Result> rejection = checkStaleness(origin, table).or(() -> obstacleToDeletion(found));
            if (rejection.isPresent()) {
                return rejection.get();
            }
            if (ApiWrites.tryDelete(
                    table, Annotations.DELETED_BY_SDK, clock.instant().toString(), client)) {
                return new Result.Done();
            }
        }
        return CONTENDED;
    }

    private static Optional<Result> obstacleToDeletion(List<Table> found) {
        Table table = found.getFirst();
        if (found.size() > 1) {
            return Optional.of(new Result.Rejected(
                    HttpURLConnection.HTTP_CONFLICT,
                    "The Table resources " + table.getMetadata().getName() + " and "
                            + found.get(1).getMetadata().getName() + " in namespace "
                            + table.getMetadata().getNamespace()
                            + " both have this tableName, so one adopts the table when the other is deleted."
                            + " Delete both resources in Kubernetes."));
        }
        if (Boolean.TRUE.equals(table.getSpec().deletionProtectionEnabled)) {
            return Optional.of(new Result.Rejected(HttpURLConnection.HTTP_CONFLICT, PROTECTED));
        }
        if (Annotations.retains(table.getMetadata().getAnnotations())) {
            return Optional.of(new Result.Rejected(
                    HttpURLConnection.HTTP_CONFLICT,
                    "The Table resource " + table.getMetadata().getName() + " has deletion-policy retain."));
        }
        return DeletionPolicy.problem(table)
                .map(problem ->
                        new Result.Rejected(HttpURLConnection.HTTP_CONFLICT, managedBy(table) + ". " + problem));
    }

    private Optional<Table> find(Tenancy tenancy, String tableName) {
        return all(tenancy, tableName).stream().findFirst();
    }

    /** Returns the resources for a table name. The one that owns the table is first; the others are waiting for it. */
    private List<Table> all(Tenancy tenancy, String tableName) {
        return client.resources(Table.class).inNamespace(tenancy.namespace()).list().getItems().stream()
                .filter(table -> table.getSpec().tableName.equals(tableName))
                .filter(table -> Tenancy.of(table).equals(tenancy))
                .sorted(Comparator.comparing(table -> table.getStatus() == null || table.getStatus().tableID == null))
                .toList();
    }

    private static Result inUse(String tableName) {
        return new Result.InUse("Table already exists: " + tableName);
    }

    private static Result rejected(KubernetesClientException e) {
        Optional<String> cause = Optional.ofNullable(e.getStatus())
                .map(status -> status.getDetails())
                .flatMap(details -> details.getCauses().stream().findFirst())
                .map(StatusCause::getMessage)
                .map(message -> message.replaceFirst(CAUSE_PREFIX, ""));
        String message = cause.orElseGet(() -> FailureText.ofRejection(e));
        // Without a response, the code is 0 or -1.
        int code = e.getCode() > 0 ? e.getCode() : HttpURLConnection.HTTP_UNAVAILABLE;
        if (code >= HttpURLConnection.HTTP_INTERNAL_ERROR) {
            LOG.warnf("the API server failed to execute an SDK request status=%d reason=%s", code, message);
        }
        return new Result.Rejected(code, message);
    }
}
