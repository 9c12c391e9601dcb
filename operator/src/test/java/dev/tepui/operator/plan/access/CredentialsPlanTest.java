package dev.tepui.operator.plan.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.TableStatus;
import dev.tepui.operator.certificate.TlsSecretData;
import dev.tepui.operator.desired.AccessSecret;
import dev.tepui.operator.observe.ObservedCredentials;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests which Secrets reach the members, and how the runtime Secrets of functions are maintained. */
class CredentialsPlanTest {
    /** The storage node's tests read this file. */
    private static final Path GOLDEN = Path.of("../storage-node/src/test/resources/golden/access/credentials.json");

    private static final String FIRST = "1".repeat(64);
    private static final String SECOND = "2".repeat(64);
    private static final String FUNCTION = "streamSinks: [{name: mail, function: {}}]";

    @Test
    void shouldCopyOnlyTheTextOfReferencedSecrets() throws IOException {
        Table orders = table(
                "orders",
                "streamSinks: [{name: a, credentialsSecretName: hook, deadLetterCredentialsSecretName: dead-letters}]");
        Table carts = table("carts", "migration: {source: {credentialsSecretName: source}}, " + sink("hook"));
        Secret withKeystore = new SecretBuilder(labelled("hook", "token", "t0k3n\n"))
                .addToData("user.p12", "MIL/gA==")
                .build();

        CredentialsPlan plan = CredentialsPlan.of(observed(
                List.of(orders, carts),
                withKeystore,
                labelled("dead-letters", "header.X-Key", "ключ"),
                labelled("source", "AWS_ACCESS_KEY_ID", "id"),
                labelled("unreferenced", "token", "other")));

        assertThat(plan.file()).contains(Files.readString(GOLDEN).strip());
        assertThat(plan.problems()).isEmpty();
        assertThat(plan.toString()).doesNotContain("t0k3n");
    }

    @Test
    void shouldShareTheFileEquallyAmongTenantsAndReportWhatDoesNotFit() {
        Table table = table(
                "orders", "streamSinks: [{name: a, credentialsSecretName: a, deadLetterCredentialsSecretName: b}]");
        Map<String, ObservedCredentials> tenants = new TreeMap<>();
        for (int tenant = 10; tenant < 27; tenant++) {
            tenants.put(
                    "1111111111" + tenant,
                    observed(
                            List.of(table),
                            labelled("a", "token", "x".repeat(16_000)),
                            labelled("b", "token", "x".repeat(16_001))));
        }

        CredentialsPlan plan = CredentialsPlan.of(observed(List.of())).withTenants(tenants);

        assertThat(plan.copied().keySet())
                .filteredOn(name -> name.endsWith("~a"))
                .hasSize(17);
        SecretProblem omitted = plan.omittedOf("111111111126").getFirst();
        assertThat(CredentialsPlan.problemsOf(
                        table, tenants.get("111111111126"), Map.of(omitted.secret(), omitted.message())))
                .singleElement()
                .extracting(SecretProblem::message)
                .asString()
                .contains("The Secret b is unusable", "limit of 512 KiB");
    }

    @Test
    void shouldKeepTheSecretOfARemovedMigrationUntilItHasEnded() {
        Table orders = table("orders", "");
        orders.setStatus(Serialization.unmarshal("migration: {credentialsSecretName: source}", TableStatus.class));
        Secret source = labelled("source", "AWS_ACCESS_KEY_ID", "id");
        assertThat(CredentialsPlan.of(observed(List.of(orders), source)).file()).isPresent();

        orders.getStatus().migration = null;

        assertThat(CredentialsPlan.of(observed(List.of(orders), source)).file()).isEmpty();
    }

    @Test
    void shouldKeepTheCopyOfADeletedSecretOnlyWhileItsTableDrains() {
        Table orders = table("orders", sink("hook"));
        ObservedCredentials before = observed(List.of(orders), labelled("hook", "token", "t0k3n"));
        String file = CredentialsPlan.of(before, Map.of("111", before), Optional.empty())
                .file()
                .orElseThrow();
        Optional<Secret> mounted = Optional.of(AccessSecret.withCredentials(new Secret(), file));
        ObservedCredentials after = observed(List.of(orders));
        assertThat(CredentialsPlan.of(after, Map.of("111", after), mounted).file())
                .isEmpty();

        orders.getMetadata().setDeletionTimestamp("2026-11-23T11:59:00Z");

        assertThat(CredentialsPlan.of(after, Map.of("111", after), mounted).file())
                .contains(file);
        assertThat(CredentialsPlan.of(observed(List.of()), Map.of("222", after), mounted)
                        .file())
                .isEmpty();
    }

