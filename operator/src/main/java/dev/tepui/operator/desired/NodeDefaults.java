package dev.tepui.operator.desired;

import dev.tepui.crd.v1alpha1.PoolEgress;
import dev.tepui.operator.naming.PodIds;
import java.util.List;

/**
 * The settings that the operator's configuration contributes to every pool.
 *
 * @param image the storage node image for pools that specify none
 * @param imagePullSecrets the image pull Secrets for pools that specify none
 * @param provisioningBaseUrl the base URL to which nodes forward CreateTable calls; empty if the nodes' own catalogue
 *     handles them
 * @param provisioningTlsBaseUrl the TLS base URL, for nodes of pools with TLS; empty if there is none
 * @param egress for pools that specify none
 * @param ids for pools that specify no security context
 */
public record NodeDefaults(
        String image,
        List<String> imagePullSecrets,
        String provisioningBaseUrl,
        String provisioningTlsBaseUrl,
        PoolEgress egress,
        PodIds ids) {

    public NodeDefaults with(PodIds ofNamespace) {
        return new NodeDefaults(
                image, imagePullSecrets, provisioningBaseUrl, provisioningTlsBaseUrl, egress, ofNamespace);
    }

    /** URL of the provisioning endpoint of one pool; empty when there is none. */
    String provisioningUrl(String namespace, String pool) {
        return provisioningUrl(provisioningBaseUrl, namespace, pool);
    }

    /** The TLS URL of the provisioning endpoint of one pool; empty if there is none. */
    String provisioningTlsUrl(String namespace, String pool) {
        return provisioningUrl(provisioningTlsBaseUrl, namespace, pool);
    }

    private static String provisioningUrl(String base, String namespace, String pool) {
        if (base.isEmpty()) {
            return "";
        }
        return base + "/provisioning/v1/namespaces/" + namespace + "/pools/" + pool;
    }
}
