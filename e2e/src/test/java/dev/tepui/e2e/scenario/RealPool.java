package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.tepui.e2e.client.DynamoDbClients;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** The pool {@code default} of a new namespace on real Kubernetes, with a writer whose ledger is checked. */
record RealPool(RealCluster cluster, String namespace) {
    static final Duration PATIENCE = Duration.ofMinutes(6);
    static final String STAND_IN = "default-stand-in-100";
    static final String THREE_ZONES = "{name: a}, {name: b}, {name: c}";

    /** Creates the pool with the table {@code orders}. */
    static RealPool start(RealCluster cluster, String spec) {
        return new RealPool(cluster, cluster.newTable("changes", Manifests.ENCRYPTION_KEYS, manifest(spec)));
    }

    static String manifest(String spec) {
        return """
                apiVersion: tepui.dev/v1alpha1
                kind: StoragePool
                metadata: {name: default}
                spec: {replicationGroups: 3, %s}
                """.formatted(spec);
    }

    /** Makes changes during which no write may fail, and deletes the namespace. */
    void serveDuring(Runnable changes) throws InterruptedException {
        writeDuring(changes).assertNothingFailed();
        cluster.deleteNamespace(namespace);
    }

    /** Returns the stopped ledger, after it has checked that nothing is lost. */
    Ledger writeDuring(Runnable changes) throws InterruptedException {
        try (DynamoDbClient client = DynamoDbClients.withSdkDefaults(cluster.endpoint(namespace));
                Ledger ledger = Ledger.paced(List.of(client), "orders")) {
            ledger.awaitMore(500);
            changes.run();
            ledger.awaitMore(100);
            ledger.stop();
            ledger.assertNothingLost();
            return ledger;
        }
    }

    /** Applies a pool and the other manifests after a disaster. */
    void reapply(String pool) {
        cluster.apply(
                namespace, String.join("---\n", Manifests.credentials("default"), pool, Manifests.table("orders")));
    }

    /** Waits until the pool has recovered, checks the ledger, and deletes the namespace. */
    void assertRecovered(Ledger ledger) {
        awaitSettled();
        kubectl("wait --for=condition=Ready --timeout=180s table.tepui.dev/orders");
        try (DynamoDbClient client = DynamoDbClients.withSdkDefaults(cluster.endpoint(namespace))) {
            ledger.assertNothingLost(client);
        }
        cluster.deleteNamespace(namespace);
    }

    /** Waits until the operator has seen the spec, and reports that all members serve and nothing is left to do. */
    void awaitSettled() {
        String fields =
                "{.metadata.generation}={.status.observedGeneration} {.status.conditions[?(@.type==\"Ready\")].reason}"
                        + "{.status.conditions[?(@.type==\"Reconciling\")].message}"
                        + "{.status.conditions[?(@.type==\"Stalled\")].message}";
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(kubectl("get storagepool default -o jsonpath='" + fields + "'"))
                        .matches("([0-9]+)=\\1 Serving"));
    }

    void awaitMessage(String part) {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(status("conditions[*].message")).contains(part));
    }

    void patch(String spec) {
        kubectl("patch storagepool default --type=merge -p 'spec: {" + spec + "}'");
    }

    String status(String path) {
        return kubectl("get storagepool default -o jsonpath='{.status." + path + "}'");
    }

    /** Returns a field of all objects of a kind, separated by spaces. */
    String all(String kind, String path) {
        return kubectl("get " + kind + " -o jsonpath='{.items[*]." + path + "}'");
    }

    KubectlPlugin plugin(Path scratch) {
        return assertDoesNotThrow(() -> new KubectlPlugin(cluster, namespace, scratch));
    }

    String kubectl(String arguments) {
        return cluster.run("kubectl --namespace " + namespace + " " + arguments);
    }
}
