package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Tests that the chart without values gives a pod of another namespace nothing, also without NetworkPolicies. */
class ClosedByDefaultTest {
    private static final Map<String, AttributeValue> ITEM = Map.of("pk", AttributeValue.fromS("confidential"));

    @KubernetesTest
    void shouldDenyAForeignPodOnEveryPort(RealCluster cluster) throws IOException {
        RealPool pool = new RealPool(cluster, cluster.newPool("closed"));
        RealPool operator = new RealPool(cluster, "tepui-system");
        try (DynamoDbClient client = cluster.dynamoDb(pool.namespace());
                ForeignPod foreign = new ForeignPod(cluster)) {
            client.putItem(request -> request.tableName("orders").item(ITEM));
            String member = pool.kubectl("get pod default-a-0 -o jsonpath='{.status.podIP}'");
            String operatorPod = operator.all("pods --selector app.kubernetes.io/component=operator", "metadata.name");

            assertThat(ForeignPod.portsOf(cluster.process(pool.namespace(), "default-a-0")))
                    .contains(8000, 8010, 8020, 8021, 8443)
                    .allSatisfy(port -> assertDenied(foreign, member, port, pool.namespace()));
            assertThat(ForeignPod.portsOf(cluster.process(operator.namespace(), operatorPod)))
                    .containsExactly(8080, 8443)
                    .allSatisfy(port -> assertDenied(
                            foreign,
                            operator.kubectl("get pod " + operatorPod + " -o jsonpath='{.status.podIP}'"),
                            port,
                            pool.namespace()));
            assertThat(foreign.isTakenForAMember(member)).isFalse();
            assertThat(foreign.curl(dynamoDb("Scan") + " http://" + host(member) + ":8000"))
                    .contains("MissingAuthenticationToken");

            assertThat(client.scan(request -> request.tableName("orders").consistentRead(true))
                            .items())
                    .containsExactly(ITEM);
            assertThat(pool.all("tables.tepui.dev", "metadata.name")).isEqualTo("orders");
            assertThat(pool.all("tables.tepui.dev", "metadata.deletionTimestamp"))
                    .isEmpty();
        }
        cluster.run("kubectl delete namespace --wait=false " + pool.namespace());
    }

    /**
     * Sends the requests of every API to one port, with and without TLS. The DynamoDB API takes any GET for a health
     * check.
     */
    private static void assertDenied(ForeignPod foreign, String address, int port, String namespace) {
        String tables = "/provisioning/v1/namespaces/" + namespace + "/pools/default/tables";
        for (String scheme : List.of("http", "https")) {
            String url = " " + scheme + "://" + host(address) + ":" + port;
            assertThat(Stream.of(
                            dynamoDb("Scan") + url,
                            dynamoDb("DeleteTable") + url,
                            url + "/v1/tables/orders",
                            "--request DELETE" + url + "/v1/tables/orders",
                            "--request DELETE" + url + tables + "/orders",
                            url + "/2018-06-01/runtime/invocation/next"))
                    .allSatisfy(request -> assertThat(foreign.curl(request))
                            .as(request)
                            .matches("(?s)healthy: \\S+ +200|.* (000|4..)")
                            .doesNotContain("confidential"));
        }
    }

    private static String dynamoDb(String operation) {
        return "--header 'X-Amz-Target: DynamoDB_20120810." + operation + "'"
                + " --header 'Content-Type: application/x-amz-json-1.0' --data '{\"TableName\": \"orders\"}'";
    }

    private static String host(String address) {
        return address.contains(":") ? "[" + address + "]" : address;
    }
}
