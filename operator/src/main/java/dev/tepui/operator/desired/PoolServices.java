package dev.tepui.operator.desired;

import dev.tepui.crd.v1alpha1.EndpointService;
import dev.tepui.crd.v1alpha1.EndpointServiceSpec;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.Ports;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import io.fabric8.kubernetes.api.model.ServiceSpecBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Builds the Services of a pool. */
final class PoolServices {
    private static final String CLUSTER_IP = "ClusterIP";

    private PoolServices() {}

    /**
     * The headless Service. It gives every member a DNS name even before it is ready, because members need each other
     * to become ready.
     */
    static Service members(StoragePool pool, DesiredTls tls) {
        PoolNames names = PoolNames.of(pool);
        return new ServiceBuilder()
                .withMetadata(PoolObject.metadata(pool, names.membersService()))
                .withNewSpec()
                .withClusterIP("None")
                .withPublishNotReadyAddresses(true)
                .withSelector(Labels.selectorOfPool(names))
                .withPorts(ports(
                        tls,
                        port("raft", Ports.RAFT),
                        port("admin", Ports.ADMIN),
                        port(DesiredTls.ADMIN, Ports.ADMIN_TLS)))
                .endSpec()
                .build();
    }

    /** The Service for applications. It exposes only the DynamoDB API and DAX, on all ready members. */
    static Service client(StoragePool pool, DesiredTls tls) {
        return fromTemplate(
                pool,
                PoolNames.of(pool).clientService(),
                pool.getSpec().serviceTemplate,
                CLUSTER_IP,
                clientPorts(pool, tls));
    }

    /** The Service for the pools of other regions. Any member accepts their requests. */
    static Service regions(StoragePool pool) {
        List<ServicePort> ports = List.of(port(RegionResources.PORT, Ports.REGIONS));
        return fromTemplate(
                pool, PoolNames.of(pool).regionService(), pool.getSpec().regionServiceTemplate, "LoadBalancer", ports);
    }

    private static Service fromTemplate(
            StoragePool pool, String name, EndpointService users, String type, List<ServicePort> ports) {
        return new ServiceBuilder()
                .withMetadata(metadata(users, PoolObject.metadata(pool, name)))
                .withSpec(spec(users, type))
                .editSpec()
                .withSelector(Labels.selectorOfPool(PoolNames.of(pool)))
                .withPorts(ports)
                .endSpec()
                .build();
    }

    private static List<ServicePort> clientPorts(StoragePool pool, DesiredTls tls) {
        List<ServicePort> ports = new ArrayList<>(
                tls.hasPlainService(pool)
                        ? ports(tls, port("dynamodb", Ports.API), port(DesiredTls.API, Ports.API_TLS))
                        : List.of(port(DesiredTls.API, Ports.API_TLS)));
        AcceleratorResources.ports(pool, tls).forEach((name, number) -> ports.add(port(name, number)));
        return ports;
    }

    /** The Service for functions. It ignores the Service template, because the Runtime API has no TLS. */
    static Service lambda(StoragePool pool) {
        PoolNames names = PoolNames.of(pool);
        ServicePort port = port("lambda", Ports.LAMBDA_SERVICE);
        port.setTargetPort(new IntOrString(Ports.LAMBDA));
        return fromTemplate(pool, names.lambdaService(), null, CLUSTER_IP, List.of(port));
    }

    private static ObjectMeta metadata(EndpointService users, ObjectMeta ours) {
        if (users == null || users.metadata() == null) {
            return ours;
        }
        Map<String, String> labels = new TreeMap<>(users.metadata().labelsOrNone());
        labels.putAll(ours.getLabels());
        return new ObjectMetaBuilder(ours)
                .withLabels(labels)
                .withAnnotations(users.metadata().annotationsOrNone())
                .build();
    }

    /** @param type the default Service type */
    private static ServiceSpec spec(EndpointService users, String type) {
        if (users == null || users.spec() == null) {
            return new ServiceSpecBuilder().withType(type).build();
        }
        EndpointServiceSpec spec = users.spec();
        return new ServiceSpecBuilder()
                .withAllocateLoadBalancerNodePorts(spec.allocateLoadBalancerNodePorts())
                .withExternalTrafficPolicy(spec.externalTrafficPolicy())
                .withInternalTrafficPolicy(spec.internalTrafficPolicy())
                .withIpFamilies(spec.ipFamilies())
                .withIpFamilyPolicy(spec.ipFamilyPolicy())
                .withLoadBalancerClass(spec.loadBalancerClass())
                .withLoadBalancerSourceRanges(spec.loadBalancerSourceRanges())
                .withTrafficDistribution(spec.trafficDistribution())
                .withType(spec.type() == null ? type : spec.type())
                .build();
    }

    /** The last port exists only with TLS. A pod that does not currently have a port is not an endpoint for it. */
    private static List<ServicePort> ports(DesiredTls tls, ServicePort... all) {
        return List.of(all).subList(0, tls.mounted() ? all.length : all.length - 1);
    }

    /** A mesh must not parse TLS, nor the protocols that are not HTTP. */
    private static String appProtocol(int port) {
        return switch (port) {
            case Ports.API, Ports.ADMIN, Ports.LAMBDA_SERVICE -> "http";
            case Ports.API_TLS, Ports.ADMIN_TLS -> "https";
            default -> "tcp";
        };
    }

    private static ServicePort port(String name, int number) {
        return new ServicePortBuilder()
                .withName(name)
                .withPort(number)
                .withTargetPort(new IntOrString(name))
                .withProtocol("TCP")
                .withAppProtocol(appProtocol(number))
                .build();
    }
}
