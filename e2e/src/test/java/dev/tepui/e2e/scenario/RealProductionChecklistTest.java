package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.process.CacheDirectory;
import dev.tepui.e2e.project.ManualCommands;
import dev.tepui.testing.ChildProcess;
import dev.tepui.testing.Ports;
import dev.tepui.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Installs the chart values of the production checklist on real Kubernetes, with MinIO as the bucket. */
class RealProductionChecklistTest {
    private static final String KEY = "known-to-every-test";
    private static final String BUCKET = "example-tepui-backups";

    @Slow
    @KubernetesTest
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void shouldLeaveNoConditionOfThePoolFalse(RealCluster cluster, @TempDir Path directory) throws IOException {
        String address = RealCluster.HOST + ":" + Ports.allocate();
        Path values = Files.writeString(
                directory.resolve("values.yaml"),
                ManualCommands.code("docs/production.md", "yaml")
                        .replace("storageClassName: ssd", "storageClassName: local")
                        .replace(
                                BUCKET,
                                BUCKET + ", endpoint: \"http://" + address
                                        + "\", credentialsSecretRef: {name: store}"));
        RealPool pool = new RealPool(cluster, "production");
        ChildProcess store = startStore(address, directory);
        try {
            cluster.run("helm upgrade tepui helm/tepui --namespace tepui-system --wait --values " + values);
            cluster.run("kubectl create namespace " + pool.namespace());
            pool.kubectl("create serviceaccount tepui");
            pool.kubectl("create secret generic store --from-literal=accessKeyId=%s --from-literal=secretAccessKey=%1$s"
                    .formatted(KEY));
            cluster.apply(
                    pool.namespace(), Manifests.ENCRYPTION_KEYS.replace("name: keys", "name: default-encryption"));
            cluster.apply(pool.namespace(), Manifests.table("orders") + ProtectedTable.PITR);
            pool.kubectl("wait --for=condition=Ready --timeout=220s table.tepui.dev/orders");

            await().atMost(RealPool.PATIENCE).untilAsserted(() -> {
                assertThat(pool.status("conditions[?(@.status==\"False\")]")).isEmpty();
                assertThat(pool.status("conditions[?(@.status==\"True\")].type"))
                        .contains(
                                "AuthenticationRequired",
                                "AWSAccessRestricted",
                                "TLSReady",
                                "EncryptedAtRest",
                                "ObjectStoreReachable");
            });
            cluster.deleteNamespace(pool.namespace());
        } finally {
            store.stop(Duration.ofSeconds(10));
            cluster.run("helm rollback tepui --namespace tepui-system --wait");
        }
    }

    private static ChildProcess startStore(String address, Path directory) throws IOException {
        Files.createDirectories(directory.resolve("data").resolve(BUCKET));
        return ChildProcess.start(
                List.of(CacheDirectory.resolve("minio/bin/minio").toString(), "server", "--address", address, "data"),
                Map.of(
                        "MINIO_ROOT_USER",
                        KEY,
                        "MINIO_ROOT_PASSWORD",
                        KEY,
                        "MINIO_BROWSER",
                        "off",
                        "MINIO_UPDATE",
                        "off"),
                directory,
                directory.resolve("minio.log"));
    }
}
