package dev.tepui.operator.plan.access;

import dev.tepui.crd.v1alpha1.PoolPeer;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.certificate.CertificateRotation;
import dev.tepui.operator.certificate.Identity;
import dev.tepui.operator.certificate.RegionIdentity;
import dev.tepui.operator.desired.PeersFile;
import java.security.cert.CertificateException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The plan for a pool's peer regions: the peer list for its members, and any configuration problems. Pure.
 *
 * @param file the peers file for the members
 * @param problems a sentence per region that has a problem, including regions that remain usable
 */
public record PeerPlan(PeersFile file, Map<String, String> problems) {
    /**
     * Computes the plan. A pool keeps a region's known CA while its Secret is missing or invalid, because that does not
     * express an intent to disconnect.
     *
     * @param secrets the data of the Secrets that peers refer to, by name; missing Secrets have no entry
     * @param before the members' current peers file
     * @param own this pool's CA, in PEM
     */
    public static PeerPlan of(
            StoragePool pool, Map<String, Map<String, String>> secrets, PeersFile before, String own) {
        List<PeersFile.Peer> known = new ArrayList<>();
        Map<String, String> problems = new TreeMap<>();
        for (PoolPeer peer : PoolPeer.others(pool)) {
            String name = peer.caSecretRef().name();
            Optional<String> problem = problem(secrets.get(name), own)
                    .map(what -> "Secret " + name + " " + what + ". Copy ca.crt from the ConfigMap <pool>-region-ca in "
                            + peer.region() + " into it.");
            Optional<String> ca = problem.isPresent()
                    ? before.caOf(peer.region())
                    : Optional.of(secrets.get(name).get(CertificateRotation.TRUSTED));
            problem.map(text -> text + (ca.isPresent() ? " The members keep using its previous content." : ""))
                    .ifPresent(text -> problems.put(peer.region(), text));
            if (peer.endpoint() == null) {
                problems.merge(peer.region(), "spec.peers specifies no endpoint.", (one, other) -> one + " " + other);
            } else {
                known.add(new PeersFile.Peer(peer.region(), peer.endpoint(), ca.orElse(null)));
            }
        }
        return new PeerPlan(new PeersFile(known), problems);
    }

    private static Optional<String> problem(Map<String, String> secretOrNull, String own) {
        if (secretOrNull == null) {
            return Optional.of("does not exist");
        }
        String pem = secretOrNull.getOrDefault(CertificateRotation.TRUSTED, "");
        if (pem.isBlank()) {
            return Optional.of("has no " + CertificateRotation.TRUSTED);
        }
        if (pem.strip().equals(own.strip())) {
            return Optional.of("contains the CA certificate of this pool instead of the peer's");
        }
        return areCertificates(pem)
                ? Optional.empty()
                : Optional.of("contains no valid certificate in " + CertificateRotation.TRUSTED);
    }

    private static boolean areCertificates(String pem) {
        List<String> certificates = CertificateRotation.certificatesIn(pem);
        try {
            for (String certificate : certificates) {
                Identity.certificateIn(certificate);
            }
            return !certificates.isEmpty();
        } catch (CertificateException e) {
            return false;
        }
    }

    /** Whether the certificate that other regions see can be kept. */
    public static boolean suits(StoragePool pool, RegionIdentity identity, Instant now) {
        return IssuedCertificate.in(identity.certificate().certificate())
                .filter(found -> found.isIssuedByAny(identity.ca().trusted()) && found.hasNames(namesOf(pool)))
                .filter(found -> !found.isDue(IssuedCertificate.RENEWED_AFTER, pool, now))
                .isPresent();
    }

    /** The certificate names by which peers identify the region, regardless of its address. */
    public static Set<String> namesOf(StoragePool pool) {
        return Set.of(pool.getSpec().region + ".regions.tepui.dev");
    }
}
