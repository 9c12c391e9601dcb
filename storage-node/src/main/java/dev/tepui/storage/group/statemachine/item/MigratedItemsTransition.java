package dev.tepui.storage.group.statemachine.item;

import dev.tepui.storage.group.statemachine.state.ApplyContext;
import dev.tepui.storage.group.statemachine.state.Overlay;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.statemachine.state.TableStatistics;
import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.ReadView;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.changelog.Change.Cause;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.encoding.MigrationCodec;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.encoding.TransactionLayout;
import dev.tepui.storage.model.index.ItemVersion;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.migration.MigrationGate;
import dev.tepui.storage.model.migration.MigrationVersion;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * Applies a data group's commands for live migration. The {@link MigrationVersion} of an item or of its deletion is
 * stored like an item, under its own table number, so it follows the item through splits and snapshots.
 */
public record MigratedItemsTransition(Shard shard, ItemTransition items, ChangeTransition changes, ItemLocks locks) {

    /** The size of the replaced items at which an entry ends early, because they are copied into change records. */
    private static final int OLD_ITEMS_MAX_BYTES = 4 << 20;

    /** The reader fetches the items of a page at once, and their sizes are unknown. */
    private static final int MARKED_PER_PAGE = 100;

    private static final int SCANNED_PER_PAGE = 20_000;

    private static final Bytes NO_KEY = new Bytes(new byte[0]);

    public Reply apply(Command.OfMigratedItems command, ApplyContext step) {
        return switch (command) {
            case Command.GateTable gate -> gate(gate, step);
            case Command.MigrateItems migrate -> migrate(migrate, step);
        };
    }

    /** Applies the captures and the gate of one version of a table's consumers. */
    private Reply gate(Command.GateTable command, ApplyContext step) {
        int table = command.capture().table();
        boolean isNewer = command.capture().version()
                > changes.captures(step.before(), table).version();
        Reply reply = changes.capture(command.capture(), step);
        Overlay now = new Overlay(step.before());
        now.add(step.writes());
        TableStatistics statistics = TableStatistics.of(now, shard.group(), table);
        boolean isKept = !isNewer || statistics.dropped() || command.onlyIfAbsent() && statistics.gate() != null;
        if (!isKept && !Objects.equals(statistics.gate(), command.gate())) {
            byte[] gated = statistics.withGate(command.gate()).encode();
            step.writes().put(Family.STATISTICS, StoreLayout.statistics(shard.group(), table), gated);
        }
        return reply;
    }

    /** Applies the captures of a table that has no migration, or no longer has one. */
    public Reply capture(Command.CaptureTable command, ApplyContext step) {
        return gate(new Command.GateTable(command, null, false), step);
    }

    private Reply migrate(Command.MigrateItems command, ApplyContext step) {
        TableStatistics statistics = TableStatistics.of(step.before(), shard.group(), command.table());
        if (!statistics.isOpen()) {
            return new Reply.NoSuchTable();
        }
        MigrationGate gate = statistics.gate();
        if (gate == null || !gate.admits(command.epoch())) {
            return new Reply.Rejected(
                    Reply.Rejected.Kind.RESOURCE_IN_USE,
                    "The table accepts no migration writes of epoch " + command.epoch());
        }
        Overlay now = new Overlay(step.before());
        List<Integer> waiting = new ArrayList<>();
        int taken = 0;
        long oldBytes = 0;
        for (int i = 0; i < command.items().size(); i++) {
            Command.MigratedItem item = command.items().get(i);
            ItemKey key = new ItemKey(command.table(), item.hash(), item.key());
            if (oldBytes >= OLD_ITEMS_MAX_BYTES || locks.isLocked(now, key)) {
                waiting.add(i);
                continue;
            }
            ApplyContext one = new ApplyContext(
                    new Position(step.index(), taken), step.atMillis(), Cause.MIGRATION, now, new WriteBatch());
            if (tryAdvanceVersion(gate, command.epoch(), item, one)) {
                ItemVersion written =
                        ItemVersion.of(item.item() == null ? null : item.item().array());
                if (items.replace(key, written, command.indexes(), one) instanceof Reply.Written done) {
                    oldBytes += done.footprint().oldBytes();
                }
                now.add(one.writes());
                taken++;
            }
        }
        step.writes().addAll(now.toBatch());
        return new Reply.Replicated(waiting, taken, 0);
    }

