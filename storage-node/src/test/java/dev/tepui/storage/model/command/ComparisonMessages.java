package dev.tepui.storage.model.command;

import static dev.tepui.storage.model.command.CommandCodecTest.bytes;
import static dev.tepui.storage.model.command.CommandCodecTest.request;

import dev.tepui.storage.model.comparison.ComparisonState;
import dev.tepui.storage.model.comparison.Difference;
import dev.tepui.storage.model.comparison.StateKey;
import java.util.List;
import java.util.Map;

/** Sample commands for the comparison of replicas. */
final class ComparisonMessages {
    private ComparisonMessages() {}

    static void add(Map<String, Object> all) {
        StateKey key = new StateKey("items", bytes(0, 0, 0, 7, 1, 2));
        List<String> dissenters = List.of("b:8010");
        ComparisonState.Pass pass =
                new ComparisonState.Pass(900, List.of("a:8010", "b:8010:77", "c:8010"), key, 0.25, dissenters);
        ComparisonState state = new ComparisonState(
                300, 600, ComparisonState.Result.DIVERGED, List.of(new Difference(key, dissenters)), pass);
        all.put("request-hold-snapshot", request(new Command.HoldSnapshot()));
        all.put("request-record-comparison", request(new Command.RecordComparison(state)));
        all.put("request-record-no-comparison", request(new Command.RecordComparison(ComparisonState.NONE)));
    }
}
