package dev.tepui.storage.feature.migration.session;

import static dev.tepui.storage.feature.migration.session.MigratingPool.NOW_MILLIS;
import static dev.tepui.storage.feature.migration.session.MigratingPool.item;
import static dev.tepui.storage.feature.migration.session.MigratingPool.migration;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Transaction;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.model.migration.MigrationCheckpoint;
import dev.tepui.storage.model.migration.MigrationGate;
import dev.tepui.storage.model.migration.MigrationProgress;
import dev.tepui.storage.model.migration.MigrationSpec.Primary;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.table.LocalIndexes;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.control.catalogue.ConsumerPropagationStep;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.simulation.delivery.LoggedGroup;
import dev.tepui.testing.IntegrationTest;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class MigrationSessionTest {

    private static final Reply PROTECTED =
            new Reply.Rejected(Reply.Rejected.Kind.VALIDATION, MigrationGate.WRITE_PROTECTED);

    private final MigratingPool pool = new MigratingPool(new SplittableRandom(1));

    private static MigrationWrite put(String key, String value, long sequence) {
        return MigrationWrite.put(item(key, value), sequence);
    }

    @Test
    void shouldKeepTheGreatestVersionWhateverTheOrderOfArrival() {
        MigrationSession session = pool.start(Primary.SOURCE, false);
        pool.write(session, put("changed", "new", 5), MigrationWrite.delete(item("deleted", "-"), 6));

        int won = pool.write(
                session,
                put("changed", "old", 4),
                put("deleted", "old", 4),
                put("other", "new", 8),
                put("other", "old", 7));

        assertThat(won).isEqualTo(1);
        assertThat(pool.items()).isEqualTo(Map.of("changed", "new", "other", "new"));
        assertThat(pool.items(pool.table().indexNumber(0))).isEqualTo(pool.items());
    }

    @Test
    void shouldLetAnExportedItemLoseToAWriteOfAnEarlierEpoch() {
        pool.write(pool.start(Primary.SOURCE, false), put("a", "new", 9), MigrationWrite.delete(item("b", "-"), 10));
        MigrationSession next = pool.claim();

        pool.write(next, put("a", "exported", 0), put("b", "exported", 0), put("c", "exported", 0));

        assertThat(pool.items()).isEqualTo(Map.of("a", "new", "c", "exported"));
        assertThat(pool.write(next, put("a", "newer", 1), put("c", "newer", 2))).isEqualTo(2);
    }

    @Test
    void shouldFenceEveryActionOfAFormerRunner() {
        MigrationSession former = pool.start(Primary.TARGET, false);

        pool.claim();

        for (CompletionStage<?> action : List.of(
                former.write(List.of(put("a", "late", 1))),
                former.save(MigrationCheckpoint.NONE),
                former.cutOver(NOW_MILLIS),
                former.finishRollback())) {
            assertThatThrownBy(() -> pool.await(action)).isInstanceOf(MigrationFencedException.class);
        }
        assertThat(pool.items()).isEmpty();
    }

    @Test
    void shouldAdmitClientsOnlyAfterTheCutover() {
        MigrationSession session = pool.start(Primary.TARGET, false);
        assertThat(pool.put("a", "early")).isEqualTo(PROTECTED);
        pool.takesSteps = false;

        pool.await(session.cutOver(NOW_MILLIS));

        assertThat(pool.put("a", "client")).isInstanceOf(Reply.Written.class);
        pool.write(session, put("a", "late", 1));
        assertThat(pool.items()).isEqualTo(Map.of("a", "client"));
        assertThat(pool.table().migration().phase(MigrationProgress.NONE)).isEqualTo(MigrationProgress.Phase.CUT_OVER);
    }

    @Test
    void shouldApplyLateChangesOnlyToItemsThatClientsHaveNotWrittenSinceTheCutover() {
        MigrationSession former = pool.start(Primary.TARGET, true);
        MigrationSession session = pool.claim();
        pool.write(session, put("same", "copied", 1), put("untouched", "copied", 2));
        pool.await(session.cutOver(NOW_MILLIS));
        pool.put("same", "copied");
        pool.put("new", "client");

        pool.write(pool.claim(), put("same", "late", 1), put("new", "late", 2), put("untouched", "late", 3));

        assertThatThrownBy(() -> pool.write(former, put("x", "stale", 9))).isInstanceOf(MigrationFencedException.class);
        assertThat(pool.items()).isEqualTo(Map.of("same", "copied", "new", "client", "untouched", "late"));
        assertThat(writtenKeys(session)).containsExactlyInAnyOrder("same", "new");
    }

    @Test
    void shouldForgetWhatClientsWroteBeforeARollback() {
        MigrationSession first = pool.start(Primary.TARGET, true);
        pool.await(first.cutOver(NOW_MILLIS));
        pool.put("a", "client");
        pool.put("b", "client");
        pool.declare(MigratingPool.migration(Primary.SOURCE, true));
        pool.deliverReverse();
        pool.await(first.finishRollback());
        MigrationSession second = pool.start(Primary.TARGET, true);
        pool.write(second, put("a", "followed", 1));
        pool.await(second.cutOver(NOW_MILLIS));

        pool.write(second, put("b", "late", 2));

        assertThat(pool.items()).isEqualTo(Map.of("a", "followed", "b", "late"));
        assertThat(writtenKeys(second)).isEmpty();
    }

    private List<String> writtenKeys(MigrationSession session) {
        List<String> keys = new ArrayList<>();
        Bytes next = null;
        do {
            MigrationSession.Page page = pool.await(session.writtenKeys(next));
            page.items().forEach(key -> keys.add(((AttributeValue.S) key.get("pk")).value()));
            next = page.next();
        } while (next != null);
        return keys;
    }

    @Test
    void shouldNotCutOverWhileTheSourceIsThePrimary() {
        MigrationSession session = pool.start(Primary.SOURCE, false);

        assertThatThrownBy(() -> pool.await(session.cutOver(NOW_MILLIS))).isInstanceOf(MigrationFencedException.class);

        assertThat(pool.put("a", "early")).isEqualTo(PROTECTED);
    }

    @Test
    void shouldIgnoreADelayedGate() {
        MigrationSession session = pool.start(Primary.TARGET, false);
        Table before = pool.table();
        pool.await(session.cutOver(NOW_MILLIS));

        pool.await(new ConsumerPropagationStep(pool.groups, () -> false).take(before));

        assertThat(pool.put("a", "client")).isInstanceOf(Reply.Written.class);
    }

    @Test
    void shouldPauseExpiryUntilTheCutover() {
        MigrationSession session = pool.start(Primary.TARGET, false);
        int group = pool.groupOf("a");
        pool.apply(group, new Command.SetTimeToLive(pool.table().number(), 1, "ttl"));
        Map<String, AttributeValue> expired = new TreeMap<>(item("a", "v").attributes());
        expired.put("ttl", new AttributeValue.N(BigDecimal.valueOf(NOW_MILLIS / 1_000 - 5)));
        pool.write(session, MigrationWrite.put(new Item(expired), 1));
        List<Bytes> positions =
                List.of(KeyCodec.of(pool.table()).encode(expired).position());
        Command sweep = new Command.DeleteExpired(
                pool.table().number(), NOW_MILLIS / 1_000, positions, LocalIndexes.of(pool.table(), Long.MAX_VALUE));

        assertThat(pool.apply(group, sweep)).isEqualTo(new Reply.Swept(0));

        pool.await(session.cutOver(NOW_MILLIS));
        assertThat(pool.apply(group, sweep)).isEqualTo(new Reply.Swept(1));
    }

    @Test
    void shouldSaveACheckpointWithoutChangingTheCatalogue() {
        MigrationSession session = pool.start(Primary.SOURCE, false);
        Catalogue before = pool.catalogue();
        MigrationCheckpoint checkpoint = new MigrationCheckpoint(MigrationProgress.NONE, new Bytes(new byte[100_000]));

        pool.await(session.save(checkpoint));

        assertThat(pool.catalogue()).isSameAs(before);
        assertThat(pool.claim().checkpoint()).isEqualTo(checkpoint);
    }

    @Test
    void shouldKeepGatesVersionsAndTheCheckpointInRaftSnapshots(@TempDir Path directory) {
        MigrationSession session = pool.start(Primary.SOURCE, false);
        MigrationCheckpoint checkpoint = new MigrationCheckpoint(MigrationProgress.NONE, new Bytes(new byte[] {1}));
        pool.await(session.save(checkpoint));
        pool.write(session, MigrationWrite.delete(item("a", "-"), 5));
        LoggedGroup catalogue = pool.groups.group(Replica.CATALOGUE);
        LoggedGroup group = pool.groups.group(pool.groupOf("a"));

        catalogue.sendSnapshot(directory);
        group.sendSnapshot(directory);

        pool.write(session, put("a", "older", 4));
        pool.put("a", "client");
        group.catchUp();
        Read item = new Read.GetItem(pool.putCommand("a", "-").write().key());
        assertThat(group.replicas().getLast().respond(item)).isEqualTo(new ReadReply.ItemIs(null));
        Read stored = new Read.GetMigrationCheckpoint(pool.table().number(), true);
        assertThat(catalogue.replicas().getLast().respond(stored))
                .isEqualTo(new ReadReply.MigrationCheckpointIs(checkpoint));
    }

    @Test
    void shouldRejectInvalidWritesAndCheckpointsBeforeTheyReachALog() {
        MigrationSession session = pool.start(Primary.SOURCE, false);
        Item withoutKey = new Item(Map.of("pk", new AttributeValue.S("a")));
        Bytes huge = new Bytes(new byte[MigrationCheckpoint.POSITION_MAX_BYTES + 1]);

        for (CompletionStage<?> action : List.of(
                session.write(List.of(put("a", "valid", 1), MigrationWrite.put(withoutKey, 2))),
                session.write(List.of(put("a", "v".repeat(ItemSize.ITEM_MAX_BYTES), 1))),
                session.get(List.of(withoutKey)),
                session.save(new MigrationCheckpoint(MigrationProgress.NONE, huge)))) {
            assertThatIllegalArgumentException().isThrownBy(() -> pool.await(action));
        }
        assertThat(pool.items()).isEmpty();
    }

    @Test
    void shouldDeleteManyLargeItemsInSeveralEntries() {
        MigrationSession session = pool.start(Primary.SOURCE, false);
        List<Item> large = IntStream.range(0, 14)
                .mapToObj(i -> new Item(Map.of(
                        "pk", new AttributeValue.S("a"),
                        "sk", new AttributeValue.S("s" + i),
                        "large", new AttributeValue.S("x".repeat(400_000)))))
                .toList();
        pool.await(session.write(
                large.stream().map(item -> MigrationWrite.put(item, 1)).toList()));
        long before = pool.groups.appliedIndex(pool.groupOf("a"));

        int won = pool.await(session.write(
                large.stream().map(item -> MigrationWrite.delete(item, 2)).toList()));

        assertThat(won).isEqualTo(14);
        assertThat(pool.groups.appliedIndex(pool.groupOf("a")) - before).isEqualTo(2);
        assertThat(pool.items()).isEmpty();
    }

    @Test
    void shouldFollowSplitsThatItsMemberDoesNotKnowYet() {
        MigrationSession session = pool.start(Primary.SOURCE, false);
        List<Item> items =
                IntStream.range(0, 300).mapToObj(i -> item("k" + i, "v" + i)).toList();

        splitUnnoticed(0, 0x4000);
        pool.await(session.write(
                items.stream().map(item -> MigrationWrite.put(item, 1)).toList()));
        splitUnnoticed(1, 0xC000);
        List<Item> found = pool.await(session.get(
                Stream.concat(items.stream(), Stream.of(item("absent", "-"))).toList()));
        splitUnnoticed(0, 0x2000);
        List<Item> scanned = new ArrayList<>();
        Bytes next = null;
        do {
            MigrationSession.Page page = pool.await(session.scan(next, 7));
            scanned.addAll(page.items());
            next = page.next();
        } while (next != null);

        assertThat(found.subList(0, 300)).isEqualTo(items);
        assertThat(found.getLast()).isNull();
        assertThat(scanned).containsExactlyInAnyOrderElementsOf(items);
    }

    private void splitUnnoticed(int group, int firstHash) {
        GroupLayout.Split split = pool.groups.divide(group, firstHash);
        pool.time.schedule(() -> pool.groups.report(split), 100);
    }

    @Test
    void shouldCaptureOnlyWhatClientsWriteAfterTheCutover() {
        MigrationSession session = pool.start(Primary.TARGET, true);
        pool.write(session, put("migrated", "v", 1));
        pool.await(session.cutOver(NOW_MILLIS));

        pool.put("written", "v");

        assertThat(pool.pending(pool.table().migration().reverseCapture()))
                .singleElement()
                .satisfies(change -> {
                    assertThat(change.cause()).isEqualTo(Change.Cause.CLIENT);
                    assertThat(ItemCodec.decode(change.newItem().array())).isEqualTo(item("written", "v"));
                });
    }

    @Test
    void shouldFinishARollbackOnlyWhenPreparedTransactionsHaveReachedTheSource() {
        MigrationSession session = pool.start(Primary.TARGET, true);
        pool.await(session.cutOver(NOW_MILLIS));
        int group = pool.groupOf("a");
        Transaction transaction = new Transaction(new UUID(1, 1), 1 - group, List.of(0, 1), 0, null);
        pool.apply(group, new Command.PrepareTransaction(transaction, List.of(pool.putCommand("a", "prepared"))));
        assertThat(pool.await(session.isReverseDrained()))
                .as("while it is open")
                .isFalse();

        pool.declare(migration(Primary.SOURCE, true));

        assertThat(pool.put("b", "from a stale member")).isEqualTo(PROTECTED);
        assertThat(pool.await(session.isReverseDrained()))
                .as("while an item is locked")
                .isFalse();
        pool.apply(group, new Command.FinishTransaction(transaction.id(), true));
        assertThatThrownBy(() -> pool.await(session.finishRollback())).isInstanceOf(Groups.UnavailableException.class);
        pool.deliverReverse();
        pool.await(session.finishRollback());
        assertThat(pool.items()).isEqualTo(Map.of("a", "prepared"));
        assertThatThrownBy(() -> pool.write(session, put("a", "from before the cutover", 1)))
                .isInstanceOf(MigrationFencedException.class);
        assertThat(pool.write(pool.claim(), put("a", "from the source", 1))).isEqualTo(1);
    }

    @Test
    void shouldKeepTheBacklogWhenARollbackIsAbortedAndCaptureAgainAfterASecondCutover() {
        MigrationSession session = pool.start(Primary.TARGET, true);
        pool.await(session.cutOver(NOW_MILLIS));
        pool.put("a", "v");
        pool.declare(migration(Primary.SOURCE, true));

        pool.declare(migration(Primary.TARGET, true));

        pool.put("b", "v");
        assertThat(pool.pending(pool.table().migration().reverseCapture())).hasSize(2);
        pool.declare(migration(Primary.SOURCE, true));
        pool.deliverReverse();
        pool.await(session.finishRollback());
        pool.await(pool.start(Primary.TARGET, true).cutOver(NOW_MILLIS));
        pool.put("c", "v");
        assertThat(pool.pending(pool.table().migration().reverseCapture())).hasSize(1);
    }
}
