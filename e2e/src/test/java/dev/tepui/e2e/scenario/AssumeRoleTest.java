package dev.tepui.e2e.scenario;

import static dev.tepui.e2e.scenario.TenantNamespace.PATIENCE;
import static dev.tepui.e2e.scenario.TenantNamespace.POOL_REF;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.application.JavaScript;
import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.e2e.cluster.LocalCluster;
import dev.tepui.e2e.process.ExternalCommand;
import dev.tepui.e2e.process.Terraform;
import dev.tepui.testing.Slow;
import dev.tepui.testing.SystemTest;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.auth.StsAssumeRoleCredentialsProvider;
import software.amazon.awssdk.services.sts.model.Tag;

/** Unmodified clients assume a role, with the key of the ServiceAccount {@code backend} of a tenant. */
class AssumeRoleTest {
    private static final String POLICY = """
              resourcePolicy: |
                {"Version": "2012-10-17", "Statement": {"Effect": "Allow", "Principal": "*",
                 "Action": "dynamodb:PutItem", "Resource": "*", "Condition": {"ForAllValues:StringEquals":
                   {"dynamodb:LeadingKeys": "${aws:PrincipalTag/customer}"}}}}
            """;

    @TempDir
    private Path directory;

    private TestCluster cluster;
    private TenantNamespace tenant;
    private AwsCredentials backend;

    private void join(TestCluster started) {
        cluster = started;
        TenantNamespace.share(cluster, "");
        tenant = new TenantNamespace(cluster, "saas");
        tenant.apply(Manifests.table("orders") + POOL_REF + POLICY);
        tenant.awaitReady("orders", "True");
        tenant.apply("""
                apiVersion: v1
                kind: Secret
                metadata:
                  name: backend-credentials
                  labels: {tepui.dev/credentials: default}
                  annotations: {tepui.dev/service-account: backend}
                """);
        tenant.grant(
                "backend",
                "{apiGroups: [''], resources: [serviceaccounts], resourceNames: [customer], "
                        + "verbs: [assume, tag-session]}");
        // Each kubelet delivers the key at its own time, and the Service may select any member.
        for (String zone : LocalCluster.ZONES) {
            backend = await().atMost(PATIENCE).ignoreExceptions().until(() -> tenant.key("backend"), key -> {
                try (StsClient sts = sts(cluster.memberEndpoint(zone), key)) {
                    return sts.getCallerIdentity().arn().contains(".backend/");
                }
            });
        }
    }

    @AfterEach
    void leave() {
        if (tenant != null) {
            tenant.close();
            cluster.patchPool("{\"spec\": {\"sharing\": null}}");
        }
    }

    private static StsClient sts(URI endpoint, AwsCredentials key) {
        return StsClient.builder()
                .endpointOverride(endpoint)
                .region(Region.US_EAST_1)
                .credentialsProvider(StaticCredentialsProvider.create(key))
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .build();
    }

    private String role(String serviceAccount) {
        String account = tenant.table("orders").getStatus().ackResourceMetadata.ownerAccountID();
        return "arn:aws:iam::%s:role/%s.%s".formatted(account, tenant.name, serviceAccount);
    }

    @ClusterTest
    void shouldConfineTheJavaSdkToTheItemsOfOneCustomer(TestCluster started) {
        join(started);
        Tag ada = Tag.builder().key("customer").value("ada").build();

        try (StsClient sts = sts(cluster.endpoint(), backend);
                var provider = StsAssumeRoleCredentialsProvider.builder()
                        .stsClient(sts)
                        .refreshRequest(request -> request.roleArn(role("customer"))
                                .roleSessionName("java")
                                .tags(ada))
                        .build();
                DynamoDbClient client = DynamoDbClients.of(cluster.endpoint(), provider.resolveCredentials())) {
            put(client, "ada");
            assertThatThrownBy(() -> put(client, "bob")).hasMessageContaining("not authorized");
            for (String other : List.of(role("admin"), "arn:aws:iam::000000000000:role/absent.customer")) {
                assertThatThrownBy(() ->
                                sts.assumeRole(request -> request.roleArn(other).roleSessionName("java")))
                        .hasMessageContaining("not authorized to perform: sts:AssumeRole");
            }
        }
    }

    private static void put(DynamoDbClient client, String customer) {
        client.putItem(request -> request.tableName("orders").item(Map.of("pk", AttributeValue.fromS(customer))));
    }

    @SystemTest
    @ClusterTest
    void shouldConfineTheJavaScriptSdkToTheItemsOfOneCustomer(TestCluster started) throws IOException {
        ExternalCommand.require("the AWS SDK for JavaScript", JavaScript.isInstalled());
        join(started);
        Map<String, String> environment = Map.of(
                "AWS_ENDPOINT_URL",
                cluster.endpoint().toString(),
                "AWS_REGION",
                "us-east-1",
                "AWS_ACCESS_KEY_ID",
                backend.accessKeyId(),
                "AWS_SECRET_ACCESS_KEY",
                backend.secretAccessKey(),
                "AWS_EC2_METADATA_DISABLED",
                "true");

        new ExternalCommand("node", environment, directory)
                .run(List.of(JavaScript.script("assume-role.mjs").toString(), role("customer"), "orders"))
                .ok()
                .shows("ada allowed", "bob AccessDeniedException");
    }

    @Slow
    @SystemTest
    @ClusterTest
    void shouldLetTerraformCreateTwoIndexesThroughARole(TestCluster started) throws IOException {
        join(started);
        tenant.grant("customer", "{apiGroups: [tepui.dev], resources: [tables], verbs: ['*']}");
        Terraform terraform = new Terraform(
                directory,
                "assume-role.tf",
                Map.of(
                        "endpoint",
                        cluster.endpoint().toString(),
                        "table",
                        "declared",
                        "role",
                        role("customer"),
                        "access_key",
                        backend.accessKeyId(),
                        "secret_key",
                        backend.secretAccessKey()));

        terraform.run("apply", "-auto-approve").ok().shows("3 added");

        terraform.planShowsNothing();
        assertThat(tenant.table("declared").getSpec().globalSecondaryIndexes).hasSize(2);
    }
}
