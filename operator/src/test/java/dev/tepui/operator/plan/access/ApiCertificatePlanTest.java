package dev.tepui.operator.plan.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.crd.v1alpha1.PoolTls;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.certificate.CertificateRotation;
import dev.tepui.operator.certificate.Certificates;
import dev.tepui.operator.certificate.Identity;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ApiCertificatePlanTest {
    private static final Instant START = Instant.parse("2026-12-24T12:00:00Z");
    private static final String REQUESTED_AT = "tepui.dev/certificates-requested-at";

    private final StoragePool pool = pool("shop");
    private final Map<String, String> secret = new HashMap<>();
    private Instant now = START;
    private CertificateRotation operator =
            CertificateRotation.begin(certificates().ca());

    @Test
    void shouldIssueNothingThatTheClientsOrMembersOfAnotherPoolTrust() {
        reconcile();
        StoragePool other = pool("other");
        other.getSpec().tls =
                new PoolTls(true, null, List.of("default.shop.svc", "tepui-operator.tepui-system.svc"), null);
        Map<String, String> forged = new HashMap<>();

        reconcile(other, forged);

        assertThat(isTrusted(secret, secret.get("ca.crt"))).isTrue();
        assertThat(isTrusted(forged, forged.get("ca.crt"))).isTrue();
        assertThat(isTrusted(forged, secret.get("ca.crt"))).isFalse();
        assertThat(isTrusted(forged, operator.bundle())).isFalse();
    }

    @Test
    void shouldGiveARecreatedPoolTheSameCa() {
        reconcile();
        String bundle = secret.get("ca.crt");
        secret.clear();

        assertThat(reconcile()).isTrue();
        assertThat(secret).containsEntry("ca.crt", bundle);
    }

    @Test
    void shouldReplaceOnlyCertificatesThatAreOldInvalidOrLackAName() {
        reconcile();
        assertThat(passDays(89)).isFalse();
        assertThat(passDays(1)).isTrue();

        pool.getSpec().tls = new PoolTls(true, null, List.of("*.example.com"), null);
        assertThat(reconcile()).isTrue();
        secret.put("tls.crt", "nonsense");
        assertThat(reconcile()).isTrue();
        assertThat(reconcile()).isFalse();
    }

    @Test
    void shouldReplaceACertificateOnceForARequest() {
        reconcile();
        pool.getMetadata().setAnnotations(Map.of(REQUESTED_AT, "2026-12-24T14:00:00+01:00"));

        assertThat(reconcile()).as("not yet").isFalse();
        assertThat(passDays(1)).isTrue();
        assertThat(passDays(1)).isFalse();
    }

    @Test
    void shouldGiveApplicationsThirtyDaysToStopTrustingOnlyTheOperatorsCa() {
        Identity released = certificates().server(operator.current(), "default", ApiCertificatePlan.names(pool));
        secret.putAll(Map.of("tls.crt", released.certificate(), "ca.crt", operator.bundle()));

        assertThat(passDays(89)).isFalse();
        String reloaded = secret.get("ca.crt");
        assertThat(passDays(30)).isFalse();
        assertThat(isTrusted(secret, operator.bundle())).isTrue();

        assertThat(passDays(1)).isTrue();
        assertThat(isTrusted(secret, reloaded)).isTrue();
        reconcile();
        assertThat(secret.get("ca.crt")).as("until the members have it").contains(operator.bundle());
        passDays(1);
        assertThat(secret.get("ca.crt")).doesNotContain(operator.bundle());
    }

    @Test
    void shouldFollowARotationOfTheOperatorsCa() {
        reconcile();
        operator = operator.after(
                CertificateRotation.Step.TRUST_NEXT, certificates().ca());
        passDays(1);
        String reloaded = secret.get("ca.crt");
        operator = operator.after(CertificateRotation.Step.USE_NEXT, null);

        for (int day = 0; day < 125; day += 5) {
            passDays(5);
            assertThat(isTrusted(secret, reloaded)).isTrue();
            assertThat(isTrusted(secret, secret.get("ca.crt"))).isTrue();
        }
        assertThat(CertificateRotation.certificatesIn(secret.get("ca.crt"))).hasSize(1);
    }

    @Test
    void shouldDistrustEverythingOfADeletedCaAtOnce() {
        reconcile();
        Map<String, String> leaked = Map.copyOf(secret);
        operator = CertificateRotation.begin(certificates().ca());

        assertThat(reconcile()).isTrue();
        assertThat(isTrusted(leaked, secret.get("ca.crt"))).isFalse();
    }

    private boolean passDays(int days) {
        now = now.plus(Duration.ofDays(days));
        return reconcile();
    }

    private boolean reconcile() {
        return reconcile(pool, secret);
    }

    /** Returns whether a certificate was issued. */
    private boolean reconcile(StoragePool owner, Map<String, String> data) {
        ApiCertificatePlan plan = ApiCertificatePlan.of(owner, data, operator, now);
        plan.issuer()
                .map(issuer -> certificates().server(issuer, "default", ApiCertificatePlan.names(owner)))
                .ifPresent(issued -> data.put("tls.crt", issued.certificate()));
        data.put("ca.crt", plan.bundle());
        return plan.issuer().isPresent();
    }

    private static boolean isTrusted(Map<String, String> data, String bundle) {
        return CertificateRotation.certificatesIn(bundle).stream().anyMatch(ca -> {
            try {
                Identity.certificateIn(data.get("tls.crt"))
                        .verify(Identity.certificateIn(ca).getPublicKey());
                return true;
            } catch (GeneralSecurityException otherKey) {
                return false;
            }
        });
    }

    private Certificates certificates() {
        return new Certificates(new SecureRandom(), Clock.fixed(now, ZoneOffset.UTC));
    }

    private static StoragePool pool(String namespace) {
        return Serialization.unmarshal(
                "metadata: {namespace: " + namespace + ", name: default}\nspec: {zones: [{name: a}]}",
                StoragePool.class);
    }
}
