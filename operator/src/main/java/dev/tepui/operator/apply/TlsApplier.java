package dev.tepui.operator.apply;

import dev.tepui.crd.v1alpha1.PoolTls;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.certificate.CertificateRotation;
import dev.tepui.operator.certificate.Certificates;
import dev.tepui.operator.certificate.Identity;
import dev.tepui.operator.certificate.MemberTls;
import dev.tepui.operator.certificate.TlsSecretData;
import dev.tepui.operator.desired.CertificateSecret;
import dev.tepui.operator.desired.DesiredTls;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.observe.ObservedTls;
import dev.tepui.operator.plan.access.ApiCertificatePlan;
import dev.tepui.operator.plan.access.TlsPlan;
import dev.tepui.operator.plan.access.TlsProblems;
import io.fabric8.kubernetes.api.model.Secret;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jboss.logging.Logger;

/**
 * Issues and rotates the TLS certificates of pools. Each Secret is written with optimistic locking on the observed
 * version.
 */
public final class TlsApplier {
    private static final Logger LOG = Logger.getLogger(TlsApplier.class);

    private final OperatorCa ca;
    private final Certificates certificates;
    private final Clock clock;
    /** The last state, by pool UID. Members do not notice when the Secret is deleted. */
    private final Map<String, MemberTls> last = new ConcurrentHashMap<>();

    public TlsApplier(OperatorCa ca, Certificates certificates, Clock clock) {
        this.ca = ca;
        this.certificates = certificates;
        this.clock = clock;
    }

    /**
     * Takes the next TLS step, if there is one.
     *
     * @return the state before this step, which all members know, and from which the pool's other objects are derived
     */
    public DesiredTls apply(ObservedPool observed, Context<StoragePool> context) {
        StoragePool pool = observed.pool();
        boolean wanted = PoolTls.isWanted(pool);
        ObservedTls found = ObservedTls.of(pool, context);
        if (!wanted && found.members().isEmpty()) {
            forget(pool);
            return DesiredTls.NONE;
        }
        Optional<CertificateRotation> own = wanted ? ca.current() : Optional.empty();
        TlsPlan plan = TlsPlan.of(observed, found, clock.instant());
        if (!plan.isMounted(pool)) {
            forget(pool);
            return DesiredTls.NONE;
        }
        return new TlsReconciliation(observed, found, own, plan, context).run();
    }

    /** Called when a pool is deleted. */
    public void forget(StoragePool pool) {
        last.remove(pool.getMetadata().getUid());
    }

    /** One reconcile of the certificates of a pool that has TLS. */
    private final class TlsReconciliation {
        private final ObservedPool observed;
        private final StoragePool pool;
        private final PoolNames names;
        private final ObservedTls found;
        private final Optional<CertificateRotation> own;
        private final TlsPlan plan;
        private final Context<StoragePool> context;
        private final List<String> missing = new ArrayList<>();

        TlsReconciliation(
                ObservedPool observed,
                ObservedTls found,
                Optional<CertificateRotation> own,
                TlsPlan plan,
                Context<StoragePool> context) {
            this.observed = observed;
            this.pool = observed.pool();
            this.names = PoolNames.of(pool);
            this.found = found;
            this.own = own;
            this.plan = plan;
            this.context = context;
        }

        DesiredTls run() {
            MemberTls members = members();
            Map<String, String> api = api();
            if (own.isEmpty() && PoolTls.isWanted(pool) && !TlsPlan.haveCertificates(observed)) {
                missing.add(ca.problem());
            }
            missing.addAll(TlsProblems.missing(pool, api));
            return new DesiredTls(
                    true,
                    !members.plain(),
                    members.plain()
                            || members.certificates().trusted().size() > 1
                            || plan.step().isPresent(),
                    api.get(CertificateRotation.TRUSTED),
                    own.map(CertificateRotation::bundle).orElse(null),
                    missing,
                    TlsProblems.of(observed, api, clock.instant()));
        }

        private MemberTls members() {
            String uid = pool.getMetadata().getUid();
            if (plan.members().isEmpty()) {
                MemberTls begun = Optional.ofNullable(last.get(uid))
                        .orElseGet(() -> MemberTls.begin(newMember(), TlsPlan.mayHaveRunningMembers(observed)));
                write(names.memberCertificate(), begun.data(), found.members());
                return begun;
            }
            MemberTls state = plan.members().get();
            last.put(uid, state);
            plan.step().ifPresent(step -> {
                LOG.infof(
                        "advancing the members' TLS configuration namespace=%s pool=%s step=%s",
                        names.namespace(), names.name(), step);
                MemberTls after = state.after(step, step == MemberTls.Step.TRUST_NEXT ? newMember() : null);
                write(names.memberCertificate(), after.data(), found.members());
            });
            return state;
        }

        private Identity newMember() {
            return certificates.member(names.name(), TlsPlan.namesOfMembers(pool));
        }

        /** Updates the Secret with the certificate that applications see, and returns its new content. */
        private Map<String, String> api() {
            Map<String, String> before = found.api().map(TlsSecretData::in).orElse(Map.of());
            if (own.isEmpty() || PoolTls.of(pool).secretRef() != null) {
                return before;
            }
            Map<String, String> data = new TreeMap<>(before);
            ApiCertificatePlan api = ApiCertificatePlan.of(pool, before, own.get(), clock.instant());
            api.issuer().ifPresent(issuer -> {
                Identity identity = certificates.server(issuer, names.name(), ApiCertificatePlan.names(pool));
                data.put(CertificateRotation.CERTIFICATE, identity.certificate());
                data.put(CertificateRotation.KEY, identity.key());
            });
            data.put(CertificateRotation.TRUSTED, api.bundle());
            if (!data.equals(before)) {
                write(names.apiCertificate(), data, found.api());
            }
            return data;
        }

        private void write(String name, Map<String, String> data, Optional<Secret> seen) {
            Secret secret = CertificateSecret.of(pool, name, data);
            PoolApplier.writeUnlessRejected(secret, () -> {
                        if (!ObjectApplier.replace(secret, seen, context)) {
                            missing.add(
                                    "Secret " + name + " exists and is not owned by this pool. Rename or delete it.");
                        }
                    })
                    .ifPresent(reported ->
                            missing.add("The Kubernetes API rejected a Secret that TLS requires. " + reported + "."));
        }
    }
}
