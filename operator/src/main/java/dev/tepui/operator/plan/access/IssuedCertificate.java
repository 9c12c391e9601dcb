package dev.tepui.operator.plan.access;

import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.certificate.Certificates;
import dev.tepui.operator.certificate.Identity;
import dev.tepui.operator.naming.Annotations;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A certificate in one of a pool's Secrets, and the reasons to replace it. Pure. */
record IssuedCertificate(X509Certificate x509) {
    /** Leaves enough validity for an operator outage of half a year, and exercises the rotation regularly. */
    static final Duration RENEWED_AFTER = Duration.ofDays(90);

    /** Empty if the Secret was overwritten with something that is not a certificate. */
    static Optional<IssuedCertificate> in(String pem) {
        try {
            return Optional.of(new IssuedCertificate(Identity.certificateIn(pem)));
        } catch (CertificateException e) {
            return Optional.empty();
        }
    }

    /** @param cas in PEM */
    boolean isIssuedByAny(List<String> cas) {
        return cas.stream()
                .flatMap(pem -> in(pem).stream())
                .anyMatch(ca -> ca.x509.getSubjectX500Principal().equals(x509.getIssuerX500Principal()));
    }

    /** False also if its names are malformed. */
    boolean hasNames(Set<String> wanted) {
        try {
            return Stream.ofNullable(x509.getSubjectAlternativeNames())
                    .flatMap(names -> names.stream().map(name -> String.valueOf(name.get(1))))
                    .collect(Collectors.toSet())
                    .equals(wanted);
        } catch (CertificateException e) {
            return false;
        }
    }

    boolean hasAge(Duration age, Instant now) {
        return !Certificates.issuedAt(x509).plus(age).isAfter(now);
    }

    /** Whether it has this age, or the user has requested its replacement. */
    boolean isDue(Duration age, StoragePool pool, Instant now) {
        return hasAge(age, now)
                || Annotations.certificatesRequestedAt(pool)
                        .filter(time -> !time.isAfter(now))
                        .filter(time -> Certificates.issuedAt(x509).isBefore(time.minusSeconds(1)))
                        .isPresent();
    }
}
