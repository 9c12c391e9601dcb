package dev.tepui.e2e.scenario;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.e2e.client.DynamoDbClients;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.function.UnaryOperator;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** A namespace whose tables are in the pool of a {@link TestCluster}. */
final class TenantNamespace implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofSeconds(120);
    static final String POOL_REF = "  poolRef: {namespace: shop, name: default}\n";

    final String name;
    private final TestCluster cluster;
    private final KubernetesClient kubernetes;

    TenantNamespace(TestCluster cluster, String purpose) {
        this.cluster = cluster;
        kubernetes = cluster.cluster().client();
        name = cluster.uniqueName(purpose);
        label(true);
    }

    /** Shares the cluster's pool, with these entries of {@code spec.sharing.tenants} in single quotes. */
    static void share(TestCluster cluster, String tenants) {
        cluster.patchPool("""
        {"spec": {"authentication": "Required",
          "sharing": {"namespaceSelector": {"matchLabels": {"tenant": "true"}}, "tenants": [%s]}}}
        """.formatted(tenants.replace('\'', '"')));
    }

    /** Gives a ServiceAccount a Role with one rule. */
    void grant(String serviceAccount, String rule) {
        String head = "apiVersion: rbac.authorization.k8s.io/v1\nmetadata: {name: " + serviceAccount + "}\n";
        apply(head + "kind: Role\nrules: [" + rule + "]");
        apply(head + """
        kind: RoleBinding
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: %s}
        subjects: [{kind: ServiceAccount, name: %1$s, namespace: %s}]
        """.formatted(serviceAccount, name));
    }

    /** Creates the namespace if necessary, and sets whether the pool selects it. */
    void label(boolean isSelected) {
        kubernetes
                .resource("apiVersion: v1\nkind: Namespace\nmetadata: {name: %s, labels: {tenant: '%s'}}"
                        .formatted(name, isSelected))
                .serverSideApply();
    }

    void apply(String manifest) {
        kubernetes.resource(manifest).inNamespace(name).serverSideApply();
    }

    List<String> names(Class<? extends HasMetadata> kind) {
        return kubernetes.resources(kind).inNamespace(name).list().getItems().stream()
                .map(resource -> resource.getMetadata().getName())
                .toList();
    }

    Table table(String table) {
        return kubernetes
                .resources(Table.class)
                .inNamespace(name)
                .withName(table)
                .require();
    }

    /** Waits until the Ready condition has this status or reason, and returns its message. */
    String awaitReady(String table, String wanted) {
        return await(name + "/" + table + " is " + wanted)
                .atMost(PATIENCE)
                .ignoreExceptions()
                .until(
                        () -> ready(table),
                        ready -> List.of(ready.getStatus(), ready.getReason()).contains(wanted))
                .getMessage();
    }

    private Condition ready(String table) {
        return table(table).getStatus().conditions.stream()
                .filter(condition -> condition.getType().equals("Ready"))
                .findFirst()
                .orElseThrow();
    }

    /** The key that the operator has written for a pool. */
    AwsCredentials key(String pool) {
        Secret secret = kubernetes
                .secrets()
                .inNamespace(name)
                .withName(pool + "-credentials")
                .require();
        UnaryOperator<String> value =
                entry -> new String(Base64.getDecoder().decode(secret.getData().get(entry)), StandardCharsets.UTF_8);
        return AwsBasicCredentials.create(value.apply("AWS_ACCESS_KEY_ID"), value.apply("AWS_SECRET_ACCESS_KEY"));
    }

    /** Returns a client with the account's key. The caller closes it. */
    DynamoDbClient client() {
        return DynamoDbClients.of(cluster.endpoint(), key(TestCluster.POOL));
    }

    /** Returns a client that has authenticated as a new ServiceAccount. The caller closes it. */
    DynamoDbClient clientOf(String serviceAccount) throws IOException, InterruptedException {
        apply("apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: " + serviceAccount + "}");
        String token = ApplicationWithServiceAccountTest.token(
                kubernetes.serviceAccounts().inNamespace(name).withName(serviceAccount), 600);
        try (HttpClient http = HttpClient.newHttpClient()) {
            JsonNode session =
                    new ObjectMapper().readTree(ApplicationWithServiceAccountTest.logIn(http, cluster, token));
            return DynamoDbClients.of(
                    cluster.endpoint(),
                    AwsSessionCredentials.create(
                            session.get("AccessKeyId").asText(),
                            session.get("SecretAccessKey").asText(),
                            session.get("Token").asText()));
        }
    }

    void delete() {
        kubernetes.namespaces().withName(name).delete();
        await("namespace " + name + " is deleted")
                .atMost(PATIENCE)
                .until(() -> kubernetes.namespaces().withName(name).get() == null);
    }

    @Override
    public void close() {
        delete();
    }
}
