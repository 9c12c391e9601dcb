package dev.tepui.storage.feature.scaling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.operation.InMemoryPool;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.scaling.ScalableDimension;
import dev.tepui.storage.model.scaling.ScalableTarget;
import dev.tepui.storage.model.scaling.ScalableTarget.Activity;
import dev.tepui.storage.model.scaling.ScalableTarget.Declared;
import dev.tepui.storage.model.scaling.ScalableTarget.ScheduledAction;
import dev.tepui.storage.model.scaling.Units;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.GlobalIndex;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.Projection;
import dev.tepui.storage.model.table.TableDefinition.ProjectionType;
import dev.tepui.storage.model.table.TableDefinition.Role;
import dev.tepui.storage.model.table.TableDefinition.Throughput;
import dev.tepui.storage.model.table.TableIndex;
import dev.tepui.storage.pool.request.capacity.Consumption;
import dev.tepui.storage.pool.request.placement.FakePoolTime;
import dev.tepui.storage.simulation.VirtualTime;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the catalogue's leader with one table that has one global secondary index. */
class TableAutoscalerTest {
    private static final ScalableDimension READS = new ScalableDimension("orders", null, Units.READ);
    private static final ScalableDimension WRITES = new ScalableDimension("orders", null, Units.WRITE);
    private static final ScalableDimension INDEX_WRITES = new ScalableDimension("orders", "byCity", Units.WRITE);
    private static final long ROUND = 10_000;
    private static final long QUARTER_OF_AN_HOUR = 900_000;

    private final VirtualTime time = new VirtualTime();
    private final InMemoryPool pool = new InMemoryPool();
    private final Map<ScalableDimension, List<Consumption.Minute>> consumed = new HashMap<>();
    private boolean leads = true;

    @BeforeEach
    void createTheTable() {
        Throughput units = new Throughput(200, 100);
        GlobalIndex index = new GlobalIndex(
                "byCity",
                List.of(new KeyElement("city", Role.HASH)),
                new Projection(ProjectionType.ALL, List.of()),
                units,
                null,
                null);
        TableDefinition definition = new TableDefinition(
                "orders",
                List.of(new AttributeDefinition("id", KeyType.S), new AttributeDefinition("city", KeyType.S)),
                List.of(new KeyElement("id", Role.HASH)),
                List.of(),
                List.of(index),
                BillingMode.PROVISIONED,
                units,
                TableDefinition.Options.NONE);
        assertThat(pool.declare(definition, null).toCompletableFuture().join()).isInstanceOf(Reply.TableIs.class);
    }

    private TableAutoscaler start() {
        TableAutoscaler scaling = new TableAutoscaler(
                pool,
                new ScalableTargets(pool, pool),
                of -> consumed.getOrDefault(of, List.of()),
                () -> leads,
                FakePoolTime.of(time::nowMillis),
                () -> new UUID(0, time.nowMillis()),
                time);
        scaling.start();
        return scaling;
    }

    private ScalableTarget scale(ScalableDimension of, long min, long max) {
        ScalableTarget target = ScalableTarget.declared(of, new Declared(min, max, 70), "id", 0);
        replace(null, target);
        return target;
    }

    private void replace(ScalableTarget before, ScalableTarget after) {
        assertThat(pool.write(Replica.CATALOGUE, new Command.ReplaceTarget(after.of(), before, after))
                        .toCompletableFuture()
                        .join())
                .isEqualTo(new Reply.Done());
    }

    private void consume(ScalableDimension of, int minutes, double perSecond, double rejectedPerSecond) {
        consumed.put(of, Collections.nCopies(minutes, new Consumption.Minute(60 * perSecond, 60 * rejectedPerSecond)));
    }

    private Throughput units() {
        return pool.current().get("orders").definition().provisionedThroughput();
    }

    private List<Activity> activities(ScalableDimension of) {
        return pool.current().scaling().get(of.text()).activities();
    }

    @Test
    void shouldScaleEachKindOfUnitsIndependently() {
        scale(READS, 1, 1_000);
        scale(WRITES, 1, 1_000);
        scale(INDEX_WRITES, 1, 1_000);
        consume(READS, 2, 150, 0);
        consume(WRITES, 2, 90, 20);
        consume(INDEX_WRITES, 15, 7, 0);
        start();

        time.pass(ROUND + QUARTER_OF_AN_HOUR);

        assertThat(units()).isEqualTo(new Throughput(215, 158));
        assertThat(pool.current()
                        .get("orders")
                        .definition()
                        .globalIndexes()
                        .getFirst()
                        .provisionedThroughput())
                .isEqualTo(new Throughput(200, 10));
        Activity activity = activities(READS).getFirst();
        assertThat(activity.description()).isEqualTo("Setting read capacity units to 215.");
        assertThat(activity.statusMessage())
                .isEqualTo("Successfully set read capacity units to 215. Change successfully fulfilled by dynamodb.");
        assertThat(activity.unitsBefore()).isEqualTo(200);
        assertThat(activities(INDEX_WRITES).getFirst().description()).isEqualTo("Setting write capacity units to 10.");
    }

