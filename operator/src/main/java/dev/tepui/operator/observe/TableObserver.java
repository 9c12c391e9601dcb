package dev.tepui.operator.observe;

import dev.tepui.admin.BackupState;
import dev.tepui.admin.Bodies;
import dev.tepui.admin.RecoveryState;
import dev.tepui.admin.TableState;
import dev.tepui.crd.v1alpha1.Backup;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.RecoverySettings;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.nodeclient.NodeClient;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.nodeclient.PoolAccess;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Observes the state of a Table: its pool from the informer cache, and the table from the pool's admin API. */
public final class TableObserver {
    private final NodeClient nodes;
    private final AdminTokens tokens;
    private final NamespaceClaims claims;
    private final ResourceRename renaming;
    private final boolean zonesAreKnown;
    private final EarlierDataObserver earlierData;
    private final NamespaceIdentities namespaces = new NamespaceIdentities();

    /**
     * @param zonesAreKnown whether the zones of default pools are configured, so that the cluster's zones need not be
     *     read
     */
    public TableObserver(
            NodeClient nodes,
            AdminTokens tokens,
            NamespaceClaims claims,
            ResourceRename renaming,
            boolean zonesAreKnown,
            Clock clock) {
        this.nodes = nodes;
        this.tokens = tokens;
        this.claims = claims;
        this.renaming = renaming;
        this.zonesAreKnown = zonesAreKnown;
        this.earlierData = new EarlierDataObserver(clock);
    }

    /** Whether another operator manages the Table or GlobalTable. */
    public boolean isManagedByAnotherOperator(HasMetadata table) {
        return claims.isClaimedByAnother(table);
    }

    /** The pool that a Table names, or the default pool of its namespace. */
    public static PoolNames poolOf(Table table) {
        return Tenancy.of(table).pool();
    }

    /** Asks the pool for the table's state, unless that is {@code listed}. */
    public ObservedTable observe(Table table, Optional<TableState> listed, Context<Table> context) {
        Tenancy tenancy = Tenancy.of(table);
        PoolNames names = tenancy.pool();
        Optional<StoragePool> pool = context.getSecondaryResourcesAsStream(StoragePool.class)
                .filter(candidate -> PoolNames.of(candidate).equals(names))
                .findFirst();
        Optional<PoolAccess> access = pool.flatMap(found -> access(found, tenancy, table, context.getClient()));
        boolean cascading = CascadingDeletion.keepsDataOf(
                table, () -> access.filter(found -> isProtected(found, table)).isPresent(), context.getClient());
        // Members that are being stopped respond late or never, and their response is not needed.
        Optional<NodeResponse<TableState>> inPool = access.filter(
                        found -> pool.filter(Member::haveSupportedVersion).isPresent() && !cascading)
                .map(found -> listed.<NodeResponse<TableState>>map(NodeResponse.Ok::new)
                        .orElseGet(() -> nodes.table(found, table.getSpec().tableName)));
        boolean defaultPoolMissing =
                pool.isEmpty() && !tenancy.isTenant() && PoolNames.DEFAULT_POOL.equals(names.name());
        EarlierData earlier = defaultPoolMissing && !table.isMarkedForDeletion()
                ? earlierData.observe(names, context.getPrimaryCache().list(names.namespace()), context.getClient())
                : EarlierData.NONE;
        ClusterTopology topology = defaultPoolMissing && !earlier.exists() && !zonesAreKnown
                ? ClusterTopology.of(context.getClient().nodes().list().getItems())
                : ClusterTopology.NOT_READ;
        ConflictingTables namesakes = conflictingTables(table, inPool, context);
        Optional<RestoreOrigin> origin = inPool.flatMap(response -> response instanceof NodeResponse.NotFound
                        && CloneOrigin.isClone(table)
                ? Optional.of(new CloneOrigin(
                                table,
                                new CloneSources(table.getSpec().restoreFrom.namespace(), context))
                        .resolve())
                : RestoreOrigin.of(
                        table,
                        response,
                        new LiveSources(tenancy.namespace(), context.getClient(), nodes, access.orElseThrow())));
        return new ObservedTable(
                table, names, pool, access, inPool, namesakes, cascading, earlier, topology, origin, Map.of());
    }

    private boolean isProtected(PoolAccess access, Table table) {
        return nodes.table(access, table.getSpec().tableName) instanceof NodeResponse.Ok<TableState>(TableState state)
                && state.definition().path("DeletionProtectionEnabled").asBoolean();
    }

    /** How to reach a pool's members; empty while it has no token. */
    public Optional<PoolAccess> access(StoragePool pool, Tenancy tenancy) {
        return tokens.access(pool, tenancy);
    }