    @Test
    void shouldReportMissingAndUnlabelledSecretsOnlyToTheirTables() {
        Table orders = table("orders", sink("absent"));
        Table carts = table("carts", sink("database"));
        Secret database = labelled("database", "token", "hunter2");
        database.getMetadata().setLabels(Map.of("tepui.dev/external-credentials", "false"));
        ObservedCredentials observed = observed(List.of(orders, carts), database);

        assertThat(CredentialsPlan.of(observed).file()).isEmpty();
        assertThat(messages(orders, observed)).singleElement().asString().contains("absent does not exist");
        assertThat(messages(carts, observed))
                .singleElement()
                .asString()
                .contains("kubectl label secret database tepui.dev/external-credentials=true")
                .doesNotContain("hunter2");
    }

    @Test
    void shouldOmitOnlyTheLargestSecretsThatDoNotFit() {
        long seed = Long.getLong("seed", 43);
        Random random = new Random(seed);
        for (int round = 0; round < 20; round++) {
            List<Table> tables = new ArrayList<>(List.of(table("small", sink("token"))));
            List<Secret> secrets = new ArrayList<>(List.of(labelled("token", "token", "t")));
            for (int n = 0; n < 8; n++) {
                // JSON needs six bytes for a control character, and UTF-8 needs two for this letter.
                String text = List.of("x", "\u0001", "é").get(random.nextInt(3));
                tables.add(table("t" + n, sink("s" + n)));
                secrets.add(labelled("s" + n, "ca.crt", text.repeat(random.nextInt(100_000))));
            }

            CredentialsPlan plan = CredentialsPlan.of(observed(tables, secrets.toArray(Secret[]::new)));

            String file = plan.file().orElseThrow();
            assertThat(file.getBytes(StandardCharsets.UTF_8).length)
                    .as("seed %d", seed)
                    .isLessThanOrEqualTo(CredentialsPlan.FILE_MAX_BYTES);
            assertThat(file.contains("\"token\":")).as("seed %d", seed).isTrue();
            for (Secret secret : secrets) {
                String name = secret.getMetadata().getName();
                assertThat(plan.problems().stream()
                                .anyMatch(problem -> problem.message().contains(name + " is too large")))
                        .as("%s with seed %d", name, seed)
                        .isNotEqualTo(file.contains("\"" + name + "\":"));
            }
        }
    }

    @Test
    void shouldGenerateARuntimeSecretOnceAndCopyIt() {
        Table orders = table("orders", FUNCTION);
        assertThat(messages(orders, observed(List.of(orders)))).isEmpty();

        Secret generated = generated(orders);

        assertThat(generated.getMetadata().getName()).isEqualTo("orders-mail-runtime");
        assertThat(generated.hasOwnerReferenceFor(orders)).isTrue();
        assertThat(TlsSecretData.in(generated))
                .containsEntry("token", FIRST)
                .containsEntry("table", "orders")
                .containsEntry("AWS_LAMBDA_RUNTIME_API", "default-lambda.shop.svc/" + FIRST + ":80")
                .containsEntry("AWS_LAMBDA_FUNCTION_NAME", "mail");
        assertThat(runtime(orders, generated)).isEqualTo(new RuntimeSecretPlan(List.of(), List.of()));
        assertThat(CredentialsPlan.of(observed(List.of(orders), generated)).file())
                .hasValueSatisfying(file -> assertThat(file).contains("orders-mail-runtime", FIRST));
    }

    @Test
    void shouldKeepTheTokenOfARestoredSecretAndReplaceAnInvalidOne() {
        Table orders = table("orders", FUNCTION);
        Secret restored = generated(orders);
        restored.getMetadata().setOwnerReferences(List.of());
        Secret emptied = generated(orders);
        emptied.setData(TlsSecretData.encode(Map.of("token", "short")));

        assertThat(runtime(orders, restored).write()).containsExactly(generated(orders));
        assertThat(TlsSecretData.in(runtime(orders, emptied).write().getFirst()))
                .containsEntry("token", SECOND);
    }

