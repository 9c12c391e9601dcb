package dev.tepui.storage.differential;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.http.TestServer;
import dev.tepui.storage.model.expression.Operand;
import dev.tepui.storage.model.expression.Update;
import dev.tepui.storage.property.Seed;
import dev.tepui.testing.IntegrationTest;
import dev.tepui.testing.SystemTest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Sends the same random requests to Tepui and to dynalite. The responses must be equal, except as listed in
 * {@link DynaliteDifferences}. {@code -Drequests=10000} runs longer.
 */
@SystemTest
@Timeout(600)
@IntegrationTest
class DynaliteDifferentialTest {
    private static final int REQUESTS = Integer.getInteger("requests", 500);

    @AutoClose
    private static Dynalite dynalite;

    @AutoClose
    private final TestServer server = new TestServer();

    @AutoClose
    private final ApiClient tepui = new ApiClient(server.port());

    @AutoClose
    private final ApiClient peer = new ApiClient(dynalite.port());

    private final Random random = new Random(Seed.of(DynaliteDifferentialTest.class));
    private final List<String> unexplained = new ArrayList<>();
    private int compared;
    private int equal;

    @BeforeAll
    static void startDynalite() throws IOException {
        dynalite = Dynalite.start();
    }

    @Test
    void shouldStoreQueryAndScanItemsLikeDynalite() {
        TableDefinition table = createTable(TableDefinition.of(RandomRequests.CREATE));
        RandomRequests requests = new RandomRequests(random);

        for (int i = 0; i < REQUESTS; i++) {
            compareAndResynchronize(table, requests.next());
        }

        assertAgreement(0.75);
        assertThat(tepui.items(table.name())).isNotEmpty().isEqualTo(peer.items(table.name()));
    }

    @Test
    void shouldApplyConditionalWritesAndBatchesLikeDynalite() {
        TableDefinition table = createTable(TableDefinition.of(RandomWrites.CREATE));
        RandomWrites writes = new RandomWrites(random);

        for (int i = 0; i < REQUESTS; i++) {
            Request request = writes.next();
            compareAndResynchronize(table, request);
            assertThat(tepui.items(table.name())).as("after %s", request).isEqualTo(peer.items(table.name()));
        }

        assertAgreement(0.75);
    }

    @Test
    void shouldApplyUpdateExpressionsLikeDynalite() {
        TableDefinition table = createTable(RandomExpressionRequests.TABLE);
        RandomExpressionRequests requests = new RandomExpressionRequests(random);

        for (int i = 0; i < REQUESTS; i++) {
            Map<String, Object> item = requests.item();
            tepui.store(table.name(), RandomExpressionRequests.KEY, item);
            peer.store(table.name(), RandomExpressionRequests.KEY, item);
            Update update = requests.expressions().updateExpression();
            if (!modifiesItsOwnOperand(update)) {
                compare(RandomExpressionRequests.of(update));
            }
        }

        assertAgreement(0.55);
    }

    /** Dynalite copies values by reference, so such an update corrupts the item or crashes the server. */
    private static boolean modifiesItsOwnOperand(Update update) {
        Set<String> modifiedInPlace = update.actions().stream()
                .filter(action -> action.path().steps().size() > 1
                        || action instanceof Update.Add
                        || action instanceof Update.Delete)
                .map(action -> action.path().attribute())
                .collect(Collectors.toSet());
        return update.actions().stream()
                .anyMatch(action -> action instanceof Update.Set set && reads(set.value(), modifiedInPlace));
    }

    private static boolean reads(Operand operand, Set<String> attributes) {
        return switch (operand) {
            case Operand.Path path -> attributes.contains(path.attribute());
            case Operand.Call(var function, var arguments) ->
                arguments.stream().anyMatch(argument -> reads(argument, attributes));
            // Constants and the results of arithmetic are new values.
            default -> false;
        };
    }

    /** The table does not exist, so a valid expression ends in ResourceNotFoundException and is never evaluated. */
    @Test
    void shouldValidateExpressionsLikeDynalite() {
        RandomExpressionRequests requests = new RandomExpressionRequests(random);

        for (int i = 0; i < REQUESTS; i++) {
            List<Request> batch = new ArrayList<>(requests.withMistakes());
            batch.add(RandomExpressionRequests.of(requests.expressions().condition(2)));
            for (Request request : batch) {
                Map<String, Object> parameters = request.parameters();
                parameters.put("TableName", "missing");
                compare(Request.of(request.operation(), parameters));
            }
        }

        assertAgreement(0.85);
    }

    private TableDefinition createTable(TableDefinition table) {
        tepui.createTable(table);
        peer.createTable(table);
        return table;
    }

    /** If only one server has applied a write, copies Tepui's item to dynalite, so that later requests can agree. */
    private void compareAndResynchronize(TableDefinition table, Request request) {
        if (!compare(request) && request.operation().matches("(Put|Update|Delete)Item")) {
            Map<String, Object> key = table.keyOf(request.parameters());
            peer.store(table.name(), key, tepui.item(table.name(), key));
        }
    }

    /** Sends a request to both servers, and returns whether their responses are equal. */
    private boolean compare(Request request) {
        Response ours = DynaliteDifferences.comparable(request, tepui.send(request));
        Response theirs = DynaliteDifferences.comparable(request, peer.send(withoutFetches(request)));
        boolean same = ours.equals(theirs);
        compared++;
        if (same) {
            equal++;
        } else if (!DynaliteDifferences.isKnown(request, ours, theirs)) {
            unexplained.add("\n" + request + "\n  Tepui    " + ours + "\n  dynalite " + theirs);
        }
        return same;
    }

    /**
     * For a projection, dynalite does not fetch from the table what a local index lacks. It therefore gets the
     * equivalent request for an index that lacks nothing.
     */
    private static Request withoutFetches(Request request) {
        Map<String, Object> parameters = request.parameters();
        if (!RandomRequests.KEYS_ONLY_INDEX.equals(parameters.get("IndexName"))
                || !parameters.containsKey("ProjectionExpression")) {
            return request;
        }
        parameters.put("IndexName", RandomRequests.FULL_INDEX);
        return Request.of(request.operation(), parameters);
    }

    /** The minimum keeps the known differences from hiding a regression that affects many requests. */
    private void assertAgreement(double minimumShare) {
        assertThat(unexplained).isEmpty();
        assertThat((double) equal / compared).as("share of equal responses").isGreaterThan(minimumShare);
    }
}
