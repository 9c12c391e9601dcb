package dev.tepui.operator.apply;

import dev.tepui.admin.RecoveryState;
import dev.tepui.admin.TableState;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.TableSpec;
import dev.tepui.operator.desired.TableFromCreateTable;
import dev.tepui.operator.naming.TableNames;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.nodeclient.NodeClient;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.nodeclient.PoolAccess;
import dev.tepui.operator.nodeclient.TableDeclaration;
import dev.tepui.operator.nodeclient.TableOwner;
import dev.tepui.operator.observe.ObservedTable;
import dev.tepui.operator.plan.pool.TakeoverPlan;
import dev.tepui.operator.plan.table.PlaceholderPlan;
import dev.tepui.operator.plan.table.RestorePlan;
import dev.tepui.operator.plan.table.TableDeletion;
import dev.tepui.operator.plan.table.TablePlan;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Optional;
import org.jboss.logging.Logger;

/** Executes the plan for a Table: creates its default pool, or declares or deletes the table in the pool. */
public final class TableApplier {
    private static final Logger LOG = Logger.getLogger(TableApplier.class);

    private final NodeClient nodes;

    public TableApplier(NodeClient nodes) {
        this.nodes = nodes;
    }

    /** Deletes a resource that a delayed CreateTable has created, instead of creating its table. */
    public boolean tryDiscard(Table table, TablePlan plan, KubernetesClient client) {
        return plan instanceof TablePlan.Declare declare
                && declare.before().isEmpty()
                && SdkCreation.tryDiscard(
                        table,
                        fence -> nodes.checkFence(
                                declare.access(), declare.table().name(), Optional.of(fence)),
                        client);
    }

    /** Executes the plan. Returns the pool's response if the plan included a call to the pool. */
    public Optional<NodeResponse<TableState>> perform(TablePlan plan, KubernetesClient client) {
        return switch (plan) {
            case TablePlan.CreatePool create -> {
                createPool(create.pool(), client);
                yield Optional.empty();
            }
            case TablePlan.Bind bind -> {
                SharedPoolBinder.bind(bind.table(), bind.pool(), client);
                yield Optional.empty();
            }
            case TablePlan.Declare declare -> {
                LOG.infof(
                        "creating or updating a table pool=%s table=%s",
                        declare.access().pool(), declare.table().name());
                yield Optional.of(nodes.putTable(declare.access(), declare.table()));
            }
            case TablePlan.Wait wait -> Optional.empty();
            case TablePlan.Keep keep -> Optional.empty();
            case TablePlan.NameInUse taken -> Optional.empty();
            case TablePlan.Unprotected unprotected -> Optional.empty();
        };
    }

    /** The pool's response, if the plan sends it a request. */
    public Optional<NodeResponse<TableState>> perform(RestorePlan plan) {
        return switch (plan) {
            case RestorePlan.Begin(var access, var name, var id, var source) ->
                Optional.of(nodes.restoreInPlace(access, name, id, source));
            case RestorePlan.Cancel(var access, var name) -> {
                LOG.infof("cancelling restore in place table=%s", name);
                yield Optional.of(nodes.cancelRestoreInPlace(access, name));
            }
            case RestorePlan.None none -> Optional.empty();
        };
    }

    /** Executes the plan, and returns what then holds for the table. The next reconciliation retries a failure. */
    public PlaceholderPlan perform(PlaceholderPlan plan, ObservedTable observed) {
        String name = observed.tableName();
        switch (plan) {
            case PlaceholderPlan.Remove(var ifWritten) -> {
                NodeResponse<Void> response =
                        nodes.removePlaceholder(observed.access().orElseThrow(), name);
                LOG.infof("removing an empty table for its recovery table=%s result=%s", name, response.describe());
                return response instanceof NodeResponse.Conflict ? perform(ifWritten, observed) : plan;
            }
            case PlaceholderPlan.Skip(var lostPools)
            when tryReopen(observed) ->
                putRecovery(observed.access().orElseThrow(), new TakeoverPlan(lostPools, List.of(name), List.of()));
            case PlaceholderPlan.Keep keep -> tryReopen(observed);
            default -> {}
        }
        return plan;
    }

