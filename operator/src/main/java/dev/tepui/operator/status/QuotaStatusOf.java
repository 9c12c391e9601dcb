package dev.tepui.operator.status;

import dev.tepui.admin.TableState;
import dev.tepui.crd.v1alpha1.TenantUsage;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Optional;

/** Computes what the status of a tenant's Table reports about the quotas of its namespace. */
final class QuotaStatusOf {
    /** An exact size would change the status of every Table of a namespace at each refresh. */
    private static final MathContext TWO_DIGITS = new MathContext(2, RoundingMode.DOWN);

    private QuotaStatusOf() {}

    /** Null for a table in the pool's own namespace. */
    static TenantUsage usage(TableState state) {
        TableState.Tenant tenant = state.tenant();
        return tenant == null
                ? null
                : new TenantUsage(
                        tenant.tables(),
                        orNone(tenant.limits().tables()),
                        BigDecimal.valueOf(Math.max(0, tenant.bytes()))
                                .round(TWO_DIGITS)
                                .longValue(),
                        orNone(tenant.limits().bytes()),
                        orNone(tenant.limits().reads()),
                        orNone(tenant.limits().writes()));
    }

    private static Long orNone(long quota) {
        return quota == 0 ? null : quota;
    }

    /** The condition QuotaExceeded; empty while the namespace has room. */
    static Optional<Fact> exceeded(TableState state) {
        return Optional.ofNullable(state.tenant())
                .filter(tenant -> tenant.limits().bytes() > 0
                        && tenant.bytes() >= tenant.limits().bytes())
                .map(tenant -> Fact.isTrue(
                        ConditionType.QUOTA_EXCEEDED,
                        ConditionReason.STORAGE_QUOTA_REACHED,
                        "The namespace has reached its storage quota of "
                                + tenant.limits().bytes()
                                + " bytes, so writes that add data fail. Delete items or tables, "
                                + "or ask the pool's owner to raise the quota."));
    }
}
