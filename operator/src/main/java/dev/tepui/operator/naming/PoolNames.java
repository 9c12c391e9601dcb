package dev.tepui.operator.naming;

import dev.tepui.crd.v1alpha1.LocalReference;
import dev.tepui.crd.v1alpha1.PoolTls;
import dev.tepui.crd.v1alpha1.StoragePool;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;

/**
 * The names of all objects that belong to one pool. Storage nodes persist the host names of their peers, so these names
 * must never change.
 *
 * @param namespace the namespace of the pool
 * @param name the name of the StoragePool
 */
public record PoolNames(String namespace, String name) {
    /** The default cluster domain. */
    public static final String CLUSTER_DOMAIN = ".cluster.local";
    /** The pool that a Table uses if it specifies none. */
    public static final String DEFAULT_POOL = "default";

    public static final String FINALIZER = "tepui.dev/pool";
    /** Volume of a pod that holds its data. */
    public static final String DATA_VOLUME = "data";
    /** Volume with the keys of a pool that encrypts its files. */
    public static final String KEYS_VOLUME = "encryption";
    /** Key of the token in the admin Secret and in runtime Secrets. */
    public static final String TOKEN_KEY = "token";
    /** Key of the peer list in the region Secret. */
    public static final String PEERS_KEY = "peers.json";
    /** Key of the settings in the access Secret. */
    public static final String ACCESS_KEY = "access.json";
    /** Key of the credentials for external systems in the access Secret. Nodes expect it next to the settings. */
    public static final String CREDENTIALS_KEY = "credentials.json";

    public static PoolNames of(HasMetadata pool) {
        return new PoolNames(
                pool.getMetadata().getNamespace(), pool.getMetadata().getName());
    }

    /** StatefulSet of one zone. */
    public String statefulSet(String zone) {
        return name + "-" + zone;
    }

    /** Pod of one cell in one zone: ordinal = cell. */
    public String pod(String zone, int cell) {
        return statefulSet(zone) + "-" + cell;
    }

    /** The PVC for a pod's data. The StatefulSet derives the name from its claim template and the pod name. */
    public String dataClaim(String zone, int cell) {
        return DATA_VOLUME + "-" + pod(zone, cell);
    }

    /** Headless Service that gives every member its host name, ready or not. */
    public String membersService() {
        return name + "-members";
    }

    /** Service that SDKs use. */
    public String clientService() {
        return name;
    }

    /** The name of a shared pool in a namespace where its own name is taken. */
    public String longAlias() {
        return name + "-" + namespace;
    }

    public String disruptionBudget() {
        return name;
    }

    public String networkPolicy() {
        return name + "-members";
    }

    /** ConfigMap with the environment that all members share. */
    public String nodeConfiguration() {
        return name + "-node";
    }

    /** ConfigMap that records the schedule of each scheduled backup. */
    public String scheduledBackups() {
        return name + "-scheduled-backups";
    }

    public String adminSecret() {
        return name + "-admin";
    }

    /** Secret with the certificate that applications of a pool see: the user's, or the operator's. */
    public static String apiCertificate(StoragePool pool) {
        return Optional.ofNullable(pool.getSpec().tls)
                .map(PoolTls::secretRef)
                .map(LocalReference::name)
                .orElseGet(() -> of(pool).apiCertificate());
    }

    /** Secret with the certificate that applications see, if it is the operator's. */
    public String apiCertificate() {
        return name + "-tls";
    }

    /** Secret with the certificate of the members. */
    public String memberCertificate() {
        return name + "-member-tls";
    }

    /** ConfigMap with the CAs that applications trust. */
    public String cas() {
        return name + "-ca";
    }

    /** ConfigMap with the CAs that members trust when they call the operator. */
    public String operatorCas() {
        return name + "-operator-ca";
    }

    /** Service through which the pools of other regions reach this one. */
    public String regionService() {
        return name + "-regions";
    }

    /** Secret with the certificate that is presented to other regions, and the peer list. */
    public String regionCertificate() {
        return name + "-region-tls";
    }

    /** ConfigMap with the CA that the pools of other regions must trust. */
    public String regionCa() {
        return name + "-region-ca";
    }

    /** Secret with the members' client authentication settings, and their credentials for external systems. */
    public String accessSecret() {
        return name + "-access";
    }

    /** Secret with the pool's own access key, for clients without a ServiceAccount. */
    public String credentialsSecret() {
        return name + "-credentials";
    }

    /** Service through which functions reach the Lambda Runtime API, and the NetworkPolicy that admits them. */
    public String lambdaService() {
        return name + "-lambda";
    }

    /** Host name of the Lambda Runtime API inside the cluster. */
    public String lambdaHost() {
        return lambdaService() + "." + namespace + ".svc";
    }

    /** Domain of the members' host names. */
    public String membersDomain() {
        return membersService() + "." + namespace + ".svc";
    }

    /** The stable host name at which other members and the operator reach a member. */
    public String host(String zone, int cell) {
        return pod(zone, cell) + "." + membersDomain();
    }

    /** URL of the DynamoDB API for SDKs inside the cluster. */
    public String endpoint() {
        return "http://" + clientService() + "." + namespace + ".svc:" + Ports.API;
    }

    /** TLS URL of the DynamoDB API for SDKs inside the cluster. */
    public String tlsEndpoint() {
        return "https://" + clientService() + "." + namespace + ".svc:" + Ports.API_TLS;
    }

    /** URL for DAX clients. It is fully qualified, because the JavaScript client resolves no other names. */
    public String acceleratorEndpoint() {
        return "dax://" + clientService() + "." + namespace + ".svc" + CLUSTER_DOMAIN + ":" + Ports.DAX;
    }

    /** TLS URL for DAX clients. */
    public String acceleratorTlsEndpoint() {
        return "daxs://" + clientService() + "." + namespace + ".svc" + CLUSTER_DOMAIN + ":" + Ports.DAX_TLS;
    }
}