    /** An on-demand table has no usable history, because it had no provisioned units to consume. */
    @Test
    void shouldKeepNewUnitsForFifteenMinutes() {
        scale(READS, 1, 1_000);
        consume(READS, 20, 0, 0);
        start();
        time.pass(QUARTER_OF_AN_HOUR);
        assertThat(units().readUnits()).isEqualTo(200);
        time.pass(ROUND);
        assertThat(units().readUnits()).isEqualTo(1);

        pool.change("orders", TableChange.ofUnits(null, new Throughput(500, 0)))
                .toCompletableFuture()
                .join();
        time.pass(QUARTER_OF_AN_HOUR);
        assertThat(units().readUnits()).isEqualTo(500);
        time.pass(ROUND);
        assertThat(units().readUnits()).isEqualTo(1);
    }

    @Test
    void shouldRunOnlyOnTheCatalogueLeader() {
        scale(READS, 300, 1_000);
        leads = false;
        start();
        time.pass(3 * ROUND);
        assertThat(units().readUnits()).isEqualTo(200);

        leads = true;
        time.pass(ROUND);
        assertThat(units().readUnits()).isEqualTo(300);
    }

    /** The new leader knows the past activities, but not the consumption. */
    @Test
    void shouldResumeAfterAFailover() {
        scale(WRITES, 1, 10_000);
        consume(WRITES, 2, 100, 3_000);
        TableAutoscaler first = start();
        time.pass(ROUND);
        first.close();
        assertThat(units().writeUnits()).isEqualTo(400);

        start();
        time.pass(9 * ROUND);
        assertThat(units().writeUnits())
                .as("not before minutes have had the new units")
                .isEqualTo(400);
        time.pass(4 * ROUND);
        assertThat(units().writeUnits()).isEqualTo(1_600);
        assertThat(activities(WRITES)).extracting(Activity::unitsAfter).containsExactly(1_600L, 400L);
    }

    @Test
    void shouldIgnoreOnDemandAndDeletedTables() {
        scale(READS, 300, 1_000);
        scale(new ScalableDimension("nothing", null, Units.READ), 300, 1_000);
        pool.change(
                        "orders",
                        TableChange.builder()
                                .billingMode(BillingMode.PAY_PER_REQUEST)
                                .build())
                .toCompletableFuture()
                .join();
        start();

        time.pass(3 * ROUND);

        assertThat(pool.current().get("orders").definition().provisionedThroughput())
                .isNull();
        assertThat(activities(READS)).isEmpty();
    }

    /** An index cannot be changed during its backfill. */
    @Test
    void shouldRecordARejectionOnceAndRetry() {
        pool.stopIndexesAt(TableIndex.Status.BACKFILLING);
        GlobalIndex present =
                pool.current().get("orders").definition().globalIndexes().getFirst();
        GlobalIndex another = new GlobalIndex(
                "again", present.keySchema(), present.projection(), present.provisionedThroughput(), null, null);
        pool.change(
                        "orders",
                        TableChange.builder()
                                .indexes(List.of(new TableChange.IndexChange.Create(another)))
                                .build())
                .toCompletableFuture()
                .join();
        ScalableDimension writes = new ScalableDimension("orders", "again", Units.WRITE);
        scale(writes, 300, 1_000);
        start();

        time.pass(5 * ROUND);
        assertThat(activities(writes))
                .singleElement()
                .matches(activity ->
                        !activity.successful() && activity.statusMessage().contains("is being created"));

        pool.stopIndexesAt(null);
        time.pass(ROUND);
        assertThat(activities(writes)).hasSize(2);
        assertThat(activities(writes).getFirst().successful()).isTrue();
    }

    @Test
    void shouldRetryWhenTheCatalogueDoesNotRespond() {
        scale(WRITES, 300, 1_000);
        pool.fail(() -> new IllegalStateException("no leader"));
        start();
        time.pass(3 * ROUND);
        pool.fail(null);
        assertThat(units().writeUnits()).isEqualTo(100);

        time.pass(ROUND);

        assertThat(units().writeUnits()).isEqualTo(300);
    }

    @Test
    void shouldChangeBoundsWhenAScheduledActionIsDue() {
        ScalableTarget target = scale(READS, 1, 1_000);
        ScheduledAction morning = new ScheduledAction("morning", "id", "rate(1 minute)", null, 90_000, 0, 500, 0, 0, 0);
        replace(target, target.withActions(new TreeMap<>(Map.of("morning", morning))));
        start();

        time.pass(80_000);
        assertThat(units().readUnits()).isEqualTo(200);
        time.pass(ROUND);

        assertThat(units().readUnits()).isEqualTo(500);
        assertThat(activities(READS))
                .extracting(Activity::cause)
                .containsExactly("minimum capacity was set to 500", "scheduled action name morning was triggered");
        assertThat(activities(READS).getLast().statusMessage())
                .isEqualTo("Successfully set min capacity to 500 and max capacity to 1000");
        time.pass(50_000);
        assertThat(activities(READS)).hasSize(2);
        time.pass(ROUND);
        assertThat(activities(READS)).hasSize(3);
    }
}
