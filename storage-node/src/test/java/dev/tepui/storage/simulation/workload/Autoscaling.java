package dev.tepui.storage.simulation.workload;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.storage.simulation.kernel.Situation;
import dev.tepui.storage.wire.shape.ApiModel;
import java.util.SortedMap;

/** Writes a provisioned table, whose capacity rises with the minimum of its scalable target, or with its load. */
final class Autoscaling implements Workload {
    private static final String TABLE = "provisioned";
    private static final String TARGET = "'ServiceNamespace': 'dynamodb', 'ResourceId': 'table/" + TABLE
            + "', 'ScalableDimension': 'dynamodb:table:WriteCapacityUnits'";

    private final Scenario scenario;
    private final Ledger ledger;

    /** Few runs do, because the load must last for minutes. */
    private final boolean tracksLoad;

    private int minimum = 1;

    Autoscaling(Scenario scenario) {
        this.scenario = scenario;
        ledger = new Ledger(scenario, TABLE);
        tracksLoad = !scenario.has(Feature.LEAP) && scenario.loop.chance(0.04);
    }

    @Override
    public void prepare() {
        scenario.tables.create(new NewTable(TABLE).provisioned(100, minimum));
    }

    @Override
    public void run() {
        ledger.addSome();
        minimum += tracksLoad ? 0 : 5;
        scenario.tables.change(
                ApiModel.SCALING + "RegisterScalableTarget",
                "{%s, 'MinCapacity': %d, 'MaxCapacity': 100}".formatted(TARGET, minimum));
        ledger.addSome();
        if (tracksLoad) {
            scenario.tables.change(ApiModel.SCALING + "PutScalingPolicy", """
                    {%s, 'PolicyName': 'load', 'PolicyType': 'TargetTrackingScaling', \
                    'TargetTrackingScalingPolicyConfiguration': {'TargetValue': 20, 'PredefinedMetricSpecification': \
                    {'PredefinedMetricType': 'DynamoDBWriteCapacityUtilization'}}}""".formatted(TARGET));
            scenario.world.await("the capacity to follow the load", () -> {
                ledger.add("");
                return units() > minimum;
            });
            scenario.loop.reach(Situation.CAPACITY_FOLLOWED_LOAD);
        }
    }

    private int units() {
        return scenario.tables
                .describe(TABLE)
                .body()
                .at("/Table/ProvisionedThroughput/WriteCapacityUnits")
                .asInt();
    }

    @Override
    public void check(SortedMap<String, JsonNode> items) {
        if (!tracksLoad) {
            scenario.world.await("the capacity to reach its minimum", () -> units() == minimum);
            scenario.loop.reach(Situation.CAPACITY_SCALED);
        }
        ledger.check();
    }
}
