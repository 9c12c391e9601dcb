package dev.tepui.e2e.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static software.amazon.awssdk.services.dynamodb.model.ScalarAttributeType.B;
import static software.amazon.awssdk.services.dynamodb.model.ScalarAttributeType.N;
import static software.amazon.awssdk.services.dynamodb.model.ScalarAttributeType.S;

import dev.tepui.e2e.client.DaxClients;
import dev.tepui.testing.Slow;
import dev.tepui.testing.SystemTest;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.ScalarAttributeType;

/**
 * Sends the same random requests through each DAX client, and checks that it gets the same responses and errors as the
 * standard SDK over HTTP, and leaves the same items.
 */
@Conformance
class DaxRandomRequestsTest {
    private static final int REQUESTS = Boolean.getBoolean(Slow.PROPERTY) ? 400 : 40;

    private final Endpoint endpoint;

    DaxRandomRequestsTest(Endpoint endpoint) {
        this.endpoint = endpoint;
    }

    @Test
    void shouldServeTheClientForJava2() {
        try (DynamoDbClient dax = DaxClients.withoutRetries(endpoint.accelerator())) {
            compare(dax);
        }
    }

    @SystemTest
    @ParameterizedTest
    @EnumSource
    void shouldServeTheOtherClients(DaxBridge.Client client) throws IOException {
        try (DaxBridge bridge = DaxBridge.start(client, endpoint.accelerator())) {
            compare(bridge.client());
        }
    }

    /** Each type of key has its own encoding, which also depends on its position. */
    private void compare(DynamoDbClient dax) {
        long seed = Long.getLong("tepui.seed", 20_261_224L);
        System.out.println("DaxRandomRequestsTest: repeat with -Dtepui.seed=" + seed);
        Random random = new Random(seed);
        compare(dax, random, S, null);
        compare(dax, random, N, null);
        compare(dax, random, S, N);
        compare(dax, random, N, B);
        compare(dax, random, B, S);
    }

    private void compare(DynamoDbClient dax, Random random, ScalarAttributeType partition, ScalarAttributeType sort) {
        String table = endpoint.createTable("random", request -> RandomRequests.define(request, partition, sort));
        RandomRequests requests = new RandomRequests(random, table, partition, sort);
        SideBySide clients = new SideBySide(endpoint.client(), dax, table, List.of("pk", "sk"));
        int rejected = 0;
        for (int i = 0; i < REQUESTS; i++) {
            rejected += isError(clients.write(requests.write()));
            rejected += isError(clients.read(requests.read()));
        }

        assertThat(rejected).as("rejected requests").isBetween(1, REQUESTS);
    }

    private static int isError(Object response) {
        return response.toString().contains("class=") ? 1 : 0;
    }
}
