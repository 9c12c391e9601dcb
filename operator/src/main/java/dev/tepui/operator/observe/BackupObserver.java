package dev.tepui.operator.observe;

import dev.tepui.admin.BackupState;
import dev.tepui.crd.v1alpha1.Backup;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.nodeclient.PoolAccess;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Observes the state of a Backup: its pool from the informer cache, and the backup from the pool's admin API. */
public final class BackupObserver {
    private final BackupListCache lists;
    private final AdminTokens tokens;
    private final NamespaceClaims claims;
    private final Duration refresh;
    private final NamespaceIdentities namespaces = new NamespaceIdentities();

    /** @param refresh the maximum age of the cached state of a completed backup */
    public BackupObserver(BackupListCache lists, AdminTokens tokens, NamespaceClaims claims, Duration refresh) {
        this.lists = lists;
        this.tokens = tokens;
        this.claims = claims;
        this.refresh = refresh;
    }

    /** The polling interval for backups that other clients have created or deleted. */
    public Duration refresh() {
        return refresh;
    }

    /** Whether another operator manages the resource. */
    public boolean isManagedByAnotherOperator(HasMetadata resource) {
        return claims.isClaimedByAnother(resource);
    }

    /** The pool that a Backup names, or the default pool of its namespace. */
    public static PoolNames poolOf(Backup backup) {
        return Tenancy.of(backup).pool();
    }

    /** Lists a namespace's Backup resources for a pool at the API server, bypassing the cache. */
    public static List<Backup> resourcesOf(Tenancy tenancy, KubernetesClient client) {
        return client.resources(Backup.class).inNamespace(tenancy.namespace()).list().getItems().stream()
                .filter(backup -> Tenancy.of(backup).equals(tenancy))
                .toList();
    }

    public ObservedBackup observe(Backup backup, Context<Backup> context) {
        PoolNames names = poolOf(backup);
        Optional<StoragePool> pool = context.getSecondaryResourcesAsStream(StoragePool.class)
                .filter(candidate -> PoolNames.of(candidate).equals(names))
                .findFirst();
        Optional<PoolAccess> access = pool.flatMap(found -> tokens.access(found, Tenancy.of(backup)))
                .filter(found -> namespaces.mayUse(backup, found, context.getClient()));
        boolean cascading = CascadingDeletion.keepsDataOf(backup, context.getClient());
        Optional<NodeResponse<BackupState>> inPool = access.filter(
                        found -> pool.filter(Member::haveSupportedVersion).isPresent() && !cascading)
                .map(found -> inPool(backup, Tenancy.of(backup), found));
        return new ObservedBackup(backup, names, pool, access, inPool, cascading);
    }

    /** A namespace's backups in the pool; empty if the pool is unreachable or has no supported version. */
    public Optional<List<BackupState>> all(StoragePool pool, Tenancy tenancy) {
        return tokens.access(pool, tenancy)
                .filter(access -> Member.haveSupportedVersion(pool))
                .map(access -> lists.of(tenancy, access, Duration.ZERO))
                .flatMap(NodeResponse::result);
    }

    /** A completed backup no longer changes, so a recently cached list is sufficient. */
    private NodeResponse<BackupState> inPool(Backup backup, Tenancy tenancy, PoolAccess access) {
        boolean complete = backup.getStatus() != null && BackupState.isCompleted(backup.getStatus().backupStatus);
        NodeResponse<BackupState> found =
                ObservedBackup.find(backup, lists.of(tenancy, access, complete ? refresh : Duration.ZERO));
        // Only a fresh response may establish that a backup is deleted.
        return found instanceof NodeResponse.NotFound<BackupState> && complete
                ? ObservedBackup.find(backup, lists.of(tenancy, access, Duration.ZERO))
                : found;
    }
}
