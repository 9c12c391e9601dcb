package dev.tepui.operator.plan.access;

import dev.tepui.crd.v1alpha1.PoolTls;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.certificate.CertificateRotation;
import dev.tepui.operator.certificate.Identity;
import dev.tepui.operator.certificate.PoolCa;
import dev.tepui.operator.naming.PoolNames;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The plan for the certificate that a pool's applications see. Only the {@link PoolCa} issues it, so the names that a
 * user requests mean nothing to the clients and members of other pools. Pure.
 *
 * @param issuer the CA that must issue a new certificate; empty if the present one stays
 * @param bundle the CAs that applications must trust, in PEM
 */
public record ApiCertificatePlan(Optional<Identity> issuer, String bundle) {
    /** A certificate of the previous CA stays 30 days longer, in which applications reload the bundle. */
    private static final Duration PREVIOUS_RENEWED_AFTER = IssuedCertificate.RENEWED_AFTER.plusDays(30);

    /** Far longer than kubelets need to deliver a new certificate. */
    private static final Duration DELIVERY = Duration.ofHours(1);

    /** @param secret the data of the Secret with the certificate; empty if it does not exist */
    public static ApiCertificatePlan of(
            StoragePool pool, Map<String, String> secret, CertificateRotation operator, Instant now) {
        PoolNames names = PoolNames.of(pool);
        CertificateRotation own = new PoolCa(names.namespace(), names.name()).derive(operator);
        Optional<IssuedCertificate> present =
                IssuedCertificate.in(secret.getOrDefault(CertificateRotation.CERTIFICATE, ""));
        boolean isOwn = present.filter(
                        found -> found.isIssuedByAny(List.of(own.current().certificate())))
                .isPresent();
        boolean isDelivered = isOwn && present.orElseThrow().hasAge(DELIVERY, now);
        List<String> previous =
                CertificateRotation.certificatesIn(secret.getOrDefault(CertificateRotation.TRUSTED, "")).stream()
                        .filter(ca -> !isDelivered && !own.trusted().contains(ca) && stemsFrom(ca, operator))
                        .toList();
        Duration age = isOwn ? IssuedCertificate.RENEWED_AFTER : PREVIOUS_RENEWED_AFTER;
        boolean stays = present.filter(found -> isOwn || found.isIssuedByAny(previous))
                .filter(found -> found.hasNames(names(pool)) && !found.isDue(age, pool, now))
                .isPresent();
        return new ApiCertificatePlan(
                stays ? Optional.empty() : Optional.of(own.current()), own.bundle() + String.join("", previous));
    }

    /** The names at which applications reach a pool: its Service, a port forward, and the names in its spec. */
    public static Set<String> names(StoragePool pool) {
        PoolNames names = PoolNames.of(pool);
        String service = names.clientService() + "." + names.namespace();
        Set<String> all = new TreeSet<>(TlsPlan.namesOfMembers(pool));
        all.addAll(List.of(
                names.clientService(),
                service,
                service + ".svc",
                service + ".svc" + PoolNames.CLUSTER_DOMAIN,
                "localhost",
                "127.0.0.1"));
        if (pool.getSpec().sharing != null) {
            all.addAll(List.of(PoolNames.DEFAULT_POOL, names.longAlias()));
        }
        all.addAll(Objects.requireNonNullElse(PoolTls.of(pool).names(), List.of()));
        return all;
    }

    /** False once the operator's CA has been deleted because its key leaked. */
    private static boolean stemsFrom(String ca, CertificateRotation operator) {
        return IssuedCertificate.in(ca).stream()
                .anyMatch(found -> operator.trusted().stream()
                        .flatMap(pem -> IssuedCertificate.in(pem).stream())
                        .anyMatch(parent -> PoolCa.stemsFrom(found.x509(), parent.x509())));
    }
}
