package dev.tepui.operator.naming;

import dev.tepui.crd.v1alpha1.PoolSharing;
import dev.tepui.crd.v1alpha1.StoragePool;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.fabric8.kubernetes.api.model.Namespace;
import java.util.Map;

/** Evaluates a pool's {@code spec.sharing.namespaceSelector}. */
public final class SharingConsent {
    private SharingConsent() {}

    public static boolean isGiven(StoragePool pool, Namespace namespace) {
        PoolSharing sharing = pool.getSpec().sharing;
        if (sharing == null) {
            return false;
        }
        LabelSelector selector = sharing.namespaceSelector();
        Map<String, String> labels = namespace.getMetadata().getLabels();
        return labels.entrySet().containsAll(selector.getMatchLabels().entrySet())
                && selector.getMatchExpressions().stream()
                        .allMatch(wanted -> holds(wanted, labels.get(wanted.getKey())));
    }

    private static boolean holds(LabelSelectorRequirement wanted, String valueOrNull) {
        boolean isListed = valueOrNull != null && wanted.getValues().contains(valueOrNull);
        return switch (wanted.getOperator()) {
            case "In" -> isListed;
            case "NotIn" -> !isListed;
            case "Exists" -> valueOrNull != null;
            case "DoesNotExist" -> valueOrNull == null;
            default -> false;
        };
    }

    /** The message for a namespace without consent. It does not reveal whether the pool exists. */
    public static String missing(Tenancy tenancy) {
        return "There is no StoragePool " + tenancy.poolName()
                + " that is shared with this namespace. Ask its owner to select the namespace in spec.sharing.";
    }
}
