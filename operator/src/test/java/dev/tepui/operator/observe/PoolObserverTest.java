package dev.tepui.operator.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.admin.NodeStatus;
import dev.tepui.operator.nodeclient.NodeResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

class PoolObserverTest {
    private static final NodeResponse<NodeStatus> SILENT = new NodeResponse.Unreachable<>("timed out");

    private static NodeResponse<NodeStatus> responds(boolean ready) {
        return new NodeResponse.Ok<>(new NodeStatus(
                "a", "a", "default", true, "id", ready, "0.1", null, null, null, null, null, null, null, null, null,
                null, null, null, null, null, List.of(), null, null, null));
    }

    /** Otherwise a pool that has permanently lost two zones could not be deleted. */
    @Test
    void shouldTrustMembersThatReportThatTheyAreNotServing() {
        List<NodeResponse<NodeStatus>> one = List.of(responds(false), SILENT, SILENT);
        assertThat(PoolObserver.allReportNotServing(one, 1)).isTrue();
        assertThat(PoolObserver.allReportNotServing(one, 2))
                .as("the other one may serve, out of the operator's reach")
                .isFalse();
        assertThat(PoolObserver.allReportNotServing(List.of(responds(false), responds(true)), 2))
                .isFalse();
    }
}
