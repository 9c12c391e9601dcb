package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.e2e.pool.StandalonePool;
import dev.tepui.e2e.process.Prerequisites;
import dev.tepui.testing.ProjectFiles;
import dev.tepui.testing.SystemTest;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** Tests that the members' HTTP clients use the proxy and the CA bundle of {@code spec.egress}. */
@SystemTest
class EgressTest {
    private static final String TRACE = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";

    @TempDir
    Path directory;

    private OutsideWorld outside;

    @BeforeEach
    void start() throws IOException, GeneralSecurityException {
        outside = new OutsideWorld(directory);
        Prerequisites.orSkip(outside::startProxy);
    }

    @AfterEach
    void stop() {
        outside.close();
    }

    @ClusterTest
    void shouldRecoverFromAzureWithWorkloadIdentity(TestCluster cluster) throws IOException, InterruptedException {
        URI azurite = outside.startAzurite();
        String manifests = String.join(
                "---\n",
                Manifests.credentials("default"),
                caBundle(),
                pool(azurite),
                Manifests.tableWithSink("orders", URI.create(outside.url() + "/changes"))
                        + "  continuousBackups: {pointInTimeRecoveryEnabled: true}\n");
        String namespace = cluster.uniqueName("egress");
        TotalLossDrill drill = new TotalLossDrill();
        try {
            try (DynamoDbClient client = TotalLossTest.deploy(cluster, namespace, manifests)) {
                drill.prepare(client);
                await().atMost(TotalLossDrill.PATIENCE)
                        .until(() -> outside.paths().contains("/changes"));
                drill.writeAndLose(
                        client, () -> TotalLossTest.delete(cluster.cluster().client(), namespace));
            }
            try (DynamoDbClient client = TotalLossTest.deploy(cluster, namespace, manifests)) {
                drill.assertOrdersRecovered(client);
            }
            assertThat(outside.proxyLog()).contains("CONNECT " + azurite.getAuthority());
            assertThat(outside.logins()).as("members reuse their token").isBetween(2, 20);
        } finally {
            TotalLossTest.delete(cluster.cluster().client(), namespace);
        }
    }

    private String caBundle() throws IOException {
        return "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: cas}\ndata:\n  bundle.pem: |\n"
                + Files.readString(outside.caFile()).indent(4);
    }

    /** The variables are those that Azure's webhook adds. "/." keeps the local kubelet from remapping the path. */
    private String pool(URI azurite) throws IOException {
        return """
                apiVersion: tepui.dev/v1alpha1
                kind: StoragePool
                metadata: {name: default}
                spec:
                  zones: [{name: a}]
                  egress: {proxy: "%s", caBundleRef: {name: cas, key: bundle.pem}}
                  objectStore:
                    azure: {account: tepui, container: backups, endpoint: "%s"}
                    recovery: {policy: Restore}
                    archiveIntervalSeconds: 5
                  podTemplate:
                    spec:
                      containers:
                      - name: storage-node
                        env:
                        - {name: AZURE_CLIENT_ID, value: client}
                        - {name: AZURE_TENANT_ID, value: tenant}
                        - {name: AZURE_AUTHORITY_HOST, value: "%s/"}
                        - {name: AZURE_FEDERATED_TOKEN_FILE, value: "/.%s"}
                """.formatted(
                        outside.proxy(),
                        azurite,
                        outside.url(),
                        Files.writeString(directory.resolve("token"), OutsideWorld.POD_TOKEN));
    }

    /** The AWS SDK also calls KMS, STS and the source of a migration, and the JDK's client also calls Vault. */
    @Test
    void shouldReachS3AndACollectorOnceTheBundleAppears() throws IOException {
        Path bundle = directory.resolve("later.crt");
        Map<String, String> settings = Map.of(
                "TEPUI_PROXY",
                outside.proxy(),
                "TEPUI_CA_FILE",
                bundle.toString(),
                "TEPUI_OBJECT_STORE",
                "s3://backups",
                "TEPUI_OBJECT_STORE_ENDPOINT",
                outside.url(),
                "AWS_ACCESS_KEY_ID",
                "key",
                "AWS_SECRET_ACCESS_KEY",
                "secret",
                "TEPUI_OTLP_ENDPOINT",
                outside.url());
        ProjectFiles project = ProjectFiles.find();
        try (StandalonePool pool = StandalonePool.start(
                        project, directory.resolve("pool"), 1, project.fastStartOptions(), addresses -> settings);
                DynamoDbClient client = DynamoDbClients.of(
                        URI.create("http://" + pool.addresses().getFirst().getHostString() + ":8000"))) {
            await().atMost(TotalLossDrill.PATIENCE).until(() -> pool.status(0).contains("set the CA bundle"));

            Files.copy(outside.caFile(), bundle);

            client.listTables(list -> list.overrideConfiguration(call -> call.putHeader("traceparent", TRACE)));
            await().atMost(TotalLossDrill.PATIENCE)
                    .untilAsserted(() -> assertThat(outside.paths())
                            .contains("/v1/traces")
                            .anyMatch(path -> path.startsWith("/backups")));
        }
    }
}
