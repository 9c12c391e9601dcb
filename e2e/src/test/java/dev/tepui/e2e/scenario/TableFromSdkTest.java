package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.e2e.client.DynamoDbClients;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeDefinition;
import software.amazon.awssdk.services.dynamodb.model.BillingMode;
import software.amazon.awssdk.services.dynamodb.model.InputFormat;
import software.amazon.awssdk.services.dynamodb.model.KeySchemaElement;
import software.amazon.awssdk.services.dynamodb.model.KeyType;
import software.amazon.awssdk.services.dynamodb.model.ResourceInUseException;
import software.amazon.awssdk.services.dynamodb.model.ScalarAttributeType;

/** An application creates its own table; the platform team sees it in Kubernetes like any other. */
class TableFromSdkTest {
    @ClusterTest
    void shouldShowATableThatTheSdkCreated(TestCluster cluster) {
        String name = cluster.uniqueName("created");
        try (DynamoDbClient client = cluster.dynamoDb()) {
            TestCluster.createTable(client, name);
            client.waiter().waitUntilTableExists(request -> request.tableName(name), DynamoDbClients::pollQuickly);

            Table table = cluster.awaitReady(name);

            assertThat(table.getSpec().tableName).isEqualTo(name);
            assertThat(table.getSpec().billingMode).hasToString("PAY_PER_REQUEST");
            assertThatThrownBy(() -> TestCluster.createTable(client, name)).isInstanceOf(ResourceInUseException.class);

            client.deleteTable(request -> request.tableName(name));
            client.waiter().waitUntilTableNotExists(request -> request.tableName(name), DynamoDbClients::pollQuickly);
            cluster.awaitGone(name);
        }
    }

    @ClusterTest
    void shouldShowATableThatTheSdkImported(TestCluster cluster) throws IOException {
        String name = cluster.uniqueName("imported");
        Path objects = cluster.cluster().kubelet().claimDirectory(TestCluster.NAMESPACE, "objects");
        Path bucket = Files.createDirectories(objects.resolve("imports"));
        Files.writeString(bucket.resolve(name), "{\"Item\":{\"pk\":{\"S\":\"a\"}}}");
        try (DynamoDbClient client = cluster.dynamoDb()) {
            String arn = client.importTable(request -> request.inputFormat(InputFormat.DYNAMODB_JSON)
                            .s3BucketSource(source -> source.s3Bucket("imports").s3KeyPrefix(name))
                            .tableCreationParameters(table -> table.tableName(name)
                                    .billingMode(BillingMode.PAY_PER_REQUEST)
                                    .attributeDefinitions(AttributeDefinition.builder()
                                            .attributeName("pk")
                                            .attributeType(ScalarAttributeType.S)
                                            .build())
                                    .keySchema(KeySchemaElement.builder()
                                            .attributeName("pk")
                                            .keyType(KeyType.HASH)
                                            .build())))
                    .importTableDescription()
                    .importArn();

            client.waiter().waitUntilImportCompleted(request -> request.importArn(arn), DynamoDbClients::pollQuickly);

            assertThat(cluster.awaitReady(name).getSpec().restoreFrom.importARN())
                    .isEqualTo(arn);
            client.deleteTable(request -> request.tableName(name));
            cluster.awaitGone(name);
        }
    }
}
