package dev.tepui.e2e.client;

import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeDefinition;
import software.amazon.awssdk.services.dynamodb.model.KeySchemaElement;

/** Creates tables whose only key is the string {@code pk}. */
public final class SimpleTables {

    private SimpleTables() {}

    /** Returns when the table is active. */
    public static void create(DynamoDbClient client, String name) {
        client.createTable(table -> table.tableName(name)
                .attributeDefinitions(AttributeDefinition.builder()
                        .attributeName("pk")
                        .attributeType("S")
                        .build())
                .keySchema(KeySchemaElement.builder()
                        .attributeName("pk")
                        .keyType("HASH")
                        .build())
                .billingMode("PAY_PER_REQUEST"));
        client.waiter().waitUntilTableExists(table -> table.tableName(name), DynamoDbClients::pollQuickly);
    }
}