    private boolean tryReopen(ObservedTable observed) {
        NodeResponse<Void> response = nodes.reopenPlaceholder(observed.access().orElseThrow(), observed.tableName());
        if (!(response instanceof NodeResponse.Ok)) {
            LOG.warnf("cannot reopen a table table=%s reason=%s", observed.tableName(), response.describe());
        }
        return response instanceof NodeResponse.Ok;
    }

    /** Deletes the table in the pool and returns the pool's response. */
    public NodeResponse<?> perform(TableDeletion.Delete delete) {
        if (delete.unprotect().isPresent()) {
            NodeResponse<TableState> unprotected = nodes.putTable(
                    delete.access(),
                    new TableDeclaration(
                            delete.tableName(),
                            TableOwner.of(delete.resource()),
                            delete.unprotect().get(),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty()));
            if (!(unprotected instanceof NodeResponse.Ok<TableState>)) {
                return unprotected;
            }
        }
        LOG.infof(
                "deleting a table pool=%s table=%s kept=%s",
                delete.access().pool(), delete.tableName(), delete.keep().isPresent());
        return delete.keep().isPresent()
                ? nodes.keep(delete.access(), delete.keep().get())
                : nodes.deleteTable(delete.access(), delete.tableName(), delete.resource(), delete.discardsWrites());
    }

    /** Changes the sinks of a deleted table. Returns why the pool has not confirmed that. */
    public Optional<String> perform(TableDeletion.Drain drain) {
        return drain.change().flatMap(change -> {
            LOG.infof(
                    "updating the sinks of a deleted table pool=%s table=%s",
                    drain.access().pool(), change.name());
            NodeResponse<TableState> response = nodes.putTable(drain.access(), change);
            return response instanceof NodeResponse.Ok ? Optional.empty() : Optional.of(response.describe());
        });
    }

    /** Sends the administrator's decisions to a recovering pool. The next reconciliation retries a failure. */
    public void putRecovery(PoolAccess access, TakeoverPlan plan) {
        NodeResponse<RecoveryState> response = nodes.putRecovery(access, plan.lostPools(), plan.skip());
        if (response instanceof NodeResponse.Ok<RecoveryState>) {
            LOG.infof(
                    "updated the recovery settings pool=%s lostPools=%s skipped=%s",
                    access.pool(), plan.lostPools(), plan.skip());
        } else {
            LOG.warnf("cannot update the recovery settings pool=%s reason=%s", access.pool(), response.describe());
        }
    }

    /** Creates the Table resource of a held table, as for an SDK's CreateTable. */
    public static void createResource(Tenancy tenancy, TableSpec spec, KubernetesClient client) {
        String table = spec.tableName;
        for (String name : List.of(TableNames.resourceName(table), TableNames.resourceNameWithHash(table))) {
            Table resource = TableFromCreateTable.resource(tenancy, name, spec);
            if (ApiWrites.tryCreate(resource, client)) {
                LOG.infof("created the resource of a held table table=%s resource=%s", table, name);
                return;
            }
            Table other = client.resource(resource).get();
            if (other == null || table.equals(other.getSpec().tableName) && tenancy.equals(Tenancy.of(other))) {
                return;
            }
        }
        LOG.warnf("cannot create the resource of a held table, because its names are taken table=%s", table);
    }

    /** A pool that was created concurrently is not modified. */
    private static void createPool(StoragePool pool, KubernetesClient client) {
        if (ApiWrites.tryCreate(pool, client)) {
            LOG.infof(
                    "created the default pool namespace=%s", pool.getMetadata().getNamespace());
        }
    }
}
