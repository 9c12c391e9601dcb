package dev.tepui.storage.group.statemachine.item;

import dev.tepui.storage.group.statemachine.state.ApplyContext;
import dev.tepui.storage.group.statemachine.state.GroupTime;
import dev.tepui.storage.group.statemachine.state.HashOwnership;
import dev.tepui.storage.group.statemachine.state.PointView;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.statemachine.state.TableStatistics;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.ReadView;
import dev.tepui.storage.model.changelog.ArchiveProgress;
import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.changelog.Captures;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Change.Kind;
import dev.tepui.storage.model.changelog.Images;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.ChangeCodec;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.index.ItemVersion;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.region.VersioningSettings;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Maintains a group's change log: appends item changes, tracks the captures of its consumers, and trims old records.
 *
 * @param begin the position up to which changes are in the parent group
 */
public record ChangeTransition(Shard shard, int group, Position begin, GroupTime time, ArchiveRecords archives) {
    public ChangeTransition(HashOwnership ownership) {
        this(
                ownership.shard(),
                ownership.shard().group(),
                ownership.begin(),
                new GroupTime(ownership.shard().group()),
                new ArchiveRecords(ownership.shard().group()));
    }

    /**
     * Records the change of an item from {@code old} to {@code item}. Returns false if the item is unchanged or the
     * table is not captured.
     */
    boolean record(ApplyContext step, Images images, ItemKey key, ItemVersion old, ItemVersion item) {
        if (images == null || old.isSameAs(item)) {
            return false;
        }
        Position position = step.position();
        Change change = new Change(
                position,
                step.atMillis(),
                !old.exists() ? Kind.INSERT : item.exists() ? Kind.MODIFY : Kind.REMOVE,
                step.cause(),
                key.hash(),
                key.key(),
                old.returnedIf(images.oldItem()),
                item.returnedIf(images.newItem()),
                afterMillis(step),
                step.origin());
        put(step, key.table(), change);
        return true;
    }

    /** Records the current version of an item that has not changed. */
    void recordPresent(ApplyContext step, ItemKey key, boolean exists, Bytes itemOrNull) {
        Change change = new Change(
                step.position(),
                step.atMillis(),
                exists ? Kind.INSERT : Kind.REMOVE,
                Change.Cause.BACKFILL,
                key.hash(),
                key.key(),
                null,
                itemOrNull,
                afterMillis(step));
        put(step, key.table(), change);
    }

    private long afterMillis(ApplyContext step) {
        return step.afterMillis() == ApplyContext.GROUPS_TIME ? time.of(step.before()) : step.afterMillis();
    }

    public Reply capture(Command.CaptureTable command, ApplyContext step) {
        TableStatistics statistics = TableStatistics.of(step.before(), group, command.table());
        if (statistics.dropped()) {
            return new Reply.NoSuchTable();
        }
        Captures before = captures(step.before(), command.table());
        Captures after = before.reconciledWith(command.version(), command.wishes(), Position.endOf(step.index()));
        save(step, command.table(), before, after);
        archives.keepOnly(step, command.table(), after);
        VersioningSettings stamping = command.version() > before.version() ? command.stamping() : statistics.stamping();
        TableStatistics reported = statistics.with(after.images(), stamping);
        if (!reported.equals(statistics)) {
            step.writes().put(Family.STATISTICS, StoreLayout.statistics(group, command.table()), reported.encode());
        }
        return new Reply.Done();
    }

    public Reply pass(Command.PassChanges command, ApplyContext step) {
        return change(step, command.table(), captures -> captures.withDelivered(command.capture(), command.upTo()));
    }

    /** Records that a table's changes are in the object store up to a position. */
    void markArchived(ArchiveProgress progress, ApplyContext step) {
        String capture = ArchiveProgress.captureOf(progress.archive());
        change(
                step,
                progress.table(),
                captures -> captures.withoutFailure(capture).withDelivered(capture, progress.copied()));
    }

    /** Moves an archive's capture to this entry, unless it has advanced or ended. Its failure stays recorded. */
    boolean trySkip(Command.SkipBacklog skip, ApplyContext step) {
        Captures before = captures(step.before(), skip.table());
        Capture capture = before.find(ArchiveProgress.captureOf(skip.archive()));
        if (capture == null
                || !capture.isDelivered()
                || !capture.progress().passed().equals(skip.passed())) {
            return false;
        }
        save(
                step,
                skip.table(),
                before,
                before.withDelivered(capture.name(), Position.endOf(step.index()))
                        .withFailure(capture.name(), capture.progress().failure()));
        return true;
    }

    public Reply recordFailure(Command.NoteFailure command, ApplyContext step) {
        return change(step, command.table(), captures -> captures.withFailure(command.capture(), command.reason()));
    }

    public Reply reopen(Command.ReopenTable command, ApplyContext step) {
        for (int number = command.table(); number < command.table() + command.numbers(); number++) {
            TableStatistics statistics = TableStatistics.of(step.before(), group, number);
            if (!statistics.isOpen() && !statistics.lacksItems()) {
                step.writes()
                        .put(
                                Family.STATISTICS,
                                StoreLayout.statistics(group, number),
                                statistics.with(TableStatistics.Access.OPEN).encode());
            }
        }
        return change(step, command.table(), captures -> captures.withoutClosed(command.captures()));
    }

