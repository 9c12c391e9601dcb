package dev.tepui.operator.apply;

import dev.tepui.operator.certificate.CertificateRotation;
import dev.tepui.operator.certificate.Certificates;
import dev.tepui.operator.certificate.Identity;
import dev.tepui.operator.certificate.TlsSecretData;
import dev.tepui.operator.failure.FailureText;
import dev.tepui.operator.naming.Labels;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * The operator's own certificate authority (CA). It signs only the certificate that the operator presents to members.
 * The CA of each pool is derived from it. It is stored in a Secret in the operator's namespace. All operator replicas
 * share it, and any of them may rotate it.
 *
 * <p>The operator cannot know when all applications trust the next CA, so each rotation step waits for a fixed time.
 */
public final class OperatorCa {
    private static final Logger LOG = Logger.getLogger(OperatorCa.class);

    /** The alert TepuiRegionAuthorityUnknown depends on this value. */
    private static final Duration RENEW_BEFORE_EXPIRY = Duration.ofDays(3 * 365);
    /** The time that applications have to reload the CA bundle before they see a certificate from the next CA. */
    private static final Duration TRUST_PROPAGATION_TIME = Duration.ofDays(30);

    private static final Duration POLL_INTERVAL = Duration.ofMinutes(10);

    private final KubernetesClient client;
    private final String namespace;
    private final String name;
    private final Certificates certificates;
    private final Clock clock;

    private Optional<CertificateRotation> known = Optional.empty();
    private Instant next = Instant.MIN;
    private String problem = "";

    /** @param name the name of the Secret */
    public OperatorCa(KubernetesClient client, String namespace, String name, Certificates certificates, Clock clock) {
        this.client = client;
        this.namespace = namespace;
        this.name = name;
        this.certificates = certificates;
        this.clock = clock;
    }

    /** Returns the CA, creating it if necessary. Empty if it has never been read successfully; see {@link #problem}. */
    public synchronized Optional<CertificateRotation> current() {
        if (clock.instant().isBefore(next)) {
            return known;
        }
        try {
            known = Optional.of(read());
            next = clock.instant().plus(POLL_INTERVAL);
        } catch (KubernetesClientException e) {
            problem = "The operator cannot use its certificate authority (CA) in Secret " + name + " in namespace "
                    + namespace + ": " + FailureText.of(e);
            LOG.warnf(
                    FailureText.unexplained(e),
                    "cannot use the operator's CA namespace=%s secret=%s reason=%s",
                    namespace,
                    name,
                    FailureText.of(e));
        }
        return known;
    }

    /** The reason why the CA is unavailable. */
    public synchronized String problem() {
        return problem;
    }

    private CertificateRotation read() {
        Secret secret = client.secrets().inNamespace(namespace).withName(name).get();
        Optional<CertificateRotation> found =
                Optional.ofNullable(secret).map(TlsSecretData::in).flatMap(CertificateRotation::of);
        if (found.isEmpty()) {
            return write(CertificateRotation.begin(certificates.ca()), secret);
        }
        return step(found.get(), clock.instant())
                .map(step -> write(found.get().after(step, certificates.ca()), secret))
                .orElse(found.get());
    }

    static Optional<CertificateRotation.Step> step(CertificateRotation ca, Instant now) {
        return step(ca, now, TRUST_PROPAGATION_TIME);
    }

    /** @param knownAfter the time that peers have to trust the next CA before they see a certificate from it */
    static Optional<CertificateRotation.Step> step(CertificateRotation ca, Instant now, Duration knownAfter) {
        boolean due = !ca.current()
                .x509()
                .getNotAfter()
                .toInstant()
                .minus(RENEW_BEFORE_EXPIRY)
                .isAfter(now);
        Identity latest = ca.next().orElse(ca.current());
        // The previous CA stays trusted for longer than any of its certificates is in use.
        Duration patience = ca.next().isPresent() ? knownAfter : knownAfter.plus(Certificates.VALIDITY);
        boolean settled = ca.trusted().size() == 1
                || !Certificates.issuedAt(latest.x509()).plus(patience).isAfter(now);
        return ca.step(due, settled);
    }

    /** Writes the CA. If several replicas write concurrently, one wins and the others use its result. */
    private CertificateRotation write(CertificateRotation ca, Secret seenOrNull) {
        LOG.infof("writing the operator's CA namespace=%s secret=%s", namespace, name);
        Secret secret = new SecretBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName(name)
                .withLabels(Map.of(Labels.MANAGED_BY, Labels.OPERATOR))
                .endMetadata()
                .withType(TlsSecretData.TYPE)
                .withData(TlsSecretData.encode(ca.data()))
                .build();
        boolean isWritten = seenOrNull == null
                ? ApiWrites.tryCreate(secret, client)
                : ApiWrites.attempt(
                        () -> client.resource(secret)
                                .lockResourceVersion(seenOrNull.getMetadata().getResourceVersion())
                                .update(),
                        HttpURLConnection.HTTP_CONFLICT);
        return isWritten ? ca : read();
    }
}
