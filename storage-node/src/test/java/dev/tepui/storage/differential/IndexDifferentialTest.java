package dev.tepui.storage.differential;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.RandomCases;
import dev.tepui.storage.api.http.TestServer;
import dev.tepui.storage.property.Seed;
import dev.tepui.testing.IntegrationTest;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Compares the contents and the write capacity of secondary indexes with {@link NaiveIndexes} under random requests.
 * {@code -Drequests=10000} runs longer.
 */
@Timeout(600)
@IntegrationTest
class IndexDifferentialTest {
    private static final int REQUESTS = Integer.getInteger("requests", RandomCases.of(900));

    @AutoClose
    private final TestServer server = new TestServer();

    @AutoClose
    private final ApiClient tepui = new ApiClient(server.port());

    private final Random random = new Random(Seed.of(IndexDifferentialTest.class));

    @Test
    void shouldChargeLocalIndexWritesLikeTheReference() {
        TableDefinition table = TableDefinition.of(RandomIndexedWrites.CREATE);
        RandomIndexedWrites writes = new RandomIndexedWrites(random);
        tepui.createTable(table);

        for (int i = 0; i < REQUESTS; i++) {
            checkWrite(table, writes.next());
        }
    }

    @Test
    void shouldMaintainAndReadGlobalIndexesLikeTheReference() {
        TableDefinition table = TableDefinition.of(RandomGlobalRequests.CREATE);
        RandomGlobalRequests requests = new RandomGlobalRequests(random);
        tepui.createTable(table);

        int found = 0;
        for (int i = 0; i < REQUESTS; i++) {
            Request request = requests.next();
            if (request.operation().endsWith("Item")) {
                checkWrite(table, request);
            } else {
                found += checkRead(table, request);
            }
        }
        assertThat(found).as("index entries that were read").isGreaterThan(REQUESTS / 10);
    }

    private void checkWrite(TableDefinition table, Request request) {
        Map<String, Object> parameters = request.parameters();
        Map<String, Object> key = table.keyOf(parameters);
        Map<String, Object> before = tepui.item(table.name(), key);

        Response response = tepui.send(request);

        // The only condition in these requests is that the item does not exist.
        boolean fails = before != null && parameters.containsKey("ConditionExpression");
        assertThat(response.error()).as("%s", request).isEqualTo(fails ? Response.CONDITION_FAILED : "");
        if (!fails) {
            boolean perIndex = parameters.get("ReturnConsumedCapacity").equals("INDEXES");
            assertThat(response.body().get("ConsumedCapacity"))
                    .as("%s on %s", request, before)
                    .isEqualTo(new NaiveIndexes(table).capacity(before, tepui.item(table.name(), key), perIndex));
        }
    }

    /** Returns the number of items that the request found. */
    private int checkRead(TableDefinition table, Request request) {
        NaiveIndexes reference = new NaiveIndexes(table);
        Map<String, Object> parameters = request.parameters();

        Response response = tepui.send(request);

        assertThat(response.error())
                .as("%s: %s", request, response.message())
                .isEqualTo(reference.isValid(parameters) ? "" : Response.VALIDATION);
        if (!response.succeeded()) {
            return 0;
        }
        List<Map<String, Object>> expected = reference.read(parameters, tepui.items(table.name()));
        assertThat(response.body()).as("%s", request).containsEntry("Count", (double) expected.size());
        if ("COUNT".equals(parameters.get("Select"))) {
            assertThat(response.body()).as("%s", request).doesNotContainKey("Items");
        } else if (request.operation().equals("Scan")) {
            assertThat(response.items()).as("%s", request).containsExactlyInAnyOrderElementsOf(expected);
        } else {
            assertThat(response.items()).as("%s", request).isEqualTo(expected);
        }
        return expected.size();
    }
}
