package dev.tepui.operator.observe;

import dev.tepui.crd.v1alpha1.StoragePool;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The observed client credentials and access settings of a pool.
 *
 * @param settings the Secret that the members mount; empty if it does not exist yet
 * @param credentials the Secrets that hold client keys, or should get one
 * @param issuer the issuer of ServiceAccount tokens; empty if the API server did not report it
 * @param tenants the namespaces that may use the pool besides its own
 */
public record ObservedAccess(
        StoragePool pool,
        Optional<Secret> settings,
        List<Secret> credentials,
        Optional<ObservedIssuer> issuer,
        List<ActiveTenant> tenants) {
    public ObservedAccess {
        credentials = List.copyOf(credentials);
    }

    /** The account IDs of the tenants, by namespace. */
    public Map<String, String> accounts() {
        return tenants.stream()
                .collect(Collectors.toMap(tenant -> tenant.tenancy().namespace(), ActiveTenant::account));
    }

    /** Returns a copy that includes a newly created Secret. */
    public ObservedAccess with(Secret made) {
        List<Secret> all = new ArrayList<>(credentials);
        all.add(made);
        return new ObservedAccess(pool, settings, all, issuer, tenants);
    }
}
