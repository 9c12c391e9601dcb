package dev.tepui.storage.pool.request.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.model.scaling.Units;
import dev.tepui.storage.pool.member.message.MessageKind;
import dev.tepui.storage.pool.request.capacity.BudgetId.Kind;
import dev.tepui.storage.pool.request.capacity.CapacityMessage.Response;
import dev.tepui.storage.pool.request.capacity.CapacityMessage.UsageReport;
import dev.tepui.storage.pool.request.capacity.CapacityMessage.Use;
import dev.tepui.storage.pool.request.capacity.Consumption.Minute;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the capacity coordinator's responses, usage history and message format. */
class CapacityCoordinatorTest {
    private static final long MINUTE_MILLIS = 60_000;
    private static final BudgetId WRITES = new BudgetId(300, Kind.OWN, Units.WRITE);
    private static final long PER_SECOND = 10;
    private static final double FULL = 3_000;

    private final CapacityCoordinator coordinator = new CapacityCoordinator(0);

    private Response report(String node, double taken, double rejected, double most, long nowMillis) {
        Use use = new Use(WRITES, PER_SECOND, taken, rejected, most);
        return coordinator
                .respond(new UsageReport(node, List.of(use)), nowMillis)
                .getFirst();
    }

    @Test
    void shouldCountTheConsumptionOfAllNodes() {
        assertThat(report("a", 100, 0, FULL, 0)).isEqualTo(new Response(1, FULL - 100));
        assertThat(report("b", 100, 0, FULL, 0)).isEqualTo(new Response(0.5, FULL - 200));
        assertThat(report("c", 600, 200, FULL, 0)).isEqualTo(new Response(0.8, FULL - 800));
    }

    @Test
    void shouldRecoverThePreviousCoordinatorsStateFromNodes() {
        assertThat(report("a", 1, 0, 500, 0).left()).isCloseTo(500, within(1.0));
        assertThat(report("b", 1, 0, -40, 0).left()).isCloseTo(-40, within(1.0));
        assertThat(report("c", 1, 0, FULL, 0).left()).isLessThan(-39);
    }

    @Test
    void shouldRememberTwentyWholeMinutes() {
        report("a", 60, 6, FULL, MINUTE_MILLIS / 2);
        assertThat(coordinator.lastMinutes(WRITES, MINUTE_MILLIS - 1)).isEmpty();
        assertThat(coordinator.lastMinutes(WRITES, MINUTE_MILLIS)).containsExactly(new Minute(60, 6));
        report("b", 30, 0, FULL, MINUTE_MILLIS * 2);
        report("a", 20, 0, FULL, MINUTE_MILLIS * 2);
        assertThat(coordinator.lastMinutes(WRITES, MINUTE_MILLIS * 3))
                .containsExactly(new Minute(50, 0), new Minute(0, 0), new Minute(60, 6));
        coordinator.lastMinutes(WRITES, MINUTE_MILLIS * 12);
        assertThat(coordinator.lastMinutes(WRITES, MINUTE_MILLIS * 20))
                .hasSize(20)
                .endsWith(new Minute(60, 6));
        assertThat(coordinator.lastMinutes(WRITES, MINUTE_MILLIS * 21))
                .hasSize(20)
                .endsWith(new Minute(0, 0));
        assertThat(coordinator.lastMinutes(WRITES, MINUTE_MILLIS * 30))
                .hasSize(20)
                .containsOnly(new Minute(0, 0));
    }

    /** For example, the load of a formerly on-demand table was not counted, and it must not be scaled down for that. */
    @Test
    void shouldNotReportMinutesBeforeItKnewTheBudget() {
        assertThat(coordinator.lastMinutes(WRITES, MINUTE_MILLIS * 100)).isEmpty();
        assertThat(coordinator.lastMinutes(WRITES, MINUTE_MILLIS * 102))
                .containsExactly(new Minute(0, 0), new Minute(0, 0));
        assertThat(coordinator.lastMinutes(WRITES, MINUTE_MILLIS * 200)).isEmpty();
    }

    /** Members of other versions read these bytes. */
    @Test
    void shouldWriteMessagesAsOtherMembersReadThem() {
        UsageReport question = new UsageReport("b:1", List.of(new Use(WRITES, PER_SECOND, 1, 0.5, -2)));
        assertThat(HexFormat.of().formatHex(question.encode()))
                .isEqualTo("2303623a3101ac0200010a3ff00000000000003fe0000000000000c000000000000000");
        assertThat(UsageReport.decode(question.encode())).isEqualTo(question);
        assertThat(MessageKind.of(question.encode())).isEqualTo(MessageKind.CAPACITY_USAGE);
        List<Response> responses = List.of(new Response(1, -2));
        assertThat(HexFormat.of().formatHex(Response.encode(responses)))
                .isEqualTo("013ff0000000000000c000000000000000");
        assertThat(Response.decode(Response.encode(responses))).isEqualTo(responses);
    }

    @Test
    void shouldRejectNonFiniteNumbers() {
        byte[] message = Response.encode(List.of(new Response(Double.NaN, 0)));
        assertThatThrownBy(() -> Response.decode(message))
                .isInstanceOf(EncodingException.class)
                .hasMessage("not a number: NaN");
    }
}
