package dev.tepui.storage.simulation.workload;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.storage.simulation.kernel.Situation;
import dev.tepui.storage.wire.shape.ApiModel;
import java.util.SortedMap;

/** Writes a provisioned table, and raises its capacity through the minimum of a scalable target. */
final class Autoscaling implements Workload {
    private static final String TABLE = "provisioned";

    private final Scenario scenario;
    private final Ledger ledger;
    private int units = 1;

    Autoscaling(Scenario scenario) {
        this.scenario = scenario;
        ledger = new Ledger(scenario, TABLE);
    }

    @Override
    public void prepare() {
        String throughput =
                "'PROVISIONED', 'ProvisionedThroughput': {'ReadCapacityUnits': 100, 'WriteCapacityUnits': 1}";
        scenario.tables.create(TABLE, Tables.definition(TABLE).replace("'PAY_PER_REQUEST'", throughput));
    }

    @Override
    public void run() {
        ledger.addSome();
        units += 5;
        scenario.tables.change(ApiModel.SCALING + "RegisterScalableTarget", """
                {'ServiceNamespace': 'dynamodb', 'ResourceId': 'table/%s', 'MinCapacity': %d, 'MaxCapacity': 100, \
                'ScalableDimension': 'dynamodb:table:WriteCapacityUnits'}""".formatted(TABLE, units));
        ledger.addSome();
    }

    @Override
    public void check(SortedMap<String, JsonNode> items) {
        scenario.world.await(
                "the capacity to reach its minimum",
                () -> scenario.tables
                                .describe(TABLE)
                                .body()
                                .at("/Table/ProvisionedThroughput/WriteCapacityUnits")
                                .asInt()
                        == units);
        ledger.check();
        scenario.loop.reach(Situation.CAPACITY_SCALED);
    }
}
