package dev.tepui.operator.plan.access;

import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.v1alpha1.PoolTls;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.certificate.CertificateRotation;
import dev.tepui.operator.certificate.Identity;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.observe.ObservedPool;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Describes problems with a pool's certificates in sentences for the administrator. */
public final class TlsProblems {
    /** Any automatic renewal happens long before this. */
    private static final Duration EXPIRY_WARNING = Duration.ofDays(7);

    private TlsProblems() {}

    /** @param api the data of the Secret with the API certificate; empty if it does not exist */
    public static List<String> missing(StoragePool pool, Map<String, String> api) {
        if (!PoolTls.isWanted(pool) || PoolTls.of(pool).secretRef() == null) {
            return List.of();
        }
        String secret = "Secret " + PoolNames.apiCertificate(pool) + ", which spec.tls.secretRef names, ";
        if (api.isEmpty()) {
            return List.of(secret + "does not exist or is empty.");
        }
        return Stream.of(CertificateRotation.CERTIFICATE, CertificateRotation.KEY)
                .filter(key -> api.getOrDefault(key, "").isBlank())
                .map(key -> secret + "has no " + key + ".")
                .toList();
    }

    /** The problems with existing certificates. */
    public static List<String> of(ObservedPool observed, Map<String, String> api, Instant now) {
        List<String> troubles = new ArrayList<>();
        String pem = api.getOrDefault(CertificateRotation.CERTIFICATE, "");
        if (!pem.isBlank()) {
            String secret = "Secret " + PoolNames.apiCertificate(observed.pool());
            try {
                Instant end = Identity.certificateIn(pem).getNotAfter().toInstant();
                if (end.isBefore(now.plus(EXPIRY_WARNING))) {
                    troubles.add("The certificate in " + secret + " expires at " + end.truncatedTo(ChronoUnit.SECONDS)
                            + ". Renew it, because clients reject an expired certificate.");
                }
            } catch (CertificateException e) {
                troubles.add("tls.crt in " + secret + " is not a certificate in PEM format.");
            }
        }
        observed.statuses().stream()
                .filter(node -> node.tls() != null)
                .sorted(Comparator.comparing(NodeStatus::node))
                .flatMap(node -> Stream.of(node.tls().api(), node.tls().members())
                        .filter(used -> used != null && used.failure() != null)
                        .map(used -> node.node() + " keeps using an older certificate: " + used.failure() + "."))
                .forEach(troubles::add);
        if (TlsPlan.haveCertificates(observed)) {
            observed.statuses().stream()
                    .filter(node -> node.tls() == null)
                    .map(NodeStatus::node)
                    .sorted()
                    .forEach(node ->
                            troubles.add(node + " runs a release that does not support TLS: update spec.image."));
        }
        return troubles;
    }
}
