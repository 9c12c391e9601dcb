package dev.tepui.operator.observe;

import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.certificate.MemberTls;
import dev.tepui.operator.certificate.TlsSecretData;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.Ports;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.nodeclient.PoolAccess;
import io.fabric8.kubernetes.api.model.Secret;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.Cache;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Provides the pools' admin API tokens to all reconcilers from one shared Secret cache. Until the cache is set, no pool
 * has a token, and callers must wait.
 */
public final class AdminTokens {
    private static final long START_SECONDS = 30;

    private volatile Optional<CompletableFuture<Cache<Secret>>> secrets = Optional.empty();
    private volatile Optional<Cache<StoragePool>> pools = Optional.empty();

    /**
     * Called once, by the reconciler that owns the informer. Storage nodes can call the operator before that informer
     * has started. Their calls then block, so that they are not denied.
     */
    public void readFrom(CompletableFuture<Cache<Secret>> started) {
        secrets = Optional.of(started);
    }

    void readTenantsFrom(Cache<StoragePool> cache) {
        pools = Optional.of(cache);
    }

    /** The token with which a pool may act in a namespace; empty unless that is its own or an admitted one. */
    public Optional<String> of(Tenancy tenancy) {
        PoolNames pool = tenancy.pool();
        return of(pool).filter(token -> !tenancy.isTenant()
                || pools.flatMap(cache -> cache.get(new ResourceID(pool.name(), pool.namespace())))
                        .filter(tenancy::isAdmittedBy)
                        .isPresent());
    }

    private Optional<Secret> secret(String name, String namespace) {
        return secrets.flatMap(started ->
                started.copy().orTimeout(START_SECONDS, TimeUnit.SECONDS).join().get(new ResourceID(name, namespace)));
    }

    /** The token of the pool; empty while there is none. */
    private Optional<String> of(PoolNames pool) {
        return secret(pool.adminSecret(), pool.namespace()).flatMap(AdminTokens::tokenIn);
    }

    /** The connection details for a pool's members; empty while the pool has no token. */
    Optional<PoolAccess> access(StoragePool pool) {
        // Before bootstrap, the members may turn out to belong to an earlier pool.
        String poolId = Member.areBootstrapped(pool) ? pool.getStatus().poolID : null;
        String trusted = trusted(PoolNames.of(pool)).orElse(null);
        int port = trusted == null ? Ports.ADMIN : Ports.ADMIN_TLS;
        return of(PoolNames.of(pool))
                .map(token ->
                        new PoolAccess(pool.getMetadata().getName(), poolId, Member.hosts(pool), port, token, trusted));
    }

    /** The connection details for a namespace's account; empty unless the pool has admitted the namespace. */
    Optional<PoolAccess> access(StoragePool pool, Tenancy tenancy) {
        return access(pool)
                .filter(found -> tenancy.isAdmittedBy(pool))
                .map(found -> tenancy.isTenant()
                        ? found.forTenant(tenancy.statusIn(pool).orElseThrow().namespaceUID())
                        : found);
    }

    /** The certificates that the members present; empty until all members have one. */
    private Optional<String> trusted(PoolNames pool) {
        return secret(pool.memberCertificate(), pool.namespace())
                .map(TlsSecretData::in)
                .flatMap(MemberTls::of)
                .filter(MemberTls::called)
                .map(members -> members.certificates().bundle());
    }

    private static Optional<String> tokenIn(Secret secret) {
        return Optional.ofNullable(TlsSecretData.in(secret).get(PoolNames.TOKEN_KEY))
                .map(String::strip)
                .filter(token -> !token.isEmpty());
    }
}
