package dev.tepui.operator.plan.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolSpec;
import dev.tepui.operator.desired.AccessFile.Key;
import dev.tepui.operator.desired.ClientSecret;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.observe.ActiveTenant;
import dev.tepui.operator.observe.ObservedAccess;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ClientKeysTest {
    private static final String LONG = "a-secret-of-many-characters";
    private final Random random = new Random(23);
    private final StoragePool pool = new StoragePool();

    ClientKeysTest() {
        pool.setMetadata(new ObjectMetaBuilder()
                .withNamespace("shop")
                .withName("default")
                .build());
        pool.setSpec(new StoragePoolSpec());
    }

    private ClientKeys keys(List<Key> known, Secret... secrets) {
        Map<String, String> accounts = Map.of("team-a", "111111111111", "team-b", "222222222222");
        List<ActiveTenant> tenants = accounts.entrySet().stream()
                .map(tenant ->
                        new ActiveTenant(new Tenancy(PoolNames.of(pool), tenant.getKey()), tenant.getValue(), Set.of()))
                .toList();
        var observed = new ObservedAccess(pool, Optional.empty(), List.of(secrets), Optional.empty(), tenants);
        return ClientKeys.of(observed, known, bytes -> {
            byte[] made = new byte[bytes];
            random.nextBytes(made);
            return made;
        });
    }

    private static Secret secret(String name, String id, String value) {
        Map<String, String> data = new TreeMap<>();
        data.put(ClientSecret.ID, encoded(id));
        data.put(ClientSecret.SECRET, encoded(value));
        return new SecretBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName(name)
                .withUid("uid-of-" + name)
                .withCreationTimestamp("2026-12-24T08:00:00Z")
                .withLabels(Map.of(
                        "tepui.dev/credentials", "default", "tepui.dev/external-credentials", "true", "app", "orders"))
                .endMetadata()
                .withData(data)
                .build();
    }

    private static String encoded(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private static Secret annotated(Secret secret, String annotation, String value) {
        return new SecretBuilder(secret)
                .editMetadata()
                .addToAnnotations(annotation, value)
                .endMetadata()
                .build();
    }

    private static Secret of(Secret secret, String account) {
        return annotated(secret, "tepui.dev/service-account", account);
    }

    private static Key key(String id, String secret, String account, String source) {
        return new Key(id, secret, account == null ? null : "shop", account, "uid-of-" + source, null);
    }

    @Test
    void shouldReadThePrincipalOfAKey() {
        ClientKeys keys = keys(
                List.of(),
                secret("a", "ROOT", LONG),
                of(secret("b", "SHOP", LONG), "orders"),
                of(secret("c", "ELSEWHERE", LONG), "web/front.end"));

        assertThat(keys.keys())
                .containsExactly(
                        key("ROOT", LONG, null, "a"),
                        key("SHOP", LONG, "orders", "b"),
                        new Key("ELSEWHERE", LONG, "web", "front.end", "uid-of-c", null));
        assertThat(keys.filled()).isEmpty();
        assertThat(keys.problems()).isEmpty();
    }

    @Test
    void shouldFillEmptySecretsWithRandomKeys() {
        Secret[] empty =
                IntStream.range(0, 50).mapToObj(i -> secret("s" + i, "", "")).toArray(Secret[]::new);

        ClientKeys keys = keys(List.of(), empty);

        assertThat(keys.keys()).hasSize(50).allSatisfy(key -> {
            assertThat(key.id()).matches("AKIA[A-Z2-7]{16}");
            assertThat(key.secret()).matches("[A-Za-z0-9+/]{40}");
        });
        assertThat(keys.filled())
                .hasSize(50)
                .first()
                .satisfies(filled -> assertThat(filled.data())
                        .containsEntry(
                                ClientSecret.ID, encoded(keys.keys().getFirst().id()))
                        .containsEntry("AWS_REGION", encoded("us-east-1"))
                        .containsEntry("AWS_ENDPOINT_URL_DYNAMODB", encoded("http://default.shop.svc:8000")));
    }

    /**
     * A tool that replaces the Secret with its manifest removes the generated data, while applications keep running.
     */
    @Test
    void shouldRestoreTheKeyOfAnEmptiedSecret() {
        List<Key> known = List.of(key("NOW", LONG, "orders", "a"), key("BEFORE", LONG, "orders", "a"));

        ClientKeys keys = keys(known, of(secret("a", "", ""), "orders"));

        assertThat(keys.keys()).isEqualTo(known);
        assertThat(keys.filled().getFirst().data()).containsEntry(ClientSecret.ID, encoded("NOW"));
    }

    @Test
    void shouldKeepThePreviousKeyUntilTheNextChange() {
        List<Key> first = keys(List.of(), secret("a", "FIRST", LONG)).keys();
        List<Key> second = keys(first, secret("a", "SECOND", LONG)).keys();
        List<Key> same = keys(second, secret("a", "SECOND", LONG)).keys();
        List<Key> third = keys(same, secret("a", "THIRD", LONG)).keys();

        assertThat(second).extracting(Key::id).containsExactly("SECOND", "FIRST");
        assertThat(same).isEqualTo(second);
        assertThat(third).extracting(Key::id).containsExactly("THIRD", "SECOND");
        assertThat(keys(third).keys()).as("they go with the Secret").isEmpty();
    }

    /** Otherwise the previous key would keep the permissions that were revoked. */
    @Test
    void shouldGiveAllKeysOfASecretTheSamePrincipal() {
        List<Key> known = List.of(key("FIRST", LONG, null, "a"));

        assertThat(keys(known, of(secret("a", "SECOND", LONG), "orders")).keys())
                .containsExactly(key("SECOND", LONG, "orders", "a"), key("FIRST", LONG, "orders", "a"));
    }

    @Test
    void shouldReportInvalidSecretsAndKeepExistingKeys() {
        assertProblem("KEY", "", "AWS_SECRET_ACCESS_KEY is missing.");
        assertProblem("", LONG, "AWS_ACCESS_KEY_ID is missing.");
        assertProblem("KEY\n", LONG, "AWS_ACCESS_KEY_ID must be 3 to 128 letters");
        assertProblem("a/b/c", LONG, "AWS_ACCESS_KEY_ID must be 3 to 128 letters");
        assertProblem("ASIAOFASESSION", LONG, "AWS_ACCESS_KEY_ID must be 3 to 128 letters");
        assertProblem("KEY", LONG + "\n", "AWS_SECRET_ACCESS_KEY must be 16 to 256 characters");
        assertProblem("KEY", "short", "AWS_SECRET_ACCESS_KEY must be 16 to 256 characters");
        assertProblem("TAKEN", "another-secret-of-many-characters", "Another Secret has the access key ID TAKEN");
        assertProblem("TAKEN", LONG, "Another Secret has the access key ID TAKEN");
    }

    private void assertProblem(String id, String value, String problem) {
        List<Key> known = List.of(key("TAKEN", LONG, "orders", "z"), key("BEFORE", LONG, null, "a"));

        ClientKeys keys = keys(known, secret("a", id, value), of(secret("z", "TAKEN", LONG), "orders"));

        assertThat(keys.problems()).singleElement().satisfies(found -> {
            assertThat(found.secret().getMetadata().getName()).isEqualTo("a");
            assertThat(found.message()).startsWith(problem).doesNotContain(LONG);
        });
        assertThat(keys.keys()).containsExactlyInAnyOrderElementsOf(known);
        assertThat(keys.filled()).isEmpty();
    }

    /** With a misspelt annotation, the key would be the pool's own, which has all permissions. */
    @Test
    void shouldNotTreatAMisspeltAccountAsThePoolItself() {
        Map<String, String> wrong = Map.of(
                "tepui.dev/serviceaccount", "orders",
                "tepui.dev/service-account", "Orders",
                "tepui.dev/pool", "default");
        wrong.forEach((annotation, value) -> assertNoKey(annotated(secret("a", "", ""), annotation, value)));
        List.of("", "shop/", "/orders", "a/b/c").forEach(account -> assertNoKey(of(secret("a", "", ""), account)));
    }

    private void assertNoKey(Secret secret) {
        ClientKeys keys = keys(List.of(), secret);

        assertThat(keys.problems()).hasSize(1);
        assertThat(keys.keys()).isEmpty();
        assertThat(keys.filled()).isEmpty();
    }

    private static Secret ofTenant(String namespace, String name, String id) {
        return secret(name, id, LONG)
                .edit()
                .editMetadata()
                .withNamespace(namespace)
                .endMetadata()
                .build();
    }

    @Test
    void shouldGiveAKeyOnlyTheAccountOfItsSecret() {
        Secret own = ofTenant("team-b", "z", "SAME");
        List<Key> known = keys(List.of(), own).keys();

        ClientKeys keys = keys(known, ofTenant("team-a", "a", "SAME"), own);

        assertThat(keys.keys()).extracting(Key::account).containsExactly("222222222222");
        assertThat(keys.problems()).hasSize(1);
    }

    @Test
    void shouldLimitTheKeysOfATenant() {
        ClientKeys keys = keys(
                List.of(),
                IntStream.range(0, 11)
                        .mapToObj(n -> ofTenant("team-a", "key-" + n, "KEY" + n))
                        .toArray(Secret[]::new));

        assertThat(keys.keys()).hasSize(10);
        assertThat(keys.problems()).hasSize(1);
    }
}
