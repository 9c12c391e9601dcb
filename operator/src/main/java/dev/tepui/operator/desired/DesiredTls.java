package dev.tepui.operator.desired;

import static dev.tepui.operator.desired.StorageNodePod.port;
import static dev.tepui.operator.desired.StorageNodePod.secret;
import static dev.tepui.operator.desired.StorageNodePod.variable;

import dev.tepui.crd.v1alpha1.PoolTls;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.certificate.CertificateRotation;
import dev.tepui.operator.certificate.MemberTls;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.Ports;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The currently desired TLS state of a pool, and the pod settings that follow from it.
 *
 * @param mounted whether the members have certificates, including while TLS is being disabled
 * @param encrypted whether the members and the operator communicate only over TLS
 * @param changing whether the next step is waiting for the members
 * @param authorities the PEM bundle of CAs that applications must trust; null if it is unknown or publicly trusted
 * @param operatorAuthorities the PEM bundle of CAs that members must trust to call the operator; null if it is unknown
 * @param missing the reasons why members could not start with certificates; they keep their pods until these are
 *     resolved
 * @param troubles the problems with existing certificates
 */
public record DesiredTls(
        boolean mounted,
        boolean encrypted,
        boolean changing,
        String authorities,
        String operatorAuthorities,
        List<String> missing,
        List<String> troubles) {
    /** The state of a pool without TLS. */
    public static final DesiredTls NONE = new DesiredTls(false, false, false, null, null, List.of(), List.of());

    /** Name of the volume with the members' certificate. */
    public static final String MEMBER_VOLUME = "member-tls";

    private static final String API_VOLUME = "tls";
    private static final String OPERATOR_VOLUME = "operator-tls";
    private static final String DIRECTORY = "/etc/tepui/";
    private static final String PLAIN_API = "dynamodb";
    static final String API = "dynamodb-tls";
    static final String ADMIN = "admin-tls";

    public DesiredTls {
        missing = List.copyOf(missing);
        troubles = List.copyOf(troubles);
    }

    /** Whether the plaintext port is open to applications. It closes only after all members serve the TLS port. */
    public boolean hasPlainService(StoragePool pool) {
        return !PoolTls.isRequired(pool) || !encrypted;
    }

    /** The ConfigMaps with the CA bundles for applications and members. */
    List<ConfigMap> bundles(StoragePool pool) {
        PoolNames names = PoolNames.of(pool);
        return Stream.of(bundle(pool, names.cas(), authorities), bundle(pool, names.operatorCas(), operatorAuthorities))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<ConfigMap> bundle(StoragePool pool, String name, String pemOrNull) {
        return Optional.ofNullable(pemOrNull).map(pem -> CertificateSecret.bundle(pool, name, pem));
    }

    /**
     * Adds the certificates to the pod template. The variables are in the pod instead of the shared ConfigMap, because
     * a container that restarts in an older pod would otherwise see them without having the certificates.
     */
    PodTemplateSpec mount(StoragePool pool, NodeDefaults defaults, PodTemplateSpec template) {
        if (!mounted) {
            return template;
        }
        PoolNames names = PoolNames.of(pool);
        boolean closed = !hasPlainService(pool);
        List<ContainerPort> ports =
                new ArrayList<>(template.getSpec().getContainers().getFirst().getPorts());
        ports.removeIf(port -> closed && PLAIN_API.equals(port.getName()));
        ports.add(port(API, Ports.API_TLS));
        ports.add(port(ADMIN, Ports.ADMIN_TLS));
        List<EnvVar> variables = new ArrayList<>(List.of(
                variable("TEPUI_TLS_DIR", DIRECTORY + API_VOLUME),
                variable("TEPUI_PORT_API_TLS", String.valueOf(Ports.API_TLS)),
                variable("TEPUI_MEMBER_TLS_DIR", DIRECTORY + MEMBER_VOLUME),
                variable("TEPUI_PORT_ADMIN_TLS", String.valueOf(Ports.ADMIN_TLS))));
        if (closed) {
            variables.add(variable("TEPUI_PLAIN_PORT", PoolTls.CLOSED));
        }
        PodTemplateSpec with = new Mount(
                        secret(API_VOLUME, PoolNames.apiCertificate(pool)), DIRECTORY + API_VOLUME, true)
                .addTo(template);
        with = new Mount(memberCertificate(names), DIRECTORY + MEMBER_VOLUME, true).addTo(with);
        String url = defaults.provisioningTlsUrl(names.namespace(), names.name());
        if (!url.isEmpty()) {
            variables.add(variable("TEPUI_PROVISIONING_URL", url));
            variables.add(variable(
                    "TEPUI_PROVISIONING_CA_FILE", DIRECTORY + OPERATOR_VOLUME + "/" + CertificateRotation.TRUSTED));
            with = new Mount(operatorCas(names), DIRECTORY + OPERATOR_VOLUME, true).addTo(with);
        }
        return new PodTemplateSpecBuilder(with)
                .editSpec()
                .editFirstContainer()
                .withPorts(ports)
                .addAllToEnv(variables)
                .endContainer()
                .endSpec()
                .build();
    }

    /** Excludes the entries that only the operator needs, such as the next key. */
    private static Volume memberCertificate(PoolNames names) {
        return secret(
                MEMBER_VOLUME,
                names.memberCertificate(),
                CertificateRotation.CERTIFICATE,
                CertificateRotation.KEY,
                CertificateRotation.TRUSTED,
                MemberTls.PLAIN);
    }

    private static Volume operatorCas(PoolNames names) {
        return new VolumeBuilder()
                .withName(OPERATOR_VOLUME)
                .withNewConfigMap()
                .withName(names.operatorCas())
                .withDefaultMode(StorageNodePod.SECRET_MODE)
                .endConfigMap()
                .build();
    }
}
