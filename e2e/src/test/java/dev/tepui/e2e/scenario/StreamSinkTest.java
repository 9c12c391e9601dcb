package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.crd.v1alpha1.StreamSinkStatus;
import dev.tepui.testing.SystemTest;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/**
 * Tests that a stream sink receives every change at least once and in per-item order, despite failures of the pool and
 * of the receiver, and that sinks get their credentials from Secrets.
 */
class StreamSinkTest {
    private static final int MANY = 150;
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    @SystemTest
    @ClusterTest
    void shouldDeliverEveryChangeWhileAZoneAndTheReceiverFail(TestCluster cluster) throws InterruptedException {
        String name = cluster.uniqueName("sunk");
        try (Receiver receiver = new Receiver();
                DynamoDbClient client = cluster.dynamoDb()) {
            cluster.apply(Manifests.tableWithSink(name, receiver.url()));
            cluster.awaitReady(name);
            try (Counters counters = new Counters(client, name)) {
                awaitMore(counters, receiver);
                cluster.killZone("a");
                awaitMore(counters, receiver);
                cluster.restoreZone("a");
                cluster.awaitAllMembersReady();
                receiver.stop();
                await().atMost(PATIENCE).until(() -> isFailing(cluster, name));
                receiver.restart();
                awaitMore(counters, receiver);
                counters.stop();

                await().atMost(PATIENCE).until(() -> receiver.has(counters.acknowledged()));
                await().atMost(PATIENCE).until(() -> "True".equals(condition(cluster, name)));
                receiver.check();
                System.out.println("StreamSinkTest: " + receiver.changes() + " changes, " + receiver.repeated()
                        + " were redelivered, " + counters.writes() + " writes acknowledged");
            }
            // The first apply removes the list together with its last element, which leaves it unspecified.
            cluster.apply(Manifests.tableWithoutSinks(name));
            cluster.apply(Manifests.tableWithoutSinks(name));
            await().atMost(PATIENCE).until(() -> condition(cluster, name) == null);
            assertThat(cluster.table(name).getStatus().streamSinks).isNull();
        } finally {
            cluster.restoreZone("a");
            cluster.awaitAllMembersReady();
        }
        cluster.delete(name);
    }