    Reply resend(Command.Resend command, ApplyContext step) {
        return change(
                step,
                command.table(),
                captures -> captures.withRestarted(command.capture(), command.passed(), Position.endOf(step.index())));
    }

    private Reply change(ApplyContext step, int table, UnaryOperator<Captures> change) {
        if (TableStatistics.of(step.before(), group, table).dropped()) {
            return new Reply.NoSuchTable();
        }
        Captures before = captures(step.before(), table);
        save(step, table, before, change.apply(before));
        return new Reply.Done();
    }

    /** Records items as they are before this entry; every later write has a later record. */
    public Reply recordItems(Command.RecordItems command, ApplyContext step) {
        int table = command.table();
        TableStatistics statistics = TableStatistics.of(step.before(), group, table);
        if (statistics.dropped()) {
            return new Reply.NoSuchTable();
        }
        Captures before = captures(step.before(), table);
        Capture capture = before.find(command.capture());
        if (capture == null
                || !capture.isDelivered()
                || !command.after().equals(capture.progress().recorded())) {
            return new Reply.Done();
        }
        List<Bytes> places = command.places();
        int recorded =
                recordPresent(step, statistics, keysAt(table, places), capture.backfillsImages(), command.maxBytes());
        Bytes through = recorded == places.size() ? command.through() : places.get(recorded - 1);
        save(step, table, before, before.withRecorded(command.capture(), through, Position.endOf(step.index())));
        return new Reply.Done();
    }

    /** Records the current versions of items so that they are sent to other regions again. */
    void recordForResend(ApplyContext step, TableStatistics statistics, Command.RepeatItems command) {
        if (statistics.images() != null) {
            recordPresent(
                    step, statistics, keysAt(command.table(), command.places()), false, Command.RecordItems.UNLIMITED);
        }
    }

    /**
     * Records items until they exceed {@code maxBytes}, and returns the number of keys that it has passed. Records
     * without item images are for other regions, which must also learn of deletions.
     */
    private int recordPresent(
            ApplyContext step, TableStatistics statistics, List<ItemKey> keys, boolean withItems, int maxBytes) {
        VersionTimestamps stamps = new VersionTimestamps(statistics.stamping());
        int ordinal = 0;
        int passed = 0;
        long bytes = 0;
        while (passed < keys.size() && bytes <= maxBytes) {
            ItemKey key = keys.get(passed++);
            // The store holds other groups' items, too.
            if (shard.owns(key)) {
                byte[] item = step.before().get(Family.ITEMS, StoreLayout.item(key.table(), key.hash(), key.key()));
                bytes += item == null ? 0 : item.length;
                if (item != null || !withItems && stamps.stored(step.before(), key) != null) {
                    Position position = new Position(step.index(), ordinal++);
                    ApplyContext one =
                            new ApplyContext(position, step.atMillis(), step.cause(), step.before(), step.writes());
                    recordPresent(one, key, item != null, withItems ? new Bytes(item) : null);
                }
            }
        }
        return passed;
    }

    private static List<ItemKey> keysAt(int table, List<Bytes> places) {
        return places.stream().map(place -> ItemKey.at(table, place)).toList();
    }

    private void put(ApplyContext step, int table, Change change) {
        step.writes()
                .put(Family.CHANGES, StoreLayout.change(group, table, change.position()), ChangeCodec.encode(change));
    }

    public Reply trim(Command.TrimChanges command, ApplyContext step) {
        if (TableStatistics.of(step.before(), group, command.table()).dropped()) {
            return new Reply.NoSuchTable();
        }
        Captures before = captures(step.before(), command.table());
        Captures after = before.trimmedTo(command.upTo());
        if (after != before) {
            // This may trim less than requested, because a consumer may not have received everything.
            step.writes()
                    .deleteRange(
                            Family.CHANGES,
                            StoreLayout.changesAfter(group, command.table(), before.trimmed()),
                            StoreLayout.changesAfter(group, command.table(), after.trimmed()));
            save(step, command.table(), before, after);
        }
        return new Reply.Done();
    }

    /** Removes all change log state of a dropped table. */
    void drop(ApplyContext step, int table) {
        // A range tombstone slows down every later read, so skip it if the table never had a capture.
        if (step.before().get(Family.CHANGES, StoreLayout.captures(group, table)) != null) {
            step.writes()
                    .deleteRange(
                            Family.CHANGES, StoreLayout.captures(group, table), StoreLayout.changesEnd(group, table));
            archives.keepOnly(step, table, Captures.NONE);
        }
    }

    private void save(ApplyContext step, int table, Captures before, Captures after) {
        if (!after.equals(before)) {
            BinaryWriter out = new BinaryWriter(128);
            ChangeCodec.putCaptures(out, after);
            step.writes().put(Family.CHANGES, StoreLayout.captures(group, table), out.toByteArray());
        }
    }

    /** Returns the captures of a table in a view. */
    public Captures captures(ReadView view, int table) {
        return captures((PointView) view::get, table);
    }

    Captures captures(PointView view, int table) {
        byte[] value = view.get(Family.CHANGES, StoreLayout.captures(group, table));
        if (value == null) {
            return Captures.NONE;
        }
        BinaryReader in = new BinaryReader(value);
        Captures captures = ChangeCodec.getCaptures(in);
        in.expectEnd();
        return begin.equals(Position.START) ? captures : captures.takenOverAt(begin);
    }
}
