package dev.tepui.storage.simulation.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collection;
import java.util.Random;
import java.util.SortedMap;

/** Moves amounts between accounts. Their total is zero in the table and in every copy of it. */
final class Transfers implements Workload {
    private static final int ACCOUNTS = 6;
    private static final long LOCKS_MAX_MILLIS = 30_000;

    private final Scenario scenario;

    Transfers(Scenario scenario) {
        this.scenario = scenario;
    }

    static void checkTotal(String table, Collection<JsonNode> items) {
        assertThat(items.stream()
                        .mapToLong(item -> item.at("/balance/N").asLong())
                        .sum())
                .as("the total of the accounts in " + table)
                .isZero();
    }

    @Override
    public void run() {
        Random random = scenario.loop.random();
        scenario.repeatRequests(1_000, () -> {
            int from = random.nextInt(ACCOUNTS);
            int to = (from + random.nextInt(1, ACCOUNTS)) % ACCOUNTS;
            int amount = random.nextInt(1, 1_000);
            scenario.client.call(
                    "TransactWriteItems",
                    "{'ClientRequestToken': '%s', 'TransactItems': [%s, %s]}",
                    scenario.newId("t"),
                    add(from, -amount),
                    add(to, amount));
        });
    }

    private String add(int account, int amount) {
        return """
                {'Update': {'TableName': '%s', %s, 'UpdateExpression': 'SET v = :v ADD balance :amount', \
                'ExpressionAttributeValues': {':v': {'S': '%s'}, ':amount': {'N': '%d'}}}}\
                """.formatted(Scenario.TABLE, ItemWrite.key("account-" + account), scenario.newId("w"), amount);
    }

    @Override
    public void check(SortedMap<String, JsonNode> items) {
        checkTotal(Scenario.TABLE, items.values());
        long begin = scenario.loop.main().nowMillis();
        for (int account = 0; account < ACCOUNTS; account++) {
            String read = "{'TransactItems': [{'Get': {'TableName': '%s', %s}}]}"
                    .formatted(Scenario.TABLE, ItemWrite.key("account-" + account));
            scenario.world.await(
                    "the release of all locks",
                    () -> scenario.client.once("TransactGetItems", read).isSuccess());
        }
        assertThat(scenario.loop.main().nowMillis() - begin)
                .as("the time until all locks are released")
                .isLessThan(LOCKS_MAX_MILLIS);
    }
}
