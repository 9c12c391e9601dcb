package dev.tepui.storage.api.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RequestBudgetTest {
    private static final long MIB = 1 << 20;

    private final RequestBudget budget = new RequestBudget(32 * MIB);

    @Test
    void shouldLetOneRequestGrowWhenWaitingRequestsHaveUsedUpTheBudget() {
        List<RequestMemory> requests =
                Stream.generate(() -> holding(MIB)).limit(32).toList();

        requests.getLast().take(10 * MIB);
        assertThatThrownBy(() -> requests.getFirst().take(MIB)).hasMessage("Too many concurrent large requests");
        requests.getLast().take(10 * MIB);
        requests.getLast().release();
        requests.get(2).take(20 * MIB);

        assertThat(budget.takenBytes()).isEqualTo(51 * MIB);
        requests.forEach(RequestMemory::release);
        assertThat(budget.takenBytes()).isZero();
    }

    @Test
    void shouldLimitTheRequestWithPriorityToTheSizeOfTheBudget() {
        RequestMemory request = holding(32 * MIB);

        assertThatThrownBy(() -> request.take(1)).hasMessageContaining("needs more than the 32 MiB");
    }

    @Test
    void shouldShareTheOverdraftBetweenResponsesAndTheRequestWithPriority() {
        RequestMemory first = holding(MIB);
        holding(MIB).takeForResponse(60 * MIB);

        assertThatThrownBy(() -> first.take(4 * MIB)).hasMessage("Too many concurrent large requests");
    }

    @Test
    void shouldAbortOnlyAsManyStalledRequestsAsNecessary() {
        List<RequestMemory> stalled =
                Stream.generate(() -> holding(8 * MIB)).limit(4).toList();
        List<RequestMemory> aborted = new ArrayList<>();
        stalled.forEach(request -> request.markStalled(() -> aborted.add(request)));

        holding(MIB);
        assertThat(aborted).as("after a request that could overdraw the budget").isEmpty();
        holding(10 * MIB);

        assertThat(aborted).isEqualTo(stalled.subList(0, 2));
        stalled.forEach(RequestMemory::release);
        assertThat(budget.takenBytes()).isEqualTo(11 * MIB);
    }

    @Test
    void shouldTakeThePriorityFromAStalledRequest() {
        holding(32 * MIB);
        holding(MIB).markStalled(() -> true);

        holding(20 * MIB);

        assertThat(budget.takenBytes()).isEqualTo(52 * MIB);
    }

    @Test
    void shouldKeepTheMemoryOfARequestThatHasResumed() {
        holding(32 * MIB).markStalled(() -> false);
        holding(MIB);

        assertThatThrownBy(() -> holding(MIB)).hasMessage("Too many concurrent large requests");
        assertThat(budget.takenBytes()).isEqualTo(33 * MIB);
    }

    private RequestMemory holding(long chargedBytes) {
        RequestMemory memory = new RequestMemory(budget);
        memory.take(RequestMemory.FREE_BYTES + chargedBytes);
        return memory;
    }
}
