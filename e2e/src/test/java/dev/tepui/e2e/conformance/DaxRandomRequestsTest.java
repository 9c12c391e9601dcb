package dev.tepui.e2e.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.e2e.client.DaxClients;
import dev.tepui.testing.Slow;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.ScalarAttributeType;

/**
 * Sends random requests for random items, and checks that a DAX client and the standard SDK get the same responses and
 * errors and leave the same items.
 */
@Conformance
class DaxRandomRequestsTest {
    private static final int REQUESTS = Boolean.getBoolean(Slow.PROPERTY) ? 400 : 40;

    private final Endpoint endpoint;

    DaxRandomRequestsTest(Endpoint endpoint) {
        this.endpoint = endpoint;
    }

    @ParameterizedTest
    @CsvSource({"S,", "N,", "S,N", "N,B", "B,S"})
    void shouldReturnTheSameResponsesAsTheStandardSdk(ScalarAttributeType partition, ScalarAttributeType sort) {
        long seed = Long.getLong("tepui.seed", 20_261_224L);
        System.out.println("DaxRandomRequestsTest: repeat with -Dtepui.seed=" + seed);
        String table = endpoint.createTable("random", request -> {
            if (sort == null) {
                Schema.partitionKey(request, "pk", partition);
            } else {
                Schema.keys(request, partition, sort);
            }
        });
        RandomRequests requests = new RandomRequests(new Random(seed), table, partition, sort);
        int rejected = 0;
        try (DynamoDbClient dax = DaxClients.withoutRetries(endpoint.accelerator())) {
            SideBySide clients = new SideBySide(endpoint.client(), dax, table, List.of("pk", "sk"));
            for (int i = 0; i < REQUESTS; i++) {
                rejected += isError(clients.write(requests.write()));
                rejected += isError(clients.read(requests.read()));
            }
        }

        assertThat(rejected).as("rejected requests").isBetween(1, REQUESTS);
    }

    private static int isError(Object response) {
        return response.toString().contains("class=") ? 1 : 0;
    }
}
