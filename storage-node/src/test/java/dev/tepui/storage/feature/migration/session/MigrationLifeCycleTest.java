package dev.tepui.storage.feature.migration.session;

import static dev.tepui.storage.feature.migration.session.MigratingPool.NOW_MILLIS;
import static dev.tepui.storage.feature.migration.session.MigratingPool.item;
import static dev.tepui.storage.feature.migration.session.MigratingPool.migration;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.migration.Migration;
import dev.tepui.storage.model.migration.MigrationChange;
import dev.tepui.storage.model.migration.MigrationCheckpoint;
import dev.tepui.storage.model.migration.MigrationProgress;
import dev.tepui.storage.model.migration.MigrationSpec;
import dev.tepui.storage.model.migration.MigrationSpec.Primary;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.model.pool.RecoveryPlan;
import dev.tepui.storage.model.table.Generation;
import dev.tepui.storage.model.table.Generations;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.StreamSpecification.ViewType;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.pool.control.catalogue.ConsumerPropagationStep;
import dev.tepui.storage.pool.control.catalogue.Tables;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what declarations, deletions and forced recoveries do to a migration. */
class MigrationLifeCycleTest {

    private static final MigrationCheckpoint CHECKPOINT =
            new MigrationCheckpoint(MigrationProgress.NONE, new Bytes(new byte[] {1}));

    private final MigratingPool pool = new MigratingPool(new SplittableRandom(1));

    private boolean isOpen() {
        return pool.put("probe", "v") instanceof Reply.Written;
    }

    private String problem() {
        MigrationProgress.Problem problem = pool.table().migration().problem(MigrationProgress.NONE);
        return problem == null ? null : problem.reason();
    }

    private static void assertRejected(Reply reply, String message) {
        assertThat(reply)
                .isInstanceOfSatisfying(
                        Reply.Rejected.class,
                        rejected -> assertThat(rejected.message()).contains(message));
    }

    private void cutOver(boolean reverseReplication) {
        pool.await(pool.start(Primary.TARGET, reverseReplication).cutOver(NOW_MILLIS));
    }

    private MigrationCheckpoint storedCheckpoint(int table) {
        Read read = new Read.GetMigrationCheckpoint(table, true);
        return ((ReadReply.MigrationCheckpointIs)
                        pool.groups.group(Replica.CATALOGUE).respond(read))
                .checkpoint();
    }

    @Test
    void shouldActivateANewTableOnlyWhenEveryGroupProtectsIt() {
        pool.takesSteps = false;
        pool.declare(migration(Primary.SOURCE, false));
        assertThat(pool.table().status()).isEqualTo(Table.Status.CREATING);

        pool.takesSteps = true;
        pool.settle();

        assertThat(pool.table().status()).isEqualTo(Table.Status.ACTIVE);
        assertThat(IntStream.range(0, 20).mapToObj(i -> pool.put("k" + i, "v")))
                .allMatch(Reply.Rejected.class::isInstance);
    }

    @Test
    void shouldBeginOnAnEmptyTable() {
        pool.declare(null);

        MigrationSession session = pool.start(Primary.SOURCE, false);

        assertThat(isOpen()).isFalse();
        assertThat(pool.write(session, MigrationWrite.put(item("a", "v"), 1))).isEqualTo(1);
        Reply other = pool.await(pool.tables.declare(definition("other"), "resource"));
        assertThat(((Reply.TableIs) other).table().number())
                .isGreaterThan(pool.table().migration().versionsNumber());
    }

    private static TableDefinition definition(String name) {
        TableDefinition orders = MigratingPool.ORDERS;
        return new TableDefinition(
                name,
                orders.attributes(),
                orders.keySchema(),
                orders.localIndexes(),
                List.of(),
                orders.billingMode(),
                null,
                orders.options());
    }

    @Test
    void shouldNotBeginOnATableWithItems() {
        pool.declare(null);
        pool.put("a", "v");

        assertRejected(pool.declare(migration(Primary.SOURCE, false)), "only on a new or empty table");

        assertThat(pool.table().migration()).isNull();
    }

