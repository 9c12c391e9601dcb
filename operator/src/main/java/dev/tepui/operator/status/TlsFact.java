package dev.tepui.operator.status;

import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.v1alpha1.PoolTls;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.certificate.MemberTls;
import dev.tepui.operator.desired.DesiredTls;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.Ports;
import dev.tepui.operator.observe.ObservedPool;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Computes the condition that reports whether a pool's TLS state matches its spec. */
final class TlsFact {
    private TlsFact() {}

    /** Empty for a pool without TLS. */
    static Optional<Fact> of(ObservedPool observed, DesiredTls tls) {
        StoragePool pool = observed.pool();
        if (!tls.mounted()) {
            return Optional.empty();
        }
        if (!PoolTls.isWanted(pool)) {
            return Optional.of(Fact.isFalse(
                    ConditionType.TLS_READY,
                    ConditionReason.UPDATING,
                    "TLS is being disabled. The certificates are removed when all members accept plaintext"
                            + " connections."));
        }
        List<String> troubles =
                Stream.concat(tls.missing().stream(), tls.troubles().stream()).toList();
        if (!troubles.isEmpty()) {
            return Optional.of(Fact.isFalse(
                    ConditionType.TLS_READY, ConditionReason.CERTIFICATE_FAILING, String.join(" ", troubles)));
        }
        if (!tls.encrypted() || observed.statuses().stream().anyMatch(TlsFact::acceptsPlainConnections)) {
            return Optional.of(Fact.isFalse(
                    ConditionType.TLS_READY,
                    ConditionReason.UPDATING,
                    "Members receive their certificates in a rolling restart. When all have them, they use"
                            + " only TLS with each other."));
        }
        return Optional.of(Fact.isTrue(
                ConditionType.TLS_READY,
                ConditionReason.ENCRYPTED,
                "Members and the operator use only TLS. Applications connect at "
                        + PoolNames.of(pool).tlsEndpoint()
                        + (PoolTls.isRequired(pool) ? "." : ", or without TLS at port " + Ports.API + ".")));
    }

    /** A member learns from its mounted Secret that plain connections have ended, up to two minutes later. */
    private static boolean acceptsPlainConnections(NodeStatus node) {
        return node.tls() == null
                || node.tls().members() == null
                || MemberTls.OPEN.equals(node.tls().members().plain());
    }
}
