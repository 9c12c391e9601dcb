package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.testing.Slow;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Tests how real kubelets and Services treat members that stop, are starved of CPU, or are the last one running. */
class MembersAndKubeletsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(120);
    /** By then, three failed probes at ten-second intervals would have restarted a member. */
    private static final Duration NO_CPU = Duration.ofSeconds(40);

    /** Longer than any response takes, so that only missing responses are counted. */
    private static final int RESPONSE_MILLIS = 20_000;

    private static final Map<String, AttributeValue> ITEM = Map.of("pk", AttributeValue.fromS("one"));
    private static final List<String> MEMBERS = List.of("default-a-0", "default-b-0", "default-c-0");

    @Slow
    @KubernetesTest
    void shouldRouteToResponsiveMembersAndNotRestartSlowOnes(RealCluster cluster) throws Exception {
        String namespace = cluster.newPool("kubelets");
        try (DynamoDbClient client = cluster.dynamoDb(namespace)) {
            client.putItem(request -> request.tableName("orders").item(ITEM));

            shouldBeReachedByPortForwarding(cluster, namespace);
            shouldAcceptAllConnectionsWhileAMemberRestarts(cluster, namespace);
            shouldNotRestartAMemberThatIsStarvedOfCpu(cluster, namespace);
            client.putItem(request -> request.tableName("orders").item(ITEM));
            shouldKeepTheLastMemberInTheService(cluster, namespace, client);
        }
        cluster.deleteNamespace(namespace);
    }

    private static void shouldBeReachedByPortForwarding(RealCluster cluster, String namespace) {
        String responses = cluster.run("""
                kubectl port-forward --namespace %s pod/default-a-0 18000:8000 18020:8020 >/dev/null &
                trap 'kill $!' EXIT
                curl --silent --fail --retry 20 --retry-connrefused --retry-delay 1 http://127.0.0.1:18020/live
                curl --silent --fail http://127.0.0.1:18000/""".formatted(namespace));
        assertThat(responses).contains("live", "healthy");
    }

    private static void shouldAcceptAllConnectionsWhileAMemberRestarts(RealCluster cluster, String namespace)
            throws InterruptedException {
        String service = get(cluster, namespace, "service default", "{.spec.clusterIP}");
        String before = get(cluster, namespace, "pod default-b-0", "{.metadata.uid}");
        AtomicInteger responded = new AtomicInteger();
        AtomicInteger rejected = new AtomicInteger();
        AtomicBoolean enough = new AtomicBoolean();
        Thread caller = Thread.ofPlatform().start(() -> {
            while (!enough.get()) {
                (respondsOnNewConnection(service) ? responded : rejected).incrementAndGet();
            }
        });

        try {
            cluster.run("kubectl delete pod default-b-0 --namespace " + namespace);
            await().atMost(PATIENCE)
                    .ignoreExceptions()
                    .until(() -> !get(cluster, namespace, "pod default-b-0", "{.metadata.uid}")
                            .equals(before));
            cluster.awaitAllMembersReady(namespace);
        } finally {
            enough.set(true);
            caller.join();
        }

        System.out.println("MembersAndKubeletsTest: " + responded + " new connections while a member restarted");
        assertThat(responded.get()).isGreaterThan(100);
        assertThat(rejected.get()).isZero();
    }

    /** Whether the Service accepts a new connection and responds on it. */
    private static boolean respondsOnNewConnection(String service) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(service, 8000), RESPONSE_MILLIS);
            socket.setSoTimeout(RESPONSE_MILLIS);
            socket.getOutputStream()
                    .write("GET / HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n".getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8).contains("healthy");
        } catch (IOException e) {
            return false;
        }
    }

    private static void shouldNotRestartAMemberThatIsStarvedOfCpu(RealCluster cluster, String namespace) {
        String before = restarts(cluster, namespace);
        List<Long> processes = MEMBERS.stream()
                .map(pod -> cluster.process(namespace, pod).pid())
                .toList();
        processes.forEach(process -> cluster.run("kill -STOP " + process));
        try {
            await().pollDelay(NO_CPU).atMost(PATIENCE).until(() -> true);
        } finally {
            processes.forEach(process -> cluster.run("kill -CONT " + process));
        }
        cluster.awaitAllMembersReady(namespace);
        assertThat(restarts(cluster, namespace)).isEqualTo(before);
    }

    private static String restarts(RealCluster cluster, String namespace) {
        return get(cluster, namespace, "pods", "{.items[*].status.containerStatuses[0].restartCount}");
    }

    private static void shouldKeepTheLastMemberInTheService(
            RealCluster cluster, String namespace, DynamoDbClient client) {
        cluster.cutPower("b");
        cluster.cutPower("c");
        try {
            // Kubernetes takes almost a minute to detect failed nodes, and routes clients to them until then.
            await("only the last member is in the Service")
                    .atMost(PATIENCE)
                    .ignoreExceptions()
                    .until(() ->
                            holdsItem(client) && serving(cluster, namespace).equals("default-a-0"));
            assertThat(holdsItem(client)).isTrue();
        } finally {
            cluster.boot("b");
            cluster.boot("c");
        }
        cluster.awaitAllMembersReady(namespace);
    }

    private static boolean holdsItem(DynamoDbClient client) {
        return client.getItem(request -> request.tableName("orders").key(ITEM)).hasItem();
    }

    private static String serving(RealCluster cluster, String namespace) {
        return get(
                cluster,
                namespace,
                "endpointslices --selector kubernetes.io/service-name=default",
                "{.items[*].endpoints[?(@.conditions.ready==true)].targetRef.name}");
    }

    private static String get(RealCluster cluster, String namespace, String what, String path) {
        return cluster.run("kubectl get --namespace " + namespace + " " + what + " -o jsonpath='" + path + "'");
    }
}
