package dev.tepui.storage.feature.sink.lambda;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.feature.sink.destination.Destination;
import dev.tepui.storage.feature.sink.destination.SendOutcome;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.table.SinkTarget;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.StreamSpecification.ViewType;
import dev.tepui.storage.model.table.TableSink;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that two tables whose sinks name the same Secret never share a function. */
class FunctionDestinationsTest {
    private static final String TOKEN = "t".repeat(32);

    @Test
    void shouldWaitIfTheSecretNamesAnotherTable() {
        StreamSink sink = new StreamSink(
                "handler",
                new StreamSink.Endpoint(new SinkTarget.Function("handler"), 1, null, "token", null),
                100,
                new StreamSink.Selection(EnumSet.allOf(Change.Kind.class), ViewType.KEYS_ONLY, false),
                new StreamSink.RetryPolicy(StreamSink.UNLIMITED, StreamSink.UNLIMITED));
        Destination destination = new FunctionDestinations(null, tokens("OrdersV2"), "eu-test-1")
                .open(LambdaRecordsTest.ORDERS, new TableSink(sink, 1, TableSink.Status.ACTIVE));

        assertThat(destination.send(null, List.of()))
                .isCompletedWithValue(
                        new SendOutcome.Waiting("the Secret token belongs to a function of another table"));
    }

    @Test
    void shouldUseSeparateQueuesWhileMembersHoldDifferentVersionsOfTheSecret() {
        String queue = tokens("orders").find("token").function();

        assertThat(tokens("orders").authenticate(TOKEN)).isEqualTo(queue);
        assertThat(tokens("OrdersV2").authenticate(TOKEN)).isNotNull().isNotEqualTo(queue);
        assertThat(FunctionTokens.secretOf(queue)).isEqualTo("token");
    }

    private static FunctionTokens tokens(String table) {
        return new FunctionTokens(() -> List.of("token"), secret -> Map.of("token", TOKEN, "table", table));
    }
}