    private static boolean tryAdvanceVersion(
            MigrationGate gate, long epoch, Command.MigratedItem item, ApplyContext step) {
        byte[] key = StoreLayout.item(gate.versionsNumber(), item.hash(), item.key());
        byte[] value = step.before().get(Family.ITEMS, key);
        MigrationVersion stored = value == null ? null : MigrationCodec.decodeVersion(value);
        MigrationVersion version = new MigrationVersion(epoch, item.sequence());
        boolean wins =
                version.replaces(stored) && !(gate.marksWrites() && gate.mark().equals(stored));
        if (wins && item.sequence() != MigrationVersion.UNORDERED) {
            step.writes().put(Family.ITEMS, key, MigrationCodec.encode(version));
        }
        return wins;
    }

    /** Records that a client or the time to live has written an item, if the gate requires it. */
    static void mark(MigrationGate gate, ItemKey key, WriteBatch writes) {
        if (gate.marksWrites()) {
            writes.put(
                    Family.ITEMS,
                    StoreLayout.item(gate.versionsNumber(), key.hash(), key.key()),
                    MigrationCodec.encode(gate.mark()));
        }
    }

    /** Lists the positions of marked items from an unchanging view. The group must own the first position. */
    public ReadReply marked(Read.GetMarkedItems read, ReadView view) {
        MigrationGate gate =
                TableStatistics.of(view, shard.group(), read.table()).gate();
        if (gate == null) {
            return new ReadReply.NoSuchTable();
        }
        List<Bytes> marked = new ArrayList<>();
        try (Cursor cursor = view.scan(
                Family.ITEMS,
                StoreLayout.itemAt(gate.versionsNumber(), read.from()),
                StoreLayout.itemsFrom(gate.versionsNumber(), shard.lastHash() + 1),
                true)) {
            for (int scanned = 1; cursor.next(); scanned++) {
                byte[] key = cursor.key();
                Bytes position = new Bytes(Arrays.copyOfRange(key, StoreLayout.TABLE_BYTES, key.length));
                if (gate.mark().equals(MigrationCodec.decodeVersion(cursor.value()))) {
                    marked.add(position);
                }
                if (marked.size() == MARKED_PER_PAGE || scanned == SCANNED_PER_PAGE) {
                    return new ReadReply.Page(marked, position, 0);
                }
            }
        }
        return new ReadReply.Page(marked, null, 0);
    }

    /** Serves a read from an unchanging view. */
    public ReadReply state(Read.GetMigrationState read, ReadView view) {
        int group = shard.group();
        int table = read.table();
        TableStatistics statistics = TableStatistics.of(view, group, table);
        if (statistics.dropped()) {
            return new ReadReply.NoSuchTable();
        }
        Capture capture = changes.captures(view, table).find(read.capture());
        return new ReadReply.MigrationStateIs(
                statistics.gate(),
                !isEmpty(
                        view,
                        Family.ITEMS,
                        StoreLayout.itemsFrom(table, shard.firstHash()),
                        StoreLayout.itemsFrom(table, shard.lastHash() + 1)),
                !isEmpty(
                        view,
                        Family.TRANSACTIONS,
                        TransactionLayout.lock(group, table, 0, NO_KEY),
                        TransactionLayout.lock(group, table + 1, 0, NO_KEY)),
                capture != null
                        && capture.isDelivered()
                        && isEmpty(
                                view,
                                Family.CHANGES,
                                StoreLayout.changesAfter(
                                        group, table, capture.progress().passed()),
                                StoreLayout.changesEnd(group, table)));
    }

    private static boolean isEmpty(ReadView view, Family family, byte[] from, byte[] to) {
        try (Cursor cursor = view.scan(family, from, to, true)) {
            return !cursor.next();
        }
    }
}
