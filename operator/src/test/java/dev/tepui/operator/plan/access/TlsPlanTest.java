package dev.tepui.operator.plan.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.v1alpha1.PoolTls;
import dev.tepui.crd.v1alpha1.PoolZone;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolSpec;
import dev.tepui.operator.certificate.CertificateRotation;
import dev.tepui.operator.certificate.Certificates;
import dev.tepui.operator.certificate.Identity;
import dev.tepui.operator.certificate.MemberTls;
import dev.tepui.operator.desired.CertificateSecret;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.observe.ObservedGrowth;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.observe.ObservedTls;
import dev.tepui.operator.observe.PoolVolumes;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TlsPlanTest {
    private static final Instant NOW = Instant.parse("2026-12-24T12:00:00Z");
    private static final String REQUESTED_AT = "tepui.dev/certificates-requested-at";

    private final Certificates certificates = new Certificates(new SecureRandom(), Clock.fixed(NOW, ZoneOffset.UTC));
    private final CertificateRotation ca = CertificateRotation.begin(certificates.ca());
    private final StoragePool pool = new StoragePool();
    private MemberTls members;

    @BeforeEach
    void makePool() {
        pool.getMetadata().setNamespace("shop");
        pool.getMetadata().setName("default");
        pool.getMetadata().setAnnotations(Map.of());
        StoragePoolSpec spec = new StoragePoolSpec();
        spec.zones = List.of(new PoolZone("a", null));
        spec.tls = new PoolTls(true, null, List.of("orders.example.com"), null);
        pool.setSpec(spec);
        members = MemberTls.begin(certificates.member("default", TlsPlan.namesOfMembers(pool)), false);
    }

    private TlsPlan plan(Instant now) {
        ObservedTls found = new ObservedTls(
                Optional.of(CertificateSecret.of(pool, "default-member-tls", members.data())), Optional.empty());
        return TlsPlan.of(responding(used(members)), found, now);
    }

    private ObservedPool responding(String tls) {
        return responding(tls, Map.of());
    }

    private ObservedPool responding(String tls, Map<String, StatefulSet> zones) {
        NodeStatus status = Serialization.unmarshal(
                "{\"node\": \"default-a-0\", \"zone\": \"a\", \"ready\": true, \"tls\": " + tls + "}",
                NodeStatus.class);
        return new ObservedPool(
                pool,
                zones,
                Map.of(),
                true,
                Optional.empty(),
                Map.of("default-a-0", new NodeResponse.Ok<>(status)),
                List.of(),
                Map.of(),
                PoolVolumes.NONE,
                List.of(),
                ObservedGrowth.NONE);
    }

    /** The TLS state in the form that storage nodes report. */
    private static String used(MemberTls members) {
        return "{\"members\": {\"certificate\": \"%s\", \"ca\": \"%s\", \"plain\": \"%s\"}}"
                .formatted(
                        hash(members.certificates().current().certificate()),
                        hash(members.certificates().bundle()),
                        members.plaintextMode());
    }

    private static String hash(String text) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private Identity issued() {
        return certificates.server(ca.current(), "default", ApiCertificatePlan.names(pool));
    }

    @Test
    void shouldReplaceTheCertificateWhenItIsOld() {
        assertThat(plan(NOW.plus(Duration.ofDays(89))).step()).isEmpty();
        assertThat(plan(NOW.plus(Duration.ofDays(90))).step()).contains(MemberTls.Step.TRUST_NEXT);
    }

    /** A request applies only once, because the new certificates are newer than the request. */
    @Test
    void shouldReplaceTheCertificateOnRequest() {
        pool.getMetadata().setAnnotations(Map.of(REQUESTED_AT, "2026-12-24T14:00:00+01:00"));
        assertThat(plan(NOW).step()).as("not yet").isEmpty();
        assertThat(plan(NOW.plus(Duration.ofHours(2))).step()).contains(MemberTls.Step.TRUST_NEXT);

        pool.getMetadata().setAnnotations(Map.of(REQUESTED_AT, "2026-12-24T12:00:00Z"));
        assertThat(plan(NOW.plus(Duration.ofHours(2))).step()).isEmpty();
        pool.getMetadata().setAnnotations(Map.of(REQUESTED_AT, "soon"));
        assertThat(plan(NOW.plus(Duration.ofHours(2))).step()).isEmpty();
    }

    @Test
    void shouldKeepTlsWhenTheSpecOmitsIt() {
        pool.getSpec().tls = null;

        assertThat(plan(NOW).step()).isEmpty();
        assertThat(plan(NOW).isMounted(pool)).isTrue();
    }

    @Test
    void shouldWaitForMembersWithDifferentTlsSettings() {
        MemberTls next = members.after(MemberTls.Step.TRUST_NEXT, certificates.member("default", List.of("a")));
        assertThat(TlsPlan.isSettled(members, responding(used(members)))).isTrue();
        assertThat(TlsPlan.isSettled(next, responding(used(members)))).isFalse();
        assertThat(TlsPlan.isSettled(members, responding("null")))
                .as("an older version")
                .isFalse();
        MemberTls open = members.after(MemberTls.Step.TAKE_PLAIN, null);
        assertThat(TlsPlan.isSettled(open, responding(used(members)))).isFalse();
    }

    /** Otherwise the members could no longer reach each other. */
    @Test
    void shouldKeepAcceptingPlaintextWhileMembersNeedIt() {
        MemberTls open = members.after(MemberTls.Step.TAKE_PLAIN, null);
        String plainly = used(open).replace("}}", ", \"plainTo\": [\"default-b-0.default-members.shop.svc:8010\"]}}");
        StatefulSet zone = Serialization.unmarshal(
                "{\"spec\": {\"template\": {\"spec\": {\"volumes\": [{\"name\": \"member-tls\"}]}}}, \"status\": {}}",
                StatefulSet.class);
        Map<String, StatefulSet> zones = Map.of("default-a", zone);

        assertThat(TlsPlan.isSettled(open, responding(used(open), zones))).isTrue();
        assertThat(TlsPlan.isSettled(open, responding(plainly, zones))).isFalse();
        pool.getSpec().tls = new PoolTls(false, null, null, null);
        assertThat(TlsPlan.isSettled(open, responding(plainly, zones)))
                .as("during the rollback")
                .isTrue();
    }

    @Test
    void shouldReportProblems() {
        String failing = "{\"api\": {\"certificate\": \"1\", \"failure\": \"tls.key does not belong to tls.crt\"}}";
        Map<String, String> api = CertificateRotation.begin(issued()).data();
        Instant nearTheEnd = NOW.plus(Duration.ofDays(360));

        assertThat(TlsProblems.of(responding("null"), api, NOW)).isEmpty();
        assertThat(TlsProblems.of(responding("null"), api, nearTheEnd))
                .singleElement()
                .asString()
                .contains("Secret default-tls expires at 2027-12-24T11:50:00Z");
        assertThat(TlsProblems.of(responding(failing), api, NOW))
                .containsExactly("default-a-0 keeps using an older certificate: tls.key does not belong to tls.crt.");
        assertThat(TlsProblems.of(responding("null"), Map.of("tls.crt", "nonsense"), NOW))
                .containsExactly("tls.crt in Secret default-tls is not a certificate in PEM format.");
    }
}
