package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.e2e.pool.JoinedPools;
import dev.tepui.e2e.process.Terraform;
import dev.tepui.testing.Slow;
import dev.tepui.testing.SystemTest;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.ReplicationGroupUpdate;
import software.amazon.awssdk.services.dynamodb.model.ResourceNotFoundException;
import software.amazon.awssdk.services.dynamodb.model.Tag;

/** A client that has one endpoint for all regions, as Terraform does, manages a replica. */
@ExtendWith(SharedRegions.class)
class MultiRegionEndpointTest {
    private static final String HERE = TwoRegions.HERE;
    private static final String THERE = TwoRegions.THERE;

    @ClusterTest
    void shouldAddAReplicaThroughTheEndpointOfTheNewRegion(TwoRegions regions) {
        String table = regions.createTable("forwarded");
        regions.put(HERE, table, "a", "1");
        URI endpoint = multiRegion(regions, THERE);
        try (DynamoDbClient forHere = client(endpoint, HERE, DynamoDbClients.KEY_SECRET);
                DynamoDbClient forThere = client(endpoint, THERE, DynamoDbClients.KEY_SECRET)) {
            forHere.updateTable(request -> request.tableName(table)
                    .replicaUpdates(ReplicationGroupUpdate.builder()
                            .create(replica -> replica.regionName(THERE))
                            .build()));
            forThere.waiter().waitUntilTableExists(request -> request.tableName(table), DynamoDbClients::pollQuickly);

            regions.awaitValue(THERE, table, "a", "1");
            assertThat(arn(forHere, table)).contains(HERE);
            assertThat(arn(forThere, table)).contains(THERE);
            assertThatThrownBy(() -> arn(forHere, "missing")).isInstanceOf(ResourceNotFoundException.class);
        }
    }

    @ClusterTest
    void shouldForwardOnlyAuthenticatedManagementRequestsForPeers(TwoRegions regions) {
        String table = regions.createTable("guarded");
        URI endpoint = multiRegion(regions, THERE);
        try (DynamoDbClient wrongKey = client(endpoint, HERE, "wrong");
                DynamoDbClient forHere = client(endpoint, HERE, DynamoDbClients.KEY_SECRET);
                DynamoDbClient noPeer = client(endpoint, "ap-south-1", DynamoDbClients.KEY_SECRET);
                DynamoDbClient plain = client(regions.endpoints(THERE).getFirst(), HERE, DynamoDbClients.KEY_SECRET)) {
            // Both pools only observe authentication, and let this client pass at their own endpoints.
            assertThatThrownBy(() -> arn(wrongKey, table)).hasMessageContaining("Region us-east-1 denied access");
            assertThatThrownBy(() -> forHere.scan(request -> request.tableName(table)))
                    .hasMessageContaining("Scan is not forwarded to other regions");
            assertThatThrownBy(() -> arn(noPeer, table)).hasMessageContaining("signed for the region ap-south-1");
            assertThatThrownBy(() -> arn(plain, table)).isInstanceOf(ResourceNotFoundException.class);
        }
    }

    /** The provider has fixed delays of several minutes in total. */
    @SystemTest
    @Timeout(1_200)
    @Slow
    @ClusterTest
    void shouldApplyATableReplicaResourceWithTerraform(TwoRegions regions, @TempDir Path directory) throws IOException {
        String table = "terraform-" + System.nanoTime();
        Terraform terraform = new Terraform(
                directory,
                "table-replica.tf",
                Map.of(
                        "table", table,
                        "us_endpoint", multiRegion(regions, HERE).toString(),
                        "eu_endpoint", multiRegion(regions, THERE).toString()));

        terraform.run("apply", "-auto-approve").ok().shows("2 added");

        terraform.planShowsNothing();
        regions.put(HERE, table, "a", "1");
        regions.awaitValue(THERE, table, "a", "1");
        assertThat(tags(regions, HERE, table)).isEmpty();
        assertThat(tags(regions, THERE, table)).extracting(Tag::key).containsExactly("site");

        terraform.run("destroy", "-auto-approve").ok().shows("2 destroyed");
        for (String region : JoinedPools.REGIONS) {
            await().atMost(TwoRegions.PATIENCE)
                    .until(() ->
                            !regions.client(region).listTables().tableNames().contains(table));
        }
    }

    private static URI multiRegion(TwoRegions regions, String region) {
        return regions.endpoints(region).getFirst().resolve("/multi-region");
    }

    private static String arn(DynamoDbClient client, String table) {
        return client.describeTable(request -> request.tableName(table)).table().tableArn();
    }

    private static List<Tag> tags(TwoRegions regions, String region, String table) {
        String arn = regions.describe(region, table).tableArn();
        return regions.client(region)
                .listTagsOfResource(request -> request.resourceArn(arn))
                .tags();
    }

    private static DynamoDbClient client(URI endpoint, String signingRegion, String secret) {
        return DynamoDbClient.builder()
                .endpointOverride(endpoint)
                .region(Region.of(signingRegion))
                .credentialsProvider(
                        StaticCredentialsProvider.create(AwsBasicCredentials.create(DynamoDbClients.KEY_ID, secret)))
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .build();
    }
}
