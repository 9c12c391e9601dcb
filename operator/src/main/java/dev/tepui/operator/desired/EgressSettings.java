package dev.tepui.operator.desired;

import dev.tepui.crd.v1alpha1.CaBundleReference;
import dev.tepui.crd.v1alpha1.PoolEgress;
import dev.tepui.crd.v1alpha1.StoragePool;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Gives members the proxy and the CA bundle of their pool, or else those of the operator's configuration. */
final class EgressSettings {
    private static final String CAS = "/etc/tepui/egress";

    private EgressSettings() {}

    private static PoolEgress of(StoragePool pool, NodeDefaults defaults) {
        return Optional.ofNullable(pool.getSpec().egress).orElse(defaults.egress());
    }

    static Map<String, String> environment(StoragePool pool, NodeDefaults defaults) {
        PoolEgress egress = of(pool, defaults);
        Map<String, String> environment = new TreeMap<>();
        Optional.ofNullable(egress.proxy()).ifPresent(url -> environment.put("TEPUI_PROXY", url));
        Optional.ofNullable(egress.noProxy())
                .ifPresent(hosts -> environment.put("TEPUI_NO_PROXY", String.join(",", hosts)));
        if (egress.caBundleRef() != null) {
            environment.put("TEPUI_CA_FILE", CAS + "/" + CaBundleReference.DEFAULT_KEY);
        }
        return environment;
    }

    static PodTemplateSpec mount(StoragePool pool, NodeDefaults defaults, PodTemplateSpec template) {
        CaBundleReference bundle = of(pool, defaults).caBundleRef();
        return bundle == null
                ? template
                : Mount.ofCaBundle("egress", bundle, CAS).addTo(template);
    }
}
