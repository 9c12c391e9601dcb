package dev.tepui.operator.plan.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.crd.v1alpha1.LocalReference;
import dev.tepui.crd.v1alpha1.PoolPeer;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolSpec;
import dev.tepui.operator.certificate.CertificateRotation;
import dev.tepui.operator.certificate.Certificates;
import dev.tepui.operator.certificate.Identity;
import dev.tepui.operator.certificate.RegionIdentity;
import dev.tepui.operator.desired.PeersFile;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PeerPlanTest {
    private static final String COPY = " Copy ca.crt from the ConfigMap <pool>-region-ca in us-east-1 into it.";
    private static final Instant NOW = Instant.parse("2026-12-24T12:00:00Z");
    private static final Certificates CERTIFICATES =
            new Certificates(new SecureRandom(), Clock.fixed(NOW, ZoneOffset.UTC));
    private static final Identity OURS = CERTIFICATES.ca();
    private static final String THEIRS = CERTIFICATES.ca().certificate();
    private static final String ENDPOINT = "tepui.us.example.com:8030";

    private static StoragePool pool(PoolPeer... others) {
        StoragePoolSpec spec = new StoragePoolSpec();
        spec.region = "eu-west-1";
        PoolPeer own = new PoolPeer("eu-west-1", "tepui.eu.example.com:8030", new LocalReference("eu"));
        spec.peers = Stream.concat(Stream.of(own), Arrays.stream(others)).toList();
        StoragePool pool = new StoragePool();
        pool.setSpec(spec);
        return pool;
    }

    private static PeerPlan plan(String caOrNull, PeersFile before) {
        Map<String, Map<String, String>> secrets =
                new HashMap<>(Map.of("west", Map.of(CertificateRotation.TRUSTED, THEIRS)));
        if (caOrNull != null) {
            secrets.put("us", Map.of(CertificateRotation.TRUSTED, caOrNull));
        }
        StoragePool pool = pool(
                new PoolPeer("us-east-1", ENDPOINT, new LocalReference("us")),
                new PoolPeer("us-west-2", ENDPOINT, new LocalReference("west")));
        return PeerPlan.of(pool, secrets, before, OURS.certificate());
    }

    private static PeersFile.Peer us(String ca) {
        return new PeersFile.Peer("us-east-1", ENDPOINT, ca);
    }

    private static PeersFile with(PeersFile.Peer us) {
        return new PeersFile(List.of(us, new PeersFile.Peer("us-west-2", ENDPOINT, THEIRS)));
    }

    @Test
    void shouldListTheOtherRegionsForMembers() {
        PeerPlan plan = plan(THEIRS, PeersFile.NONE);

        assertThat(plan.file()).isEqualTo(with(us(THEIRS)));
        assertThat(plan.problems()).isEmpty();
        assertThat(PeersFile.read(plan.file().json())).isEqualTo(plan.file());
    }

    @Test
    void shouldKeepOtherPeersWhenASecretIsMissingOrInvalid() {
        Map<String, String> reportedOf = new LinkedHashMap<>();
        reportedOf.put(null, "Secret us does not exist.");
        reportedOf.put("", "Secret us has no ca.crt.");
        reportedOf.put(
                "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n",
                "Secret us contains no valid certificate in ca.crt.");
        reportedOf.put("what?", "Secret us contains no valid certificate in ca.crt.");
        reportedOf.put(OURS.certificate(), "Secret us contains the CA certificate of this pool instead of the peer's.");
        reportedOf.forEach((ca, reported) -> {
            PeerPlan first = plan(ca, PeersFile.NONE);
            assertThat(first.file()).isEqualTo(with(us(null)));
            assertThat(first.problems()).isEqualTo(Map.of("us-east-1", reported + COPY));

            PeerPlan later = plan(ca, with(us(THEIRS)));
            assertThat(later.file()).as("a region is not forgotten by accident").isEqualTo(with(us(THEIRS)));
            assertThat(later.problems())
                    .isEqualTo(Map.of("us-east-1", reported + COPY + " The members keep using its previous content."));
        });
    }

    @Test
    void shouldWaitForAnUnknownEndpoint() {
        StoragePool pool = pool(new PoolPeer("us-east-1", null, new LocalReference("us")));

        PeerPlan plan = PeerPlan.of(pool, Map.of(), PeersFile.NONE, OURS.certificate());

        assertThat(plan.file()).isEqualTo(PeersFile.NONE);
        assertThat(plan.problems())
                .isEqualTo(
                        Map.of("us-east-1", "Secret us does not exist." + COPY + " spec.peers specifies no endpoint."));
    }

    @Test
    void shouldRotateTheCertificateAndKeepTheCa() throws Exception {
        CertificateRotation ca = CertificateRotation.begin(OURS);
        RegionIdentity identity =
                new RegionIdentity(ca, CERTIFICATES.peer(OURS, "eu-west-1", PeerPlan.namesOf(pool())));
        RegionIdentity read = RegionIdentity.of(identity.data()).orElseThrow();
        assertThat(read).isEqualTo(identity);
        assertThat(read.certificate().x509().getExtendedKeyUsage())
                .as("for a server and a client")
                .containsExactlyInAnyOrder("1.3.6.1.5.5.7.3.1", "1.3.6.1.5.5.7.3.2");

        assertThat(PeerPlan.suits(pool(), read, NOW)).isTrue();
        assertThat(PeerPlan.suits(pool(), read, NOW.plus(Duration.ofDays(91)))).isFalse();

        StoragePool corrected = pool();
        corrected.getSpec().region = "eu-west-2";
        assertThat(PeerPlan.suits(corrected, read, NOW)).isFalse();

        RegionIdentity unknownPeer =
                new RegionIdentity(CertificateRotation.begin(CERTIFICATES.ca()), read.certificate());
        assertThat(PeerPlan.suits(pool(), unknownPeer, NOW)).isFalse();
    }
}