    /** Like {@link #access(StoragePool, Tenancy)}, but empty for an object of a later namespace with that name. */
    public Optional<PoolAccess> access(StoragePool pool, Tenancy tenancy, HasMetadata object, KubernetesClient client) {
        return access(pool, tenancy).filter(found -> namespaces.mayUse(object, found, client));
    }

    /** A namespace's tables in a pool; none while it does not respond. */
    public List<TableState> tables(StoragePool pool, Tenancy tenancy) {
        return access(pool, tenancy)
                .filter(any -> Member.haveSupportedVersion(pool))
                .flatMap(found -> nodes.tables(found).result())
                .orElse(List.of());
    }

    /** All tables that a pool holds back. */
    public NodeResponse<RecoveryState> recovery(PoolAccess access) {
        return nodes.recovery(access, Optional.empty());
    }

    /** Whether the pool holds a table back. Empty unless the table is missing; NotFound without an object store. */
    public Optional<NodeResponse<RecoveryState>> recovery(ObservedTable observed) {
        return observed.inPool()
                .filter(NodeResponse.NotFound.class::isInstance)
                .map(missing -> observed.pool().orElseThrow().getSpec().objectStore == null
                        ? new NodeResponse.NotFound<>()
                        : nodes.recovery(observed.access().orElseThrow(), Optional.of(observed.tableName())));
    }

    /** Whether the pool holds back a table that exists. Empty unless its status shows that it holds any. */
    public Optional<NodeResponse<RecoveryState>> placeholder(ObservedTable observed) {
        return observed.inPool()
                .filter(NodeResponse.Ok.class::isInstance)
                .flatMap(exists -> observed.pool())
                .filter(RecoverySettings::isRecovering)
                .map(pool -> nodes.recovery(observed.access().orElseThrow(), Optional.of(observed.tableName())));
    }

    /** Reads from the API server instead of a cache, because a table is restored only once. */
    private record LiveSources(String namespace, KubernetesClient client, NodeClient nodes, PoolAccess access)
            implements RestoreOrigin.Sources {
        @Override
        public Optional<Backup> backup(String name) {
            return get(Backup.class, name);
        }

        @Override
        public Optional<Table> table(String name) {
            return get(Table.class, name);
        }

        @Override
        public NodeResponse<List<BackupState>> backups() {
            return nodes.backups(access);
        }

        private <T extends HasMetadata> Optional<T> get(Class<T> type, String name) {
            return Optional.ofNullable(
                    client.resources(type).inNamespace(namespace).withName(name).get());
        }
    }

    /** Takes Tables from the cache, so a namespace that this operator does not manage has none. */
    private final class CloneSources implements CloneOrigin.Sources {
        private final String namespace;
        private final Context<Table> context;

        CloneSources(String namespace, Context<Table> context) {
            this.namespace = namespace;
            this.context = context;
        }

        @Override
        public Stream<Table> tables() {
            return context.getPrimaryCache()
                    .list(table -> namespace.equals(table.getMetadata().getNamespace()))
                    .filter(table -> !isManagedByAnotherOperator(table));
        }

        @Override
        public Optional<Backup> backup(String name) {
            return Optional.ofNullable(context.getClient()
                    .resources(Backup.class)
                    .inNamespace(namespace)
                    .withName(name)
                    .get());
        }

        @Override
        public Optional<PoolAccess> access(Table source) {
            Tenancy tenancy = Tenancy.of(source);
            return TenantObserver.cache(StoragePool.class, context)
                    .get(new ResourceID(tenancy.pool().name(), tenancy.pool().namespace()))
                    .flatMap(pool -> TableObserver.this.access(pool, tenancy, source, context.getClient()));
        }

        @Override
        public NodeResponse<Bodies.CloneGrant> grant(PoolAccess pool, Bodies.CloneRequest request) {
            return nodes.grantClone(pool, request);
        }
    }

    /** A resource that owns a table has been reconciled, so it is in the cache for as long as it exists. */
    private ConflictingTables conflictingTables(
            Table table, Optional<NodeResponse<TableState>> inPool, Context<Table> context) {
        Optional<String> owner = inPool.flatMap(NodeResponse::result).map(TableState::resource);
        boolean undisputed = table.getMetadata().getDeletionTimestamp() == null
                && owner.equals(Optional.of(table.getMetadata().getUid()));
        List<Table> tables = undisputed
                ? List.of()
                : context.getPrimaryCache()
                        .list(table.getMetadata().getNamespace())
                        .toList();
        return ConflictingTables.of(table, tables, owner, renaming.isPossible(table));
    }
}
