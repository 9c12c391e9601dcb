package dev.tepui.e2e.chaos;

import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.tepui.e2e.client.DaxClients;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** Sends the requests of {@link RequestBodies} through Amazon's DAX client. Thread-safe. */
final class DaxWriter implements AutoCloseable {
    private static final ObjectMapper TO_SDK = JsonMapper.builder()
            .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_PROPERTIES)
            .propertyNamingStrategy(new SdkNames())
            .build();

    /** The SDK's builders have the API's names, with one exception. */
    private static final class SdkNames extends PropertyNamingStrategies.NamingBase {
        private static final long serialVersionUID = 1;

        @Override
        public String translate(String name) {
            return name.equals("nul") ? "NULL" : name;
        }
    }

    private final DynamoDbClient client;

    DaxWriter(URI member) {
        client = DaxClients.withoutRetries(URI.create("dax://" + member.getHost() + ":8111"));
    }

    /** Sends a write once, and returns its outcome as {@link JsonClient#write} does. */
    String write(WriteApi api, Object body) {
        try {
            switch (api) {
                case PUT -> client.putItem(request -> fill(request, body));
                case UPDATE -> client.updateItem(request -> fill(request, body));
                case DELETE -> client.deleteItem(request -> fill(request, body));
                case TRANSACTION -> client.transactWriteItems(request -> fill(request, body));
                case BATCH -> {
                    if (!client.batchWriteItem(request -> fill(request, body))
                            .unprocessedItems()
                            .isEmpty()) {
                        return "unprocessed items";
                    }
                }
                default -> throw new IllegalArgumentException("DAX does not support " + api);
            }
            return JsonClient.ACKNOWLEDGED;
        } catch (SdkException e) {
            return String.valueOf(e.getCause() == null ? e.getMessage() : e.getCause())
                    .split(" \\(Service", 2)[0];
        }
    }

    private static void fill(Object builder, Object body) {
        try {
            TO_SDK.readerForUpdating(builder).readValue(JsonClient.encode(body));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
