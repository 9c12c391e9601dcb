package dev.tepui.storage.group.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.scaling.ScalableDimension;
import dev.tepui.storage.model.scaling.ScalableTarget;
import dev.tepui.storage.model.scaling.ScalableTarget.Declared;
import dev.tepui.storage.model.scaling.Units;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.GlobalIndex;
import dev.tepui.storage.model.table.TableDefinition.Projection;
import dev.tepui.storage.model.table.TableDefinition.ProjectionType;
import dev.tepui.storage.model.table.TableDefinition.Throughput;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests tables with autoscaled capacity whose manifests are applied repeatedly. */
class ScaledTablesTest {
    private static final ScalableDimension READS = new ScalableDimension("orders", null, Units.READ);
    private static final ScalableDimension WRITES = new ScalableDimension("orders", null, Units.WRITE);
    private static final ScalableDimension INDEX_READS = new ScalableDimension("orders", "bySk", Units.READ);
    private static final Declared RANGE = new Declared(5, 500, 70);

    private final Machines group = new Machines(new GroupStateMachine(Shard.CATALOGUE, new MemoryStore()));

    private static Command.DeclareTable manifest(long reads, long writes) {
        TableDefinition base = Machines.definition("orders", false);
        GlobalIndex index = new GlobalIndex(
                "bySk",
                List.of(base.keySchema().get(0)),
                new Projection(ProjectionType.ALL, List.of()),
                new Throughput(reads, writes),
                null,
                null);
        TableDefinition definition = new TableDefinition(
                "orders",
                base.attributes(),
                base.keySchema(),
                List.of(),
                List.of(index),
                BillingMode.PROVISIONED,
                new Throughput(reads, writes),
                base.options());
        return new Command.DeclareTable(definition, null, "resource", "id", 1_000);
    }

    private static ScalableTarget declared(ScalableDimension of, Declared range) {
        return ScalableTarget.declared(of, range, "target", 2_000);
    }

    private TableDefinition declare(Command.DeclareTable manifest, ScalableTarget... scaled) {
        Reply reply = group.apply(new Command.DeclareScaledTable(manifest, List.of(scaled)));
        return ((Reply.TableIs) reply).table().definition();
    }

    private void setUnits(String index, long reads, long writes) {
        assertThat(group.apply(new Command.ChangeTable(
                        "orders", TableChange.ofUnits(index, new Throughput(reads, writes)), 3_000)))
                .isInstanceOf(Reply.TableIs.class);
    }

    private Catalogue catalogue() {
        return group.machine.catalogue();
    }

    @Test
    void shouldStartWithTheCapacityOfTheManifest() {
        TableDefinition table = declare(manifest(20, 10), declared(WRITES, RANGE));

        assertThat(table.provisionedThroughput()).isEqualTo(new Throughput(20, 10));
        assertThat(catalogue().scaling()).containsOnlyKeys(WRITES.text());
        assertThat(catalogue().scalingOf(catalogue().get("orders"))).containsExactly(declared(WRITES, RANGE));
    }

    @Test
    void shouldKeepScaledUnitsWhenTheSameManifestIsAppliedAgain() {
        declare(manifest(20, 10), declared(WRITES, RANGE), declared(INDEX_READS, RANGE));
        // Make the new index ready.
        group.apply(new Command.SettleConsumers(1, 1));
        setUnits(null, 0, 300);
        long version = catalogue().version();

        TableDefinition again = declare(manifest(20, 10), declared(WRITES, RANGE), declared(INDEX_READS, RANGE));

        assertThat(again.provisionedThroughput()).isEqualTo(new Throughput(20, 300));
        assertThat(catalogue().version()).as("nothing has changed").isEqualTo(version);
        assertThat(((Reply.TableIs) group.apply(manifest(21, 10)))
                        .table()
                        .definition()
                        .provisionedThroughput())
                .as("by an operator that does not know scaling")
                .isEqualTo(new Throughput(21, 300));
    }

    @Test
    void shouldBringScaledUnitsWithinNewBounds() {
        declare(manifest(20, 10), declared(WRITES, RANGE));
        setUnits(null, 0, 300);

        TableDefinition table = declare(manifest(20, 10), declared(WRITES, new Declared(5, 100, 50)));

        assertThat(table.provisionedThroughput()).isEqualTo(new Throughput(20, 100));
        ScalableTarget target = catalogue().scaling().get(WRITES.text());
        assertThat(target.maxUnits()).isEqualTo(100);
        assertThat(target.policy().targetPercent()).isEqualTo(50);
    }

    @Test
    void shouldFollowTheManifestAgainWhenAutoscalingIsRemoved() {
        declare(manifest(20, 10), declared(WRITES, RANGE));
        setUnits(null, 0, 300);

        assertThat(declare(manifest(20, 10)).provisionedThroughput()).isEqualTo(new Throughput(20, 10));
        assertThat(catalogue().scaling()).isEmpty();
    }

    /** Application Auto Scaling created the target for reads and changed a bound of the other target. */
    @Test
    void shouldKeepChangesMadeOutsideTheManifest() {
        declare(manifest(20, 10), declared(WRITES, RANGE));
        ScalableTarget reads = new ScalableTarget(
                READS,
                "other",
                1,
                100,
                ScalableTarget.Suspended.NOTHING,
                0,
                null,
                new TreeMap<>(),
                new TreeMap<>(),
                List.of(),
                null);
        ScalableTarget writes = declared(WRITES, RANGE);
        ScalableTarget moved = writes.with(50, 500, writes.suspended());
        assertThat(group.apply(new Command.ReplaceTarget(READS, null, reads))).isEqualTo(new Reply.Done());
        assertThat(group.apply(new Command.ReplaceTarget(WRITES, writes, moved)))
                .isEqualTo(new Reply.Done());

        declare(manifest(20, 10), declared(WRITES, RANGE));

        assertThat(catalogue().scaling().values()).containsExactly(reads, moved);
        group.apply(new Command.BeginDeleteTable("orders", "resource"));
        group.apply(new Command.RemoveTable(1));
        assertThat(catalogue().tables()).isEmpty();
        assertThat(catalogue().scaling().values())
                .as("what its resource declared goes with the table")
                .containsExactly(reads);
    }

    @Test
    void shouldNotScaleATableOwnedByAnotherResource() {
        declare(manifest(20, 10));
        Command.DeclareTable foreign =
                new Command.DeclareTable(manifest(20, 10).definition(), null, "other", "another id", 2_000);

        assertThat(group.apply(new Command.DeclareScaledTable(foreign, List.of(declared(WRITES, RANGE)))))
                .isInstanceOf(Reply.Rejected.class);

        assertThat(catalogue().scaling()).isEmpty();
    }

    /** The two dimensions are scaled independently, so neither may undo a change of the other. */
    @Test
    void shouldChangeOneKindOfUnitsAndKeepTheOther() {
        declare(manifest(20, 10));

        setUnits(null, 30, 0);
        setUnits(null, 0, 40);

        assertThat(catalogue().get("orders").definition().provisionedThroughput())
                .isEqualTo(new Throughput(30, 40));
        assertThat(group.apply(
                        new Command.ChangeTable("orders", TableChange.ofUnits(null, new Throughput(0, 40)), 3_000)))
                .isInstanceOf(Reply.Rejected.class);
    }
}
