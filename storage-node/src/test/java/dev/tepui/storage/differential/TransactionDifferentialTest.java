package dev.tepui.storage.differential;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.Independent;
import dev.tepui.storage.RandomCases;
import dev.tepui.storage.api.http.TestServer;
import dev.tepui.storage.differential.NaiveTransactions.Outcome;
import dev.tepui.storage.property.Seed;
import dev.tepui.testing.IntegrationTest;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Compares the responses and effects of random transactions with {@link NaiveTransactions}, which runs on a second
 * server. {@code -Dtransactions=10000} runs longer.
 */
@Independent
@Timeout(600)
@IntegrationTest
class TransactionDifferentialTest {
    private static final int ROUNDS = Integer.getInteger("transactions", RandomCases.of(600));

    @AutoClose
    private final TestServer server = new TestServer();

    @AutoClose
    private final TestServer twinServer = new TestServer();

    @AutoClose
    private final ApiClient tepui = new ApiClient(server.port());

    @AutoClose
    private final ApiClient twin = new ApiClient(twinServer.port());

    @Test
    void shouldEqualItsActionsAppliedAllOrNothing() {
        RandomTransactions transactions =
                new RandomTransactions(new Random(Seed.of(TransactionDifferentialTest.class)));
        List<TableDefinition> tables =
                RandomTransactions.CREATE.stream().map(TableDefinition::of).toList();
        tables.forEach(tepui::createTable);
        NaiveTransactions reference = new NaiveTransactions(twin, tables);

        Set<String> errors = new TreeSet<>();
        for (int i = 0; i < ROUNDS; i++) {
            Request request = transactions.next();
            Response response = tepui.send(request);

            check(request, response, reference.execute(request.parameters()));
            for (TableDefinition table : tables) {
                assertThat(tepui.items(table.name())).as("after %s", request).isEqualTo(twin.items(table.name()));
            }
            errors.add(response.error());
        }
        assertThat(errors).contains("", NaiveTransactions.CANCELLED, Response.VALIDATION);
    }

    private static void check(Request request, Response response, Outcome expected) {
        String description = request + "\n" + response;
        assertThat(response.error())
                .as(description)
                .isIn(expected.errors().isEmpty() ? List.of("") : expected.errors());
        if (expected.errors().equals(List.of(NaiveTransactions.CANCELLED))) {
            assertThat(response.body().get("CancellationReasons"))
                    .as(description)
                    .isEqualTo(expected.results());
        } else if (response.succeeded() && request.operation().equals("TransactGetItems")) {
            assertThat(response.body().get("Responses")).as(description).isEqualTo(expected.results());
        }
        if (expected.units() != null && "INDEXES".equals(request.parameters().get("ReturnConsumedCapacity"))) {
            Map<Object, Double> units = Json.objects(response.body().get("ConsumedCapacity")).stream()
                    .collect(Collectors.toMap(table -> table.get("TableName"), NaiveTransactions::tableUnits));
            assertThat(units).as(description).isEqualTo(expected.units());
        }
    }
}
