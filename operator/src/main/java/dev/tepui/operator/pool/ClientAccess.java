package dev.tepui.operator.pool;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.v1alpha1.PoolTenantStatus;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.operator.apply.AccessApplier;
import dev.tepui.operator.apply.FunctionApplier;
import dev.tepui.operator.apply.PoolApplier;
import dev.tepui.operator.desired.AccessSecret;
import dev.tepui.operator.failure.ExplainedException;
import dev.tepui.operator.naming.AuthenticationMode;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.nodeclient.PoolAccess;
import dev.tepui.operator.observe.AccessObserver;
import dev.tepui.operator.observe.CredentialsObserver;
import dev.tepui.operator.observe.ObservedAccess;
import dev.tepui.operator.observe.ObservedCredentials;
import dev.tepui.operator.plan.access.AllowedAccessUpgrade;
import dev.tepui.operator.plan.access.CredentialsPlan;
import dev.tepui.operator.status.AccessOutcome;
import dev.tepui.operator.status.TenantStatusOf;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Reconciles client authentication for a pool: the clients' access keys and the file that gives them to the members. It
 * also reconciles the tokens of functions and the credentials for external systems, which share that file's Secret.
 * Called by {@link PoolReconciler}.
 */
public final class ClientAccess {
    /** The API server silently drops unknown fields. */
    private static final String OLD_DEFINITIONS =
            "the installed CRDs are older than the operator and lack spec.authentication, which open pools require."
                    + " Apply the CRDs of the operator's chart";

    private static final Logger LOG = Logger.getLogger(ClientAccess.class);

    /** The API server silently drops unknown fields. */
    private static final String NO_ALLOWED_ACCESS = "the installed CRDs are older than the operator and cannot hold the"
            + " pool's allowed sources and locations. Apply the CRDs of the operator's chart";

    private final AccessObserver observer;
    private final AccessApplier applier;
    private final FunctionApplier functions;
    private final Sharing sharing;
    private final String defaultAuthentication;

    /** @param ofNewPools the default {@code spec.authentication} for new pools */
    public ClientAccess(
            AccessObserver observer,
            AccessApplier applier,
            FunctionApplier functions,
            Sharing sharing,
            String ofNewPools) {
        this.observer = observer;
        this.applier = applier;
        this.functions = functions;
        this.sharing = sharing;
        this.defaultAuthentication = ofNewPools;
    }

    /** Returns true if the spec lacked the mode of an open pool, which must then be reconciled again. */
    boolean tryRecordOpenMode(StoragePool pool, Context<StoragePool> context) {
        Optional<String> given = AccessObserver.settings(pool, context)
                .filter(secret -> secret.hasOwnerReferenceFor(pool))
                .map(secret -> AccessSecret.fileIn(secret).authentication());
        Optional<String> authentication = AuthenticationMode.toRecord(pool, given, defaultAuthentication);
        authentication
                .filter(value -> PoolApplier.tryPatchSpec(
                        pool, JsonNodeFactory.instance.objectNode().put("authentication", value), context.getClient()))
                .map(value -> context.getClient().resource(pool).get())
                .filter(written -> written.getSpec().authentication == null)
                .ifPresent(written -> {
                    throw new ExplainedException(OLD_DEFINITIONS);
                });
        return authentication.isPresent();
    }

    /**
     * The result of {@link #settle}.
     *
     * @param tenants the pool's {@code status.tenants}; null if it has none
     */
    record Settled(
            AccessOutcome access,
            List<PoolTenantStatus> tenants,
            boolean areTenantsConfirmed,
            boolean hasPendingTenants,
            boolean hasFunctionSinks) {}

    /** Must be called before members are started, because they mount the result as a file. */
    Settled settle(
            StoragePool pool, Optional<PoolAccess> members, List<NodeStatus> statuses, Context<StoragePool> context) {
        Sharing.Outcome tenants = sharing.settle(pool, members, statuses, context);
        Function<Tenancy, ObservedCredentials> external = CredentialsObserver.observe(pool, context);
        ObservedCredentials own = external.apply(Tenancy.ofOwner(PoolNames.of(pool)));
        Map<String, ObservedCredentials> byAccount = new TreeMap<>();
        tenants.active().forEach(tenant -> byAccount.put(tenant.account(), external.apply(tenant.tenancy())));
        List<ObservedCredentials> all =
                Stream.concat(Stream.of(own), byAccount.values().stream()).toList();
        ObservedAccess access = observer.observe(pool, tenants.active(), context);
        CredentialsPlan credentials = CredentialsPlan.of(own, byAccount, access.settings());
        AccessOutcome outcome = applier.apply(access, credentials, context).with(functions.apply(pool, all, context));
        List<PoolTenantStatus> entries = tenants.statuses().stream()
                .map(tenant -> TenantStatusOf.withSecrets(tenant, outcome, credentials))
                .toList();
        return new Settled(
                outcome,
                entries.isEmpty() ? null : entries,
                tenants.isConfirmed(),
                tenants.awaitsMembers(),
                all.stream().anyMatch(ObservedCredentials::hasFunctionSinks));
    }

    /** Keeps the tenants of a pool up to date while they block its deletion. Returns its {@code status.tenants}. */
    List<PoolTenantStatus> settleTenants(StoragePool pool, Optional<PoolAccess> members, Context<StoragePool> context) {
        return Tenancy.statusesOf(pool).isEmpty()
                ? null
                : settle(pool, members, List.of(), context).tenants();
    }

    /** Called when a pool is deleted. */
    void retire(StoragePool pool) {
        applier.retire(pool);
    }

    /**
     * Performs the {@link AllowedAccessUpgrade}. Must run before the members' ConfigMap is written. Returns true if the
     * spec needed a change, so that the pool must be reconciled again.
     */
    static boolean tryKeepAllowedAccess(StoragePool pool, Context<StoragePool> context) {
        List<ConfigMap> configMaps =
                context.getSecondaryResourcesAsStream(ConfigMap.class).toList();
        Supplier<List<Table>> tables = () -> CredentialsObserver.observe(pool, context)
                .apply(Tenancy.ofOwner(PoolNames.of(pool)))
                .tables();
        Optional<ObjectNode> patch = AllowedAccessUpgrade.specPatch(pool, configMaps, tables);
        if (patch.isPresent() && PoolApplier.tryPatchSpec(pool, patch.get(), context.getClient())) {
            if (AllowedAccessUpgrade.specPatch(
                            context.getClient().resource(pool).get(), configMaps, tables)
                    .isPresent()) {
                throw new ExplainedException(NO_ALLOWED_ACCESS);
            }
            LOG.infof(
                    "kept the allowed sources and locations of an upgraded pool namespace=%s pool=%s spec=%s",
                    pool.getMetadata().getNamespace(), pool.getMetadata().getName(), patch.get());
        }
        return patch.isPresent();
    }
}