    @Test
    void shouldReopenATableThatGotAnItemBeforeItWasClosed() {
        pool.declare(null);
        pool.takesSteps = false;
        pool.declare(migration(Primary.SOURCE, false));
        pool.put("a", "acknowledged");

        pool.takesSteps = true;
        pool.settle();

        assertThat(pool.table().migration()).isNull();
        assertThat(pool.items()).containsKey("a");
        assertThat(isOpen()).isTrue();
    }

    @Test
    void shouldKeepTheMigrationIfAnOlderOperatorDoesNotSpecifyIt() {
        pool.start(Primary.SOURCE, false);
        Table before = pool.table();

        pool.declare(null);

        assertThat(pool.table()).isEqualTo(before);
    }

    @Test
    void shouldStayReadOnlyIfRemovedBeforeTheCutover() {
        MigrationSession session = pool.start(Primary.TARGET, false);
        pool.await(session.save(CHECKPOINT));

        pool.declare(MigrationChange.REMOVAL);

        assertThat(isOpen()).isFalse();
        assertThat(problem()).isEqualTo("MigrationRemoved");
        assertThatThrownBy(() -> pool.await(session.cutOver(NOW_MILLIS))).isInstanceOf(MigrationFencedException.class);
        assertThat(pool.start(Primary.SOURCE, false).checkpoint()).isEqualTo(CHECKPOINT);
        assertThat(problem()).isNull();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldLeaveNothingBehind(boolean deletesTable) {
        MigrationSession session = pool.start(Primary.TARGET, true);
        pool.write(session, MigrationWrite.put(item("a", "v"), 1));
        pool.await(session.save(CHECKPOINT));
        Table table = pool.table();
        assertThat(pool.stores(table.migration().versionsNumber())).isTrue();

        if (deletesTable) {
            pool.await(pool.tables.delete("orders", null));
            pool.settle();
            assertThat(pool.table()).isNull();
        } else {
            pool.await(session.cutOver(NOW_MILLIS));
            String capture = pool.table().migration().reverseCapture();
            pool.declare(MigrationChange.REMOVAL);
            assertThat(pool.table().migration()).isNull();
            assertThat(isOpen()).isTrue();
            assertThat(pool.items()).containsKey("a");
            assertThat(pool.pending(capture)).isEmpty();
        }

        assertThat(pool.stores(table.migration().versionsNumber())).isFalse();
        assertThat(storedCheckpoint(table.number())).isEqualTo(MigrationCheckpoint.NONE);
        assertThatThrownBy(() -> pool.write(session, MigrationWrite.put(item("a", "late"), 2)))
                .isInstanceOf(MigrationFencedException.class);
    }

    private MigrationSession removeAfterTheCutover() {
        cutOver(true);
        pool.declare(MigrationChange.DEFERRED_REMOVAL);
        return pool.claim();
    }

    @Test
    void shouldLetOnlyTheCurrentRunnerEndAMigrationThatIsStillRemoved() {
        MigrationSession former = removeAfterTheCutover();
        MigrationSession current = pool.claim();
        assertThatThrownBy(() -> pool.await(former.end())).isInstanceOf(MigrationFencedException.class);
        pool.declare(migration(Primary.TARGET, true));
        assertThatThrownBy(() -> pool.await(current.end())).isInstanceOf(MigrationFencedException.class);

        pool.declare(MigrationChange.DEFERRED_REMOVAL);
        pool.await(current.end());

        assertThat(problem()).isNull();
        pool.settle();
        assertThat(pool.table().migration()).isNull();
    }

    @Test
    void shouldKeepADeferredRemovalAcrossAForcedRecovery() {
        removeAfterTheCutover();

        recover();

        assertThat(pool.table().migration().awaitsLateChanges()).isTrue();
        assertThat(isOpen()).isTrue();
    }

    @Test
    void shouldOpenARemovedMigrationWhoseEndTheCatalogueHasLost() {
        Table table = removeAfterTheCutover().table();
        pool.apply(0, new Command.CaptureTable(table.number(), table.consumers().version() + 1, List.of(), null));
        recover();
        assertThat(problem()).isEqualTo("RecoveryNeedsDecision");

        pool.declare(MigrationChange.DEFERRED_REMOVAL);

        assertThat(pool.table().migration()).isNull();
    }

    @Test
    void shouldNotForgetTheVersionsWhileASplitMayHaveKeptSome() {
        cutOver(false);
        pool.takesSteps = false;
        pool.declare(MigrationChange.REMOVAL);
        pool.await(new ConsumerPropagationStep(pool.groups, () -> false).take(pool.table()));
        assertThat(pool.groups.split(0)).isTrue();

        assertThat(pool.await(new MigrationStep(pool.groups).take(pool.table())))
                .isFalse();

        pool.takesSteps = true;
        pool.time.pass(5_000);
        assertThat(pool.table().migration()).isNull();
    }

    @Test
    void shouldRejectChangesThatWouldLoseWrites() {
        cutOver(false);
        MigrationSpec.Source other = new MigrationSpec.Source("other", "eu-west-1", null, null, null);
        MigrationSpec ofOther = new MigrationSpec(other, MigrationSpec.Copy.DEFAULT, null, false, Primary.TARGET, 0);

        assertRejected(pool.declare(migration(Primary.SOURCE, false)), "A rollback needs reverseReplication");
        assertRejected(pool.declare(migration(Primary.SOURCE, true)), "cannot be enabled after the cutover");
        assertRejected(pool.declare(new MigrationChange(ofOther)), "cannot be changed");

        assertThat(isOpen()).isTrue();
    }

    @Test
    void shouldExcludeReplicasAndRestoresInPlace() {
        TableDefinition global = MigratingPool.ORDERS.withReplicas(List.of("us"));
        Tables migrated = pool.tables.migratedAs(migration(Primary.SOURCE, false));
        assertRejected(pool.await(migrated.declare(global, "resource")), "replicas in other regions");
        pool.start(Primary.SOURCE, false);
        Generation.Restore restore = new Generation.Restore("next", pool.table().id(), "backup");

        assertRejected(pool.await(pool.tables.declare(global, "resource")), "replicas in other regions");
        assertRejected(
                pool.apply(
                        Replica.CATALOGUE, new Command.StageRestore(pool.table().number(), "next", restore, null, 0)),
                "cannot be restored in place");
    }

    @Test
    void shouldNotBeginDuringARestoreInPlace() {
        pool.declare(null);
        Generation.Restore restore = new Generation.Restore("next", pool.table().id(), "backup");
        pool.apply(Replica.CATALOGUE, new Command.StageRestore(pool.table().number(), "next", restore, null, 0));

        assertRejected(pool.declare(migration(Primary.SOURCE, false)), "being created or restored");
    }

    @Test
    void shouldStartSinksAtTheCutover() {
        StreamSink sink = new StreamSink(
                "shop",
                new StreamSink.Endpoint("http://shop", 10, null),
                100,
                new StreamSink.Selection(EnumSet.allOf(Change.Kind.class), ViewType.KEYS_ONLY, false),
                new StreamSink.RetryPolicy(-1, -1));
        pool.await(pool.tables
                .migratedAs(migration(Primary.TARGET, false))
                .declare(MigratingPool.ORDERS, List.of(sink), "resource"));
        pool.settle();
        MigrationSession session = pool.claim();
        pool.write(session, MigrationWrite.put(item("migrated", "v"), 1));
        assertThat(Generations.sinks(pool.catalogue().withDeliverableSinks(pool.table())))
                .isEmpty();
        assertThat(pool.pending(sinkCapture())).isEmpty();

        pool.await(session.cutOver(NOW_MILLIS));

        pool.put("written", "v");
        assertThat(Generations.sinks(pool.catalogue().withDeliverableSinks(pool.table())))
                .containsExactly(sink);
        assertThat(pool.pending(sinkCapture())).extracting(Change::cause).containsExactly(Change.Cause.CLIENT);
        pool.declare(MigrationChange.REMOVAL);
        assertThat(pool.pending(sinkCapture())).hasSize(1);
    }

    private String sinkCapture() {
        return ConsumerPropagationStep.captureOf(
                pool.table().consumers().sinks().wanted().getFirst());
    }

    private void recover() {
        pool.apply(Replica.CATALOGUE, new Command.FinishRecovery(1, List.of()));
        pool.takesSteps = true;
        pool.settle();
    }

    @Test
    void shouldStartFromScratchAfterAForcedRecovery() {
        MigrationSession session = pool.start(Primary.TARGET, false);
        pool.await(session.save(CHECKPOINT));
        pool.write(session, MigrationWrite.put(item("a", "old"), 100));
        Placement placement = Placement.initial(MemberList.parse("a/a", 8010), 2);
        SortedMap<Integer, String> survivors = new TreeMap<>(Map.of(-1, "a:8010", 0, "a:8010", 1, "a:8010"));
        pool.groups.group(Replica.CATALOGUE).beginEpoch(new RecoveryPlan(1, List.of("a:8010"), survivors, placement));
        assertThatThrownBy(() -> pool.await(session.cutOver(NOW_MILLIS))).isInstanceOf(MigrationFencedException.class);

        recover();

        assertThat(isOpen()).isFalse();
        assertThatThrownBy(() -> pool.await(session.save(CHECKPOINT))).isInstanceOf(MigrationFencedException.class);
        MigrationSession next = pool.claim();
        assertThat(next.checkpoint()).isEqualTo(MigrationCheckpoint.NONE);
        assertThat(pool.write(next, MigrationWrite.put(item("a", "new"), 1))).isEqualTo(1);
    }

    @Test
    void shouldStayOpenIfAForcedRecoveryKeptTheCutover() {
        cutOver(true);
        pool.put("a", "v");

        recover();

        assertThat(pool.table().migration().isRunnable()).isTrue();
        assertThat(pool.pending(pool.table().migration().reverseCapture())).hasSize(1);
        assertThat(isOpen()).isTrue();
    }

    @Test
    void shouldHaltIfAGroupHasLostTheCutover() {
        MigrationSession session = pool.start(Primary.TARGET, false);
        pool.takesSteps = false;
        pool.apply(
                Replica.CATALOGUE,
                new Command.AdvanceMigration(
                        pool.table().number(), Command.MigrationAction.CUT_OVER, session.epoch(), 0, NOW_MILLIS));

        recover();

        assertThat(problem()).isEqualTo("RecoveryNeedsDecision");
        pool.declare(migration(Primary.TARGET, false));
        assertThat(isOpen()).isFalse();
        pool.declare(MigrationChange.REMOVAL);
        assertThat(isOpen()).isTrue();
    }

    @Test
    void shouldHaltIfTheCatalogueHasLostTheCutover() {
        pool.start(Primary.TARGET, false);
        Table table = pool.table();
        long version = table.consumers().version() + 1;
        Migration lost = table.migration().cutOver(new Migration.Cutover(version, NOW_MILLIS, 0));
        pool.apply(0, Command.gated(new Command.CaptureTable(table.number(), version, List.of(), null), lost));

        recover();

        assertThat(problem()).isEqualTo("RecoveryNeedsDecision");
        assertThatThrownBy(pool::claim).isInstanceOf(MigrationFencedException.class);
        pool.declare(migration(Primary.SOURCE, false));
        assertThat(problem())
                .as("after a manifest that was newer than the catalogue")
                .isEqualTo("RecoveryNeedsDecision");
        pool.declare(migration(Primary.TARGET, false));
        assertThat(pool.start(Primary.SOURCE, false).checkpoint().position()).isNull();
        assertThat(isOpen()).isFalse();
    }

    @Test
    void shouldHaltIfTheCatalogueHasLostTheEndOfTheMigration() {
        pool.start(Primary.TARGET, false);
        Table table = pool.table();
        pool.apply(0, new Command.CaptureTable(table.number(), table.consumers().version() + 1, List.of(), null));

        recover();

        assertThat(problem()).isEqualTo("RecoveryNeedsDecision");
    }
}
