package dev.tepui.operator.desired;

import static dev.tepui.operator.desired.StorageNodePod.extend;
import static dev.tepui.operator.desired.StorageNodePod.port;
import static dev.tepui.operator.desired.StorageNodePod.secret;
import static dev.tepui.operator.desired.StorageNodePod.variable;

import dev.tepui.crd.v1alpha1.PoolPeer;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.certificate.CertificateRotation;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.Ports;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Volume;
import java.util.List;

/** Builds the objects and pod settings of a pool that has peer regions. Other pools have none of them. */
public final class RegionResources {
    /** The name of the port in the pods and the Service. */
    static final String PORT = "regions";

    private static final String VOLUME = "regions";
    private static final String DIRECTORY = "/etc/tepui/regions";

    private RegionResources() {}

    /** The ConfigMap with the pool's CA bundle, which an administrator copies to the peer clusters. */
    public static ConfigMap ca(StoragePool pool, String pem) {
        return CertificateSecret.bundle(pool, PoolNames.of(pool).regionCa(), pem);
    }

    /** Adds the cross-region port and its files to the pod template. */
    static PodTemplateSpec mount(StoragePool pool, PodTemplateSpec template) {
        if (!PoolPeer.areWanted(pool)) {
            return template;
        }
        // Excludes the CA's key, which only the operator needs.
        Volume files = secret(
                VOLUME,
                PoolNames.of(pool).regionCertificate(),
                CertificateRotation.CERTIFICATE,
                CertificateRotation.KEY,
                PoolNames.PEERS_KEY);
        return extend(
                new Mount(files, DIRECTORY, true).addTo(template),
                List.of(port(PORT, Ports.REGIONS)),
                List.of(
                        variable("TEPUI_REGIONS_DIR", DIRECTORY),
                        variable("TEPUI_PORT_REGIONS", String.valueOf(Ports.REGIONS))));
    }
}
