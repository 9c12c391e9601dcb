package dev.tepui.operator.desired;

import dev.tepui.crd.v1alpha1.PoolPeer;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.Ports;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRuleBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeerBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPortBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Builds the NetworkPolicy for the members of a pool. The replication port trusts every caller, so only members may
 * reach it. The DynamoDB API and DAX are open to applications anywhere in the cluster. The admin port is open to the
 * operator, which has a token, and to the kubelet and Prometheus, whose addresses are not known here. Pools in other
 * regions authenticate with a certificate. Additional policies in the namespace can only allow more traffic.
 */
final class MemberNetworkPolicy {
    /**
     * Istio's ambient mode tunnels all traffic between pods through this port. It is open only to members, because the
     * tunnel also leads to the replication port.
     */
    private static final int ISTIO_HBONE = 15008;

    private MemberNetworkPolicy() {}

    static NetworkPolicy of(StoragePool pool, DesiredTls tls) {
        PoolNames names = PoolNames.of(pool);
        return policy(pool, names.networkPolicy(), fromAnywhere(pool, tls), fromMembers(names));
    }

    /**
     * Opens the Lambda Runtime API to the pods of the pool's namespace and of its tenants, which alone can mount the
     * runtime Secrets.
     */
    static NetworkPolicy lambda(StoragePool pool) {
        return policy(
                pool,
                PoolNames.of(pool).lambdaService(),
                new NetworkPolicyIngressRuleBuilder()
                        .withPorts(port(Ports.LAMBDA))
                        .withFrom(new NetworkPolicyPeerBuilder()
                                .withNewNamespaceSelector()
                                .addToMatchLabels(
                                        Labels.NAMESPACE_NAME,
                                        pool.getMetadata().getNamespace())
                                .endNamespaceSelector()
                                .build())
                        .addAllToFrom(Stream.ofNullable(pool.getSpec().sharing)
                                .map(sharing -> new NetworkPolicyPeerBuilder()
                                        .withNamespaceSelector(sharing.namespaceSelector())
                                        .build())
                                .toList())
                        .build());
    }

    private static NetworkPolicy policy(StoragePool pool, String name, NetworkPolicyIngressRule... rules) {
        PoolNames names = PoolNames.of(pool);
        return new NetworkPolicyBuilder()
                .withMetadata(PoolObject.metadata(pool, name))
                .withNewSpec()
                .withNewPodSelector()
                .withMatchLabels(Labels.selectorOfPool(names))
                .endPodSelector()
                .withPolicyTypes("Ingress")
                .withIngress(rules)
                .endSpec()
                .build();
    }

    private static NetworkPolicyIngressRule fromAnywhere(StoragePool pool, DesiredTls tls) {
        List<NetworkPolicyPort> ports = new ArrayList<>();
        if (tls.hasPlainService(pool)) {
            ports.add(port(Ports.API));
        }
        ports.add(port(Ports.ADMIN));
        if (tls.mounted()) {
            ports.add(port(Ports.API_TLS));
            ports.add(port(Ports.ADMIN_TLS));
        }
        if (PoolPeer.areWanted(pool)) {
            ports.add(port(Ports.REGIONS));
        }
        AcceleratorResources.ports(pool, tls).values().forEach(number -> ports.add(port(number)));
        return new NetworkPolicyIngressRuleBuilder().withPorts(ports).build();
    }

    private static NetworkPolicyIngressRule fromMembers(PoolNames names) {
        return new NetworkPolicyIngressRuleBuilder()
                .withPorts(port(Ports.RAFT), port(ISTIO_HBONE))
                .withFrom(new NetworkPolicyPeerBuilder()
                        .withNewPodSelector()
                        .withMatchLabels(Labels.selectorOfPool(names))
                        .endPodSelector()
                        .build())
                .build();
    }

    private static NetworkPolicyPort port(int number) {
        return new NetworkPolicyPortBuilder()
                .withPort(new IntOrString(number))
                .withProtocol("TCP")
                .build();
    }
}
