package dev.tepui.operator.status;

import dev.tepui.crd.v1alpha1.PoolTenantStatus;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.plan.access.CredentialsPlan;
import dev.tepui.operator.plan.access.KeyProblem;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reports the problems of a tenant's Secrets in its entry of {@code status.tenants}, not as problems of the pool. */
public final class TenantStatusOf {
    /** A tenant must not be able to fill the pool's status. */
    private static final int KEY_PROBLEMS_MAX = 3;

    private TenantStatusOf() {}

    /** Returns the status with the Secrets that the pool could not use. */
    public static PoolTenantStatus withSecrets(PoolTenantStatus tenant, AccessOutcome outcome, CredentialsPlan plan) {
        Map<String, String> reasons = new TreeMap<>();
        if (tenant.hasAccount()) {
            problemsIn(tenant.namespace(), outcome)
                    .forEach(problem ->
                            reasons.put(problem.secret().getMetadata().getName(), problem.message()));
            plan.omittedOf(tenant.accountID()).forEach(problem -> reasons.put(problem.secret(), problem.message()));
        }
        return tenant.withUnusableSecrets(reasons);
    }

    /** The problems of tenants' Secrets that the pool's status does not have yet. */
    static Stream<KeyProblem> unreported(StoragePool pool, AccessOutcome outcome) {
        return Tenancy.statusesOf(pool).stream()
                .filter(PoolTenantStatus::hasAccount)
                .flatMap(tenant -> problemsIn(tenant.namespace(), outcome)
                        .filter(problem -> tenant.unusableSecrets() == null
                                || !tenant.unusableSecrets()
                                        .containsKey(
                                                problem.secret().getMetadata().getName())));
    }

    /** The first problems of the Secrets in one namespace. */
    private static Stream<KeyProblem> problemsIn(String namespace, AccessOutcome outcome) {
        return outcome.problemsIn(namespace).stream().limit(KEY_PROBLEMS_MAX);
    }
}
