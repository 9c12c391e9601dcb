package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.tepui.crd.v1alpha1.ContributorInsights;
import dev.tepui.e2e.client.DynamoDbClients;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Tests Contributor Insights with the operator, three members and the AWS SDK. */
class ContributorInsightsTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @ClusterTest
    void shouldMergeTheKeysOfAllMembers(TestCluster cluster) {
        String name = cluster.uniqueName("hot");
        cluster.apply(Manifests.table(name) + "  contributorInsights: ENABLE\n");
        cluster.awaitReady(name);
        try (DynamoDbClient client = cluster.dynamoDb()) {
            for (String zone : List.of("a", "b", "c")) {
                try (DynamoDbClient member = DynamoDbClients.withoutRetries(cluster.memberEndpoint(zone))) {
                    await().atMost(Duration.ofSeconds(60))
                            .until(() -> status(member, name).equals("ENABLED"));
                    for (String key : List.of("everywhere", "only-" + zone)) {
                        member.getItem(request -> request.tableName(name)
                                .key(Map.of("pk", AttributeValue.fromS(key)))
                                .consistentRead(true));
                    }
                }
            }

            JsonNode hot = new HotKeysRequest().send(cluster, name);

            assertThat(hot.at("/MostAccessedKeys/0/Key/pk/S").asText()).isEqualTo("everywhere");
            assertThat(hot.at("/MostAccessedKeys/0/Count").asDouble()).isEqualTo(3);
            assertThat(hot.at("/MostAccessedKeys/0/Share").asDouble()).isEqualTo(0.5);
            assertThat(hot.path("UnreachableMembers")).isEmpty();
            assertThatThrownBy(() -> update(client, name, "DISABLE"))
                    .hasMessageContaining("Table resource " + name)
                    .hasMessageContaining("spec.contributorInsights");
        }
        cluster.delete(name);
    }

    @ClusterTest
    void shouldKeepTheSdksSettingWhenTheManifestOmitsIt(TestCluster cluster) {
        String name = cluster.uniqueName("tracked");
        cluster.apply(Manifests.table(name));
        cluster.awaitReady(name);
        try (DynamoDbClient client = cluster.dynamoDb()) {
            assertThat(status(client, name)).isEqualTo("DISABLED");

            update(client, name, "ENABLE");
            cluster.apply(Manifests.table(name));

            assertThat(cluster.awaitReady(name).getSpec().contributorInsights).isEqualTo(ContributorInsights.ENABLED);
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> status(client, name).equals("ENABLED"));
            update(client, name, "DISABLE");
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> status(client, name).equals("DISABLED"));
        }
        cluster.delete(name);
    }

    private static void update(DynamoDbClient client, String table, String action) {
        client.updateContributorInsights(request -> request.tableName(table).contributorInsightsAction(action));
    }

    private static String status(DynamoDbClient client, String table) {
        return client.describeContributorInsights(request -> request.tableName(table))
                .contributorInsightsStatusAsString();
    }

    /** Makes the SDK sign and send DescribeHotKeys in place of an operation with the same members. */
    private static final class HotKeysRequest implements ExecutionInterceptor {
        private byte[] response;

        JsonNode send(TestCluster cluster, String table) {
            try (DynamoDbClient client = DynamoDbClient.builder()
                    .endpointOverride(cluster.endpoint())
                    .region(Region.US_EAST_1)
                    .credentialsProvider(StaticCredentialsProvider.create(
                            AwsBasicCredentials.create(DynamoDbClients.KEY_ID, DynamoDbClients.KEY_SECRET)))
                    .httpClientBuilder(UrlConnectionHttpClient.builder())
                    .overrideConfiguration(configuration -> configuration.addExecutionInterceptor(this))
                    .build()) {
                client.describeContributorInsights(request -> request.tableName(table));
                return JSON.readTree(response);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public SdkHttpRequest modifyHttpRequest(Context.ModifyHttpRequest context, ExecutionAttributes attributes) {
            return context.httpRequest().toBuilder()
                    .putHeader("X-Amz-Target", "Tepui.DescribeHotKeys")
                    .build();
        }

        @Override
        public Optional<InputStream> modifyHttpResponseContent(
                Context.ModifyHttpResponse context, ExecutionAttributes attributes) {
            try {
                response = context.responseBody().orElseThrow().readAllBytes();
                return Optional.of(new ByteArrayInputStream(response));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