    @ClusterTest
    void shouldAuthenticateWithRotatingCredentialsFromSecrets(TestCluster cluster) throws Exception {
        String name = cluster.uniqueName("hooked");
        KubernetesClient kubernetes = cluster.cluster().client();
        Resource<Secret> runtime =
                kubernetes.secrets().inNamespace(TestCluster.NAMESPACE).withName(name + "-mail-runtime");
        Resource<Secret> access =
                kubernetes.secrets().inNamespace(TestCluster.NAMESPACE).withName("default-access");
        Resource<Service> service =
                kubernetes.services().inNamespace(TestCluster.NAMESPACE).withName("default-lambda");
        try (Receiver receiver = new Receiver();
                DynamoDbClient client = cluster.dynamoDb();
                HttpClient function = HttpClient.newHttpClient()) {
            String manifest = Manifests.table(name) + """
                      streamSinks:
                      - {name: hook, url: "%s", credentialsSecretName: %s}
                      - {name: mail, function: {}}
                    """.formatted(receiver.url(), name);
            cluster.apply(manifest);
            cluster.awaitReady(name);
            awaitMessage(cluster, name, "The Secret " + name + " does not exist");
            put(client, name, "early");

            // The renamed sink keeps that change.
            cluster.apply(manifest.replace("{name: hook,", "{name: webhook,"));
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(cluster.table(name).getStatus().streamSinks)
                            .extracting(StreamSinkStatus::name)
                            .containsExactlyInAnyOrder("webhook", "mail"));

            cluster.apply(secret(name, "first-token"));
            await().atMost(PATIENCE).until(() -> receiver.has(Map.of("early", 1)));
            assertThat(receiver.authorization()).isEqualTo("Bearer first-token");
            cluster.apply(secret(name, "second-token"));
            await().atMost(PATIENCE).until(() -> {
                put(client, name, UUID.randomUUID().toString());
                return "Bearer second-token".equals(receiver.authorization());
            });
            receiver.check();

            String old = runtimeApi(runtime);
            runtime.delete();
            String rotated = await().atMost(PATIENCE).until(() -> runtimeApi(runtime), Objects::nonNull);
            assertThat(rotated).isNotEqualTo(old);
            await().atMost(PATIENCE)
                    .until(
                            () -> nextEvent(cluster, function, rotated),
                            next -> next.body().contains("aws:dynamodb"));
            assertThat(nextEvent(cluster, function, old).statusCode()).isEqualTo(403);
            assertThat(Serialization.asJson(cluster.table(name)))
                    .doesNotContain("first-token", "second-token", rotated.replaceAll(".*/|:80", ""));
        }
        cluster.apply(Manifests.tableWithoutSinks(name));
        cluster.apply(Manifests.tableWithoutSinks(name));
        await().atMost(PATIENCE).until(() -> runtime.get() == null && service.get() == null);
        await().atMost(PATIENCE).until(() -> !access.get().getData().containsKey("credentials.json"));
        cluster.delete(name);
    }

    private static String secret(String name, String token) {
        return """
                apiVersion: v1
                kind: Secret
                metadata: {name: %s, labels: {tepui.dev/external-credentials: "true"}}
                data: {token: %s}
                """.formatted(name, Base64.getEncoder().encodeToString(token.getBytes(StandardCharsets.UTF_8)));
    }

    private static void put(DynamoDbClient client, String table, String key) {
        client.putItem(request ->
                request.tableName(table).item(Map.of("pk", AttributeValue.fromS(key), "n", AttributeValue.fromN("1"))));
    }

    private static void awaitMessage(TestCluster cluster, String name, String text) {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(cluster.table(name).getStatus().conditions)
                        .anyMatch(condition -> condition.getMessage().contains(text)));
    }

    /** The generated variable; null while its Secret does not exist. */
    private static String runtimeApi(Resource<Secret> runtime) {
        Secret secret = runtime.get();
        return secret == null
                ? null
                : new String(
                        Base64.getDecoder().decode(secret.getData().get("AWS_LAMBDA_RUNTIME_API")),
                        StandardCharsets.UTF_8);
    }

    /**
     * Polls as a runtime client does. It connects to an endpoint of the Service, because the local cluster can proxy
     * port 80 only as root.
     */
    private static HttpResponse<String> nextEvent(TestCluster cluster, HttpClient function, String runtimeApi)
            throws IOException, InterruptedException {
        URI api = URI.create("http://" + runtimeApi + "/2018-06-01/runtime/invocation/next");
        String[] host = api.getHost().split("\\.", -1);
        ServicePort port = cluster.cluster()
                .client()
                .services()
                .inNamespace(host[1])
                .withName(host[0])
                .get()
                .getSpec()
                .getPorts()
                .getFirst();
        assertThat(port.getPort()).isEqualTo(80);
        URI member = URI.create("http://" + cluster.memberEndpoint("b").getHost() + ":"
                + port.getTargetPort().getIntVal() + api.getPath());
        return function.send(
                HttpRequest.newBuilder(member).timeout(PATIENCE).build(), HttpResponse.BodyHandlers.ofString());
    }

    private static void awaitMore(Counters counters, Receiver receiver) {
        int writes = counters.writes() + MANY;
        int changes = receiver.changes() + MANY;
        await().atMost(PATIENCE).until(() -> counters.writes() >= writes && receiver.changes() >= changes);
        receiver.check();
    }

    private static boolean isFailing(TestCluster cluster, String name) {
        List<StreamSinkStatus> sinks = cluster.table(name).getStatus().streamSinks;
        return "False".equals(condition(cluster, name))
                && sinks != null
                && sinks.getFirst().lastFailure() != null;
    }

    /** The status of the condition; null if it is absent. */
    private static String condition(TestCluster cluster, String name) {
        return cluster.table(name).getStatus().conditions.stream()
                .filter(condition -> condition.getType().equals("StreamSinksDelivering"))
                .map(Condition::getStatus)
                .findFirst()
                .orElse(null);
    }
}
