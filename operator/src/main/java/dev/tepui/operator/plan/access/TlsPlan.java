package dev.tepui.operator.plan.access;

import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.v1alpha1.PoolTls;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.certificate.CertificateRotation;
import dev.tepui.operator.certificate.Certificates;
import dev.tepui.operator.certificate.Identity;
import dev.tepui.operator.certificate.MemberTls;
import dev.tepui.operator.certificate.TlsSecretData;
import dev.tepui.operator.desired.DesiredTls;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.Sha256;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.observe.ObservedTls;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The plan for a pool's TLS certificates. Pure.
 *
 * @param members the current mTLS state of the members; empty if it has to be initialized
 * @param step the next transition of that state; empty for none
 * @param issue whether the operator's CA must issue a new API certificate
 */
public record TlsPlan(Optional<MemberTls> members, Optional<MemberTls.Step> step, boolean issue) {
    /** The members' key is rotated this often, so that rotation is exercised regularly. */
    private static final Duration MEMBERS_RENEWED_AFTER = Duration.ofDays(90);
    /**
     * The rotation interval of the API certificate. It leaves enough validity for an operator outage of half a year.
     */
    private static final Duration API_RENEWED_AFTER = Duration.ofDays(90);

    /** @param ca the operator's CA; null if it is unavailable or not used */
    public static TlsPlan of(ObservedPool observed, ObservedTls tls, CertificateRotation ca, Instant now) {
        StoragePool pool = observed.pool();
        boolean wanted = PoolTls.isWanted(pool);
        Optional<Instant> requested = Annotations.certificatesRequestedAt(pool).filter(time -> !time.isAfter(now));
        Optional<MemberTls> members = tls.members().map(TlsSecretData::in).flatMap(MemberTls::of);
        Optional<MemberTls.Step> step = members.flatMap(state -> state.step(
                wanted,
                isOld(state.certificates().current().x509(), MEMBERS_RENEWED_AFTER, requested, now),
                isSettled(state, observed)));
        boolean issue = wanted
                && ca != null
                && !tls.api()
                        .map(secret -> TlsSecretData.in(secret).getOrDefault(CertificateRotation.CERTIFICATE, ""))
                        .filter(pem -> isUpToDate(pem, ca, namesOfApi(pool), requested, now))
                        .isPresent();
        return new TlsPlan(members, step, issue);
    }

    /** Whether the members' certificates are mounted, including while TLS is being enabled or disabled. */
    public boolean isMounted(StoragePool pool) {
        boolean wanted = PoolTls.isWanted(pool);
        return members.map(state -> state.isMounted(wanted)).orElse(wanted);
    }

    private static boolean isOld(
            X509Certificate certificate, Duration after, Optional<Instant> requested, Instant now) {
        Instant made = Certificates.issuedAt(certificate);
        return !made.plus(after).isAfter(now)
                || requested.filter(time -> made.isBefore(time.minusSeconds(1))).isPresent();
    }

    /** Computes the {@code settled} argument of {@link MemberTls#step}. */
    static boolean isSettled(MemberTls state, ObservedPool observed) {
        String certificate = Sha256.of(state.certificates().current().certificate());
        String trusted = Sha256.of(state.certificates().bundle());
        return observed.allResponded()
                && observed.statuses().stream()
                        .map(NodeStatus::tls)
                        .map(tls -> tls == null ? null : tls.members())
                        .allMatch(used -> used != null
                                && certificate.equals(used.certificate())
                                && trusted.equals(used.ca())
                                && state.plaintextMode().equals(used.plain()))
                && (!state.plain() || haveCertificates(observed) && !needPlainConnections(observed));
    }

    /** Whether TLS fails between members that should use only TLS. This must not prevent disabling TLS. */
    private static boolean needPlainConnections(ObservedPool observed) {
        return PoolTls.isWanted(observed.pool())
                && observed.statuses().stream()
                        .anyMatch(node -> !node.tls().members().plainTo().isEmpty());
    }

    /** Whether every pod that starts has the members' certificate. */
    public static boolean haveCertificates(ObservedPool observed) {
        return !observed.statefulSets().isEmpty()
                && observed.statefulSets().values().stream().allMatch(TlsPlan::hasCertificates);
    }

    private static boolean hasCertificates(StatefulSet zone) {
        return zone.getStatus() != null
                && Objects.equals(
                        zone.getStatus().getCurrentRevision(), zone.getStatus().getUpdateRevision())
                && zone.getSpec().getTemplate().getSpec().getVolumes().stream()
                        .anyMatch(volume -> DesiredTls.MEMBER_VOLUME.equals(volume.getName()));
    }

    /** Whether a certificate was issued by this CA for these names, and is not due for rotation. */
    static boolean isUpToDate(
            String pem, CertificateRotation ca, Set<String> names, Optional<Instant> requested, Instant now) {
        try {
            X509Certificate certificate = Identity.certificateIn(pem);
            return isIssuedBy(certificate, ca)
                    && names.equals(namesIn(certificate))
                    && !isOld(certificate, API_RENEWED_AFTER, requested, now);
        } catch (GeneralSecurityException e) {
            // The Secret was overwritten with something that is not a certificate.
            return false;
        }
    }

    private static boolean isIssuedBy(X509Certificate certificate, CertificateRotation ca)
            throws GeneralSecurityException {
        for (String trusted : ca.trusted()) {
            X509Certificate issuer = Identity.certificateIn(trusted);
            if (issuer.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())) {
                return true;
            }
        }
        return false;
    }

    private static Set<String> namesIn(X509Certificate certificate) throws GeneralSecurityException {
        return Objects.requireNonNullElse(certificate.getSubjectAlternativeNames(), List.<List<?>>of()).stream()
                .map(name -> String.valueOf(name.get(1)))
                .collect(Collectors.toSet());
    }

    /**
     * The names at which applications reach a pool: its Service, {@code kubectl port-forward}, and the names in its
     * spec.
     */
    public static Set<String> namesOfApi(StoragePool pool) {
        PoolNames names = PoolNames.of(pool);
        String service = names.clientService() + "." + names.namespace();
        Set<String> all = new TreeSet<>(namesOfMembers(pool));
        all.addAll(List.of(
                names.clientService(),
                service,
                service + ".svc",
                service + ".svc" + PoolNames.CLUSTER_DOMAIN,
                "localhost"));
        all.add("127.0.0.1");
        if (pool.getSpec().getSharing() != null) {
            all.addAll(List.of(PoolNames.DEFAULT_POOL, names.longAlias()));
        }
        Optional.ofNullable(pool.getSpec().getTls()).map(PoolTls::names).ifPresent(all::addAll);
        return all;
    }

    /** The wildcard names at which members reach each other, for any number of members. */
    public static Set<String> namesOfMembers(StoragePool pool) {
        String any = "*." + PoolNames.of(pool).membersDomain();
        return Set.of(any, any + PoolNames.CLUSTER_DOMAIN);
    }

    /** Whether members without a certificate may be running. */
    public static boolean mayHaveRunningMembers(ObservedPool observed) {
        return !observed.statefulSets().isEmpty() || Member.areBootstrapped(observed.pool());
    }
}
