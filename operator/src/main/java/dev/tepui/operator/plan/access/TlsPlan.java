package dev.tepui.operator.plan.access;

import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.v1alpha1.PoolTls;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.certificate.MemberTls;
import dev.tepui.operator.certificate.TlsSecretData;
import dev.tepui.operator.desired.DesiredTls;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.Sha256;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.observe.ObservedTls;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The plan for the mTLS between a pool's members. Pure.
 *
 * @param members the current mTLS state of the members; empty if it has to be initialized
 * @param step the next transition of that state; empty for none
 */
public record TlsPlan(Optional<MemberTls> members, Optional<MemberTls.Step> step) {
    public static TlsPlan of(ObservedPool observed, ObservedTls tls, Instant now) {
        StoragePool pool = observed.pool();
        Optional<MemberTls> members = tls.members().map(TlsSecretData::in).flatMap(MemberTls::of);
        Optional<MemberTls.Step> step = members.flatMap(state -> state.step(
                PoolTls.isWanted(pool),
                new IssuedCertificate(state.certificates().current().x509())
                        .isDue(IssuedCertificate.RENEWED_AFTER, pool, now),
                isSettled(state, observed)));
        return new TlsPlan(members, step);
    }

    /** Whether the members' certificates are mounted, including while TLS is being enabled or disabled. */
    public boolean isMounted(StoragePool pool) {
        boolean wanted = PoolTls.isWanted(pool);
        return members.map(state -> state.isMounted(wanted)).orElse(wanted);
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
