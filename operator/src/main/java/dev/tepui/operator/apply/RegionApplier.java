package dev.tepui.operator.apply;

import dev.tepui.crd.v1alpha1.PoolPeer;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.certificate.CertificateRotation;
import dev.tepui.operator.certificate.Certificates;
import dev.tepui.operator.certificate.Identity;
import dev.tepui.operator.certificate.RegionIdentity;
import dev.tepui.operator.certificate.TlsSecretData;
import dev.tepui.operator.desired.CertificateSecret;
import dev.tepui.operator.desired.PeersFile;
import dev.tepui.operator.desired.RegionResources;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.observe.PoolObserver;
import dev.tepui.operator.plan.access.PeerPlan;
import dev.tepui.operator.status.RegionOutcome;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jboss.logging.Logger;

/**
 * Maintains a pool's objects for cross-region replication: the certificate and CA that it presents to peer regions, and
 * the peer list that its members read.
 */
public final class RegionApplier {
    private static final Logger LOG = Logger.getLogger(RegionApplier.class);

    /** The time that administrators have to copy the next CA to the peer clusters. */
    static final Duration TRUST_PROPAGATION_TIME = Duration.ofDays(365);

    private final Certificates certificates;
    private final Clock clock;

    public RegionApplier(Certificates certificates, Clock clock) {
        this.certificates = certificates;
        this.clock = clock;
    }

    /** Writes any changes, and nothing otherwise. Must be called before members are started. */
    public RegionOutcome apply(StoragePool pool, Context<StoragePool> context) {
        PoolNames names = PoolNames.of(pool);
        Optional<Secret> found = PoolObserver.cached(Secret.class, names.regionCertificate(), context);
        Map<String, String> before = found.map(TlsSecretData::in).orElse(Map.of());
        if (!PoolPeer.areWanted(pool)) {
            found.ifPresent(secret -> disconnectPeers(pool, secret, context));
            return RegionOutcome.FINE;
        }
        RegionIdentity identity = identity(pool, before);
        PeerPlan plan = PeerPlan.of(
                pool,
                PoolObserver.peerSecrets(pool, context.getClient()),
                PeersFile.read(before.get(PoolNames.PEERS_KEY)),
                identity.ca().bundle());
        List<String> conflicts = new ArrayList<>();
        List<String> rejected = new ArrayList<>();
        Secret secret = secret(pool, identity.data(), plan.file());
        write(secret, () -> ObjectApplier.replace(secret, found, context), conflicts, rejected);
        boolean isSettled = conflicts.isEmpty() && rejected.isEmpty();
        if (found.isPresent()
                && !before.entrySet().containsAll(TlsSecretData.in(secret).entrySet())) {
            PodAnnotator.refreshMountedFiles(pool, clock.instant(), context.getClient());
        }
        // Publishes the CA that was read, because a concurrent write may have won over the one generated here. Members
        // do not need this ConfigMap, so nothing waits for it.
        RegionIdentity.of(before)
                .map(known -> RegionResources.ca(pool, known.ca().bundle()))
                .ifPresent(ca -> write(ca, () -> ObjectApplier.apply(ca, context), conflicts, rejected));
        return new RegionOutcome(conflicts, rejected, plan.problems(), renewal(names, identity.ca()), isSettled);
    }

    /**
     * Clears the peer list immediately, even for members that have not restarted yet, and deletes the load balancer,
     * which costs money. The CA is kept, so that the peers still trust it if the regions are joined again.
     */
    private void disconnectPeers(StoragePool pool, Secret found, Context<StoragePool> context) {
        Map<String, String> before = TlsSecretData.in(found);
        if (!PeersFile.NONE.json().equals(before.get(PoolNames.PEERS_KEY))) {
            ObjectApplier.replace(secret(pool, before, PeersFile.NONE), Optional.of(found), context);
            PodAnnotator.refreshMountedFiles(pool, clock.instant(), context.getClient());
        }
        PoolObserver.cached(Service.class, PoolNames.of(pool).regionService(), context)
                .ifPresent(service -> context.getClient().resource(service).delete());
    }

    private RegionIdentity identity(StoragePool pool, Map<String, String> before) {
        Optional<RegionIdentity> present = RegionIdentity.of(before);
        CertificateRotation ca = present.map(RegionIdentity::ca)
                .map(this::renewIfDue)
                .orElseGet(() -> CertificateRotation.begin(certificates.ca()));
        return present.map(identity -> new RegionIdentity(ca, identity.certificate()))
                .filter(identity -> PeerPlan.suits(pool, identity, clock.instant()))
                .orElseGet(() -> new RegionIdentity(ca, issue(pool, ca)));
    }

    private Identity issue(StoragePool pool, CertificateRotation ca) {
        LOG.infof(
                "issuing the region certificate namespace=%s pool=%s",
                pool.getMetadata().getNamespace(), pool.getMetadata().getName());
        return certificates.peer(ca.current(), pool.getSpec().region, PeerPlan.namesOf(pool));
    }

    private CertificateRotation renewIfDue(CertificateRotation ca) {
        return OperatorCa.step(ca, clock.instant(), TRUST_PROPAGATION_TIME)
                .map(step -> ca.after(step, certificates.ca()))
                .orElse(ca);
    }

    private static String renewal(PoolNames names, CertificateRotation ca) {
        return ca.next()
                .map(next -> Certificates.issuedAt(next.x509()).plus(TRUST_PROPAGATION_TIME))
                .map(end -> "Copy the ConfigMap " + names.regionCa() + " to the other clusters again before "
                        + LocalDate.ofInstant(end, ZoneOffset.UTC)
                        + ", when this pool switches to a new certificate authority (CA).")
                .orElse(null);
    }

    private static Secret secret(StoragePool pool, Map<String, String> identity, PeersFile peers) {
        Map<String, String> data = new TreeMap<>(identity);
        data.put(PoolNames.PEERS_KEY, peers.json());
        return CertificateSecret.of(pool, PoolNames.of(pool).regionCertificate(), data);
    }

    private static void write(
            HasMetadata object, BooleanSupplier isOurs, List<String> conflicts, List<String> rejected) {
        PoolApplier.writeUnlessRejected(object, () -> {
                    if (!isOurs.getAsBoolean()) {
                        conflicts.add(PoolApplier.describe(object));
                    }
                })
                .ifPresent(rejected::add);
    }
}
