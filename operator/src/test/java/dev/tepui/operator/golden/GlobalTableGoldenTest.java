package dev.tepui.operator.golden;

import dev.tepui.crd.definition.CreateTableRequest;
import dev.tepui.crd.v1alpha1.GlobalTable;
import dev.tepui.crd.v1alpha1.GlobalTableStatus;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.operator.desired.DesiredRegions;
import dev.tepui.operator.status.GlobalTableStatusOf;
import dev.tepui.operator.status.Notice;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Golden tests for GlobalTables, one directory per case. Inputs: {@code in-global}, another GlobalTable for the same
 * table ({@code in-other}), and {@code in-table}. Outputs: the Table's desired regions and the GlobalTable's status.
 */
class GlobalTableGoldenTest {
    private static final Instant NOW = Instant.parse("2026-11-23T12:00:00Z");

    @TestFactory
    Stream<DynamicTest> shouldComputeRegionsAndStatus() {
        return GoldenFiles.cases("globaltable").map(files -> DynamicTest.dynamicTest(files.name(), () -> run(files)));
    }

    private static void run(GoldenFiles files) throws Exception {
        GlobalTable global = files.input("global", GlobalTable.class);
        List<GlobalTable> all = Stream.concat(
                        files.optionalInput("other", GlobalTable.class).stream(), Stream.of(global))
                .toList();
        Optional<Table> table = files.optionalInput("table", Table.class);

        GlobalTableStatus status = GlobalTableStatusOf.compute(
                global, table, DesiredRegions.of(global.getSpec().globalTableName, all.stream()), NOW);

        Map<String, Object> outputs =
                new TreeMap<>(Map.of("status", status, "events", Notice.between(global.getStatus(), status)));
        table.map(found -> CreateTableRequest.of(DesiredRegions.in(found, all.stream())))
                .ifPresent(request -> outputs.put("regions", request.path("Replicas")));
        files.check(outputs);
    }
}
