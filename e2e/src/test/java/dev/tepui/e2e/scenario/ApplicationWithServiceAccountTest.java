package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.application.Applications;
import dev.tepui.testing.ProjectFiles;
import dev.tepui.testing.SystemTest;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.authentication.TokenRequest;
import io.fabric8.kubernetes.api.model.authentication.TokenRequestBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.ServiceAccountResource;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** Tests an application that has no access key, only a ServiceAccount and a role, as in examples/application.yaml. */
class ApplicationWithServiceAccountTest {
    private static final Duration PATIENCE = Duration.ofSeconds(120);
    private static final Set<String> ENDED = Set.of("Succeeded", "Failed");

    @SystemTest
    @ClusterTest
    void shouldUseItsOwnTableAndBeDeniedOthers(TestCluster cluster) throws IOException {
        Applications.requireSdks();
        String own = cluster.uniqueName("orders");
        String neighbours = cluster.uniqueName("customers");
        List<HasMetadata> example = example(cluster, own);
        try {
            List.of(own, neighbours).forEach(table -> cluster.apply(Manifests.table(table)));
            List.of(own, neighbours).forEach(cluster::awaitReady);
            example.forEach(object -> kubernetes(cluster)
                    .resource(object)
                    .inNamespace(TestCluster.NAMESPACE)
                    .create());
            PodSpec spec = example.stream()
                    .filter(Deployment.class::isInstance)
                    .map(object -> ((Deployment) object).getSpec().getTemplate().getSpec())
                    .findFirst()
                    .orElseThrow();

            List<Pod> pods = Applications.LANGUAGES.stream()
                    .map(language -> kubernetes(cluster)
                            .resource(pod(own, language, spec, List.of(own, neighbours)))
                            .create())
                    .toList();

            // Waits for all pods before asserting, because a failed test removes their permissions.
            List<String> phases =
                    pods.stream().map(pod -> awaitEnd(cluster, pod)).toList();
            assertThat(phases).as(() -> logs(cluster, pods)).containsOnly("Succeeded");
            try (DynamoDbClient client = cluster.dynamoDb()) {
                assertThat(client.scan(request -> request.tableName(own)).items())
                        .extracting(item -> item.get("pk").s())
                        .containsExactlyInAnyOrderElementsOf(Applications.LANGUAGES);
                assertThat(client.scan(request -> request.tableName(neighbours)).items())
                        .isEmpty();
            }
        } finally {
            kubernetes(cluster)
                    .pods()
                    .inNamespace(TestCluster.NAMESPACE)
                    .withLabel("app", own)
                    .delete();
            example.forEach(object -> kubernetes(cluster)
                    .resource(object)
                    .inNamespace(TestCluster.NAMESPACE)
                    .delete());
            List.of(own, neighbours).forEach(cluster::delete);
        }
    }

    @ClusterTest
    void shouldRejectTheTokenOfADeletedServiceAccount(TestCluster cluster) throws Exception {
        String name = cluster.uniqueName("leaked");
        ServiceAccountResource account = kubernetes(cluster)
                .serviceAccounts()
                .inNamespace(TestCluster.NAMESPACE)
                .resource(new ServiceAccountBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .endMetadata()
                        .build());
        account.create();
        // Two different tokens, because members and the API server reuse a review for some seconds.
        String used = token(account, 600);
        String copied = token(account, 700);
        try (HttpClient http = HttpClient.newHttpClient()) {
            assertThat(logIn(http, cluster, used)).contains("SecretAccessKey");

            account.delete();

            await().atMost(PATIENCE).until(() -> logIn(http, cluster, copied).contains("has been deleted"));
        }
    }

    static String token(ServiceAccountResource account, long seconds) {
        TokenRequest request = new TokenRequestBuilder()
                .withNewSpec()
                .withAudiences("tepui.dev/default")
                .withExpirationSeconds(seconds)
                .endSpec()
                .build();
        return account.tokenRequest(request).getStatus().getToken();
    }

    static String logIn(HttpClient http, TestCluster cluster, String token) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(cluster.endpoint() + "/credentials"))
                .header("Authorization", token)
                .build();
        return http.send(request, HttpResponse.BodyHandlers.ofString()).body();
    }

    private static KubernetesClient kubernetes(TestCluster cluster) {
        return cluster.cluster().client();
    }

    /**
     * The example with a different table name. It uses the Service's address, because only Java processes resolve
     * Service names here.
     */
    private static List<HasMetadata> example(TestCluster cluster, String table) throws IOException {
        String manifest = Files.readString(ProjectFiles.find().example("application.yaml"))
                .replace("http://default:8000", cluster.endpoint().toString())
                .replaceAll("\\borders\\b", table);
        return kubernetes(cluster)
                .load(new ByteArrayInputStream(manifest.getBytes(StandardCharsets.UTF_8)))
                .items();
    }

    /** The pod that a Deployment would create from the template, adapted for a process that exits. */
    private static Pod pod(String name, String language, PodSpec template, List<String> arguments) {
        return new PodBuilder()
                .withNewMetadata()
                .withNamespace(TestCluster.NAMESPACE)
                .withName(name + "-" + language)
                .addToLabels("app", name)
                .endMetadata()
                .withNewSpecLike(template)
                .withRestartPolicy("Never")
                .editFirstContainer()
                .withImage(language)
                .withArgs(arguments)
                // A client that is denied must fail instead of searching the network for other credentials.
                .addNewEnv()
                .withName("AWS_EC2_METADATA_DISABLED")
                .withValue("true")
                .endEnv()
                .endContainer()
                .endSpec()
                .build();
    }

    /** Waits until the pod has terminated, and returns its phase. */
    private static String awaitEnd(TestCluster cluster, Pod pod) {
        return await(pod.getMetadata().getName() + " has ended")
                .atMost(PATIENCE)
                .until(() -> kubernetes(cluster).resource(pod).get().getStatus().getPhase(), ENDED::contains);
    }

    private static String logs(TestCluster cluster, List<Pod> pods) {
        return pods.stream()
                .map(pod -> cluster.kubeconfig()
                        .resolveSibling("logs/" + TestCluster.NAMESPACE + "_"
                                + pod.getMetadata().getName() + ".log"))
                .map(ApplicationWithServiceAccountTest::read)
                .collect(Collectors.joining("\n"));
    }

    private static String read(Path log) {
        try {
            return Files.readString(log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
