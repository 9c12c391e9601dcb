package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.e2e.process.ExternalCommand;
import dev.tepui.e2e.project.ManualCommands;
import dev.tepui.testing.Slow;
import dev.tepui.testing.SystemTest;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/**
 * Tests protecting a pool's encryption key with Vault, using the commands from the manual. Install Vault with
 * {@code micromamba create -p DIR -c conda-forge vault} and put DIR/bin on the PATH; it is too large to install for
 * every build.
 */
@SystemTest
class VaultKeysTest {
    private static final String PAGE = "docs/encryption.md";
    private static final String POOL = "sealed";
    private static final String MARKER = "nobody-may-read-this";
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** The local cluster's TokenReview returns too little for Vault, so Vault uses JWT authentication here. */
    private static final String ROLE = "vault write auth/kubernetes/role/tepui role_type=jwt bound_audiences=vault"
            + " bound_subject=system:serviceaccount:shop:tepui user_claim=sub token_policies=tepui token_ttl=5m";

    @TempDir
    private Path directory;

    @Slow
    @ClusterTest
    void shouldEncryptWithAKeyThatOnlyVaultCanDecrypt(TestCluster cluster) throws Exception {
        ExternalCommand.require("Vault", ExternalCommand.isInstalled(VaultServer.PROGRAM));
        try (VaultServer vault = new VaultServer(cluster, directory)) {
            List<String> commands = ManualCommands.of(PAGE, "A key that only Vault can decrypt").stream()
                    .filter(command -> !command.startsWith("kubectl patch storagepool"))
                    .map(command -> command.contains("auth/kubernetes/role/") ? ROLE : command)
                    .toList();
            List<String> change = commands.subList(commands.size() - 2, commands.size());
            commands.subList(0, commands.size() - 2)
                    .forEach(command -> vault.run(command).ok());
            GenericKubernetesResource pool = pool(vault.address());
            GenericKubernetesResource table = Serialization.unmarshal(table(), GenericKubernetesResource.class);
            try {
                cluster.apply(Manifests.credentials(POOL));
                cluster.apply(pool);
                cluster.apply(table);
                cluster.awaitReady(table);
                report(cluster, vault, change);
            } finally {
                cluster.remove(table);
                cluster.remove(pool);
                vault.run("kubectl delete --namespace shop secret/default-encryption secret/e2e-" + POOL
                        + " serviceaccount/tepui");
            }
        }
    }

    private static void report(TestCluster cluster, VaultServer vault, List<String> change) throws IOException {
        URI endpoint = cluster.cluster().endpoint(TestCluster.NAMESPACE, POOL);
        try (DynamoDbClient client = DynamoDbClients.of(endpoint)) {
            client.putItem(put -> put.tableName(POOL)
                    .item(Map.of("pk", AttributeValue.fromS("one"), "value", AttributeValue.fromS(MARKER))));
            awaitCondition(cluster, message -> message.contains("The members use key-1 ("));
            assertThat(filesWith(MARKER, cluster)).isEmpty();

            change.forEach(command -> vault.run(command).ok());
            awaitCondition(cluster, message -> message.contains("No longer in use: key-1"));
            vault.run("kubectl patch secret default-encryption --namespace shop --type json"
                            + " -p '[{\"op\":\"remove\",\"path\":\"/data/key-1\"}]'")
                    .ok();
            vault.run("vault write transit/keys/tepui/config min_decryption_version=2")
                    .ok();
            awaitCondition(cluster, message -> !message.contains("key-1"));

            Pod member = cluster.members(POOL).getFirst();
            cluster.cluster().client().resource(member).delete();
            await("another pod")
                    .atMost(PATIENCE)
                    .until(() -> cluster.members(POOL).stream()
                            .anyMatch(pod -> !pod.getMetadata()
                                    .getUid()
                                    .equals(member.getMetadata().getUid())));
            cluster.awaitReady(cluster.pool(POOL));
            await("the item")
                    .atMost(PATIENCE)
                    .ignoreExceptions()
                    .untilAsserted(() -> assertThat(client.getItem(
                                            get -> get.tableName(POOL).key(Map.of("pk", AttributeValue.fromS("one"))))
                                    .item()
                                    .get("value")
                                    .s())
                            .isEqualTo(MARKER));
            assertThat(filesWith(MARKER, cluster)).isEmpty();
        }
    }

    private static void awaitCondition(TestCluster cluster, Predicate<String> goal) {
        await("EncryptedAtRest").atMost(PATIENCE).until(() -> {
            List<Map<String, String>> conditions = cluster.pool(POOL).get("status", "conditions");
            return conditions.stream()
                    .anyMatch(condition ->
                            condition.get("type").equals("EncryptedAtRest") && goal.test(condition.get("message")));
        });
    }

    private static GenericKubernetesResource pool(URI vault) {
        return Serialization.unmarshal("""
                apiVersion: tepui.dev/v1alpha1
                kind: StoragePool
                metadata: {name: %s}
                spec:
                  zones: [{name: a}]
                  podTemplate: {spec: {serviceAccountName: tepui}}
                  encryption:
                    secretRef: {name: default-encryption}
                    vault: {address: "%s", key: tepui, role: tepui}
                """.formatted(POOL, vault), GenericKubernetesResource.class);
    }

    private static String table() {
        return Manifests.table(POOL) + "  poolRef: {name: " + POOL + "}\n";
    }

    /** The files on the pool's volumes that contain the text. */
    private static List<Path> filesWith(String text, TestCluster cluster) throws IOException {
        Path volumes = cluster.kubeconfig().resolveSibling("data/" + TestCluster.NAMESPACE);
        try (Stream<Path> files = Files.walk(volumes)) {
            List<Path> own = files.filter(Files::isRegularFile)
                    .filter(file -> volumes.relativize(file).startsWith("data-" + POOL + "-a-0"))
                    .toList();
            assertThat(own).isNotEmpty();
            return own.stream().filter(file -> contains(file, text)).toList();
        }
    }

    private static boolean contains(Path file, String text) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1).contains(text);
        } catch (IOException gone) {
            // The member keeps running, so files may disappear.
            return false;
        }
    }
}