    @Test
    void shouldDeleteARuntimeSecretOnlyWhenItsSinkIsRemoved() {
        Secret generated = generated(table("orders", FUNCTION));
        Table paused = table("orders", "streamSinks: []");
        paused.getMetadata().setAnnotations(Map.of("tepui.dev/paused", "true"));

        assertThat(runtime(table("orders", "streamSinks: []"), generated).delete())
                .containsExactly(generated);
        assertThat(Stream.of(paused, table("orders", "tableName: orders"), table("carts", "streamSinks: []")))
                .allSatisfy(
                        table -> assertThat(runtime(table, generated).delete()).isEmpty());
    }

    @Test
    void shouldKeepTheSecretsOfSinksThatOnlyThePoolHas() {
        Secret generated = generated(table("orders", FUNCTION.replace("{}", "{name: mailer}")));
        for (String spec : List.of("tableName: orders", sink("unapplied"))) {
            Table orders = table("orders", spec);
            orders.setStatus(Serialization.unmarshal(
                    "streamSinks: [{name: a, secretNames: [hook]}, {name: mail, secretNames: [orders-mail-runtime]}]",
                    TableStatus.class));
            ObservedCredentials observed = observed(List.of(orders), generated, labelled("hook", "token", "t0k3n"));

            assertThat(CredentialsPlan.of(observed).file().orElseThrow()).contains("t0k3n", FIRST);
            assertThat(observed.hasFunctionSinks()).isTrue();
            assertThat(RuntimeSecretPlan.of(observed, () -> SECOND).write()).isEmpty();
        }
    }

    @Test
    void shouldNeitherOverwriteNorCopyAForeignSecret() {
        Table orders = table("orders", FUNCTION);
        Secret foreign = labelled("orders-mail-runtime", "token", FIRST);

        assertThat(runtime(orders, foreign)).isEqualTo(new RuntimeSecretPlan(List.of(), List.of()));
        assertThat(CredentialsPlan.of(observed(List.of(orders), foreign)).file())
                .isEmpty();
        assertThat(messages(orders, observed(List.of(orders), foreign)))
                .singleElement()
                .asString()
                .contains("did not generate it");
    }

    @Test
    void shouldNeverShareARuntimeSecret() {
        Table owner = table("orders-eu", FUNCTION);
        Secret generated = generated(owner);
        Table sameName = table("orders", FUNCTION.replace("mail", "eu-mail"));
        Table sender = table("carts", sink("orders-eu-mail-runtime"));

        for (List<Table> tables :
                List.of(List.of(owner, sameName), List.of(owner, sender), List.of(sameName), List.of(sender))) {
            ObservedCredentials observed = observed(tables, generated);
            assertThat(CredentialsPlan.of(observed).file()).isEmpty();
            assertThat(RuntimeSecretPlan.of(observed, () -> SECOND).write()).isEmpty();
            assertThat(tables)
                    .allSatisfy(table -> assertThat(messages(table, observed)).hasSize(1));
        }
    }

    private static Secret generated(Table table) {
        return RuntimeSecretPlan.of(observed(List.of(table)), () -> FIRST)
                .write()
                .getFirst();
    }

    private static RuntimeSecretPlan runtime(Table table, Secret existing) {
        return RuntimeSecretPlan.of(observed(List.of(table), existing), () -> SECOND);
    }

    private static List<String> messages(Table table, ObservedCredentials observed) {
        return CredentialsPlan.problemsOf(table, observed, Map.of()).stream()
                .map(SecretProblem::message)
                .toList();
    }

    private static ObservedCredentials observed(List<Table> tables, Secret... secrets) {
        return new ObservedCredentials(
                tables,
                Stream.of(secrets)
                        .collect(Collectors.toMap(secret -> secret.getMetadata().getName(), secret -> secret)));
    }

    private static String sink(String secret) {
        return "streamSinks: [{name: a, credentialsSecretName: " + secret + "}]";
    }

    private static Table table(String name, String spec) {
        Table table = Serialization.unmarshal(
                "metadata: {name: %1$s, namespace: shop, uid: uid-%1$s}\nspec: {%2$s}".formatted(name, spec),
                Table.class);
        table.getSpec().tableName = name;
        return table;
    }

    private static Secret labelled(String name, String key, String value) {
        return new SecretBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName(name)
                .addToLabels("tepui.dev/external-credentials", "true")
                .endMetadata()
                .withData(TlsSecretData.encode(Map.of(key, value)))
                .build();
    }
}
