package dev.tepui.storage.model.command;

import dev.tepui.storage.model.changelog.ArchiveGap;
import dev.tepui.storage.model.changelog.ArchiveProgress;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.encoding.BackupCodec;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.ChangeCodec;
import dev.tepui.storage.model.encoding.IndexCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.Bytes;
import java.util.List;

/**
 * Encodes and decodes the archiving commands and replies, as part of the format that {@link CommandCodec} describes.
 */
public final class ArchiveCommandCodec {

    /** A marker in place of the table number. It is followed by the gaps and then by the usual progress fields. */
    private static final int WITH_GAPS = -1;

    /** A marker that precedes {@link #WITH_GAPS}, and is followed by the skipped range. From pool version 16. */
    private static final int WITH_SKIP = -2;

    private ArchiveCommandCodec() {}

    static void put(BinaryWriter out, Command.OfArchiving command) {
        switch (command) {
            case Command.MarkTime(var atMillis) ->
                CommandKind.MARK_TIME.put(out).putVarint(atMillis);
            case Command.NoteArchived(var progress) -> putAll(CommandKind.NOTE_ARCHIVED.put(out), progress);
            case Command.NoteGaps(var table, var archive, var gaps, var inspected) -> {
                boolean isPlain = inspected.equals(Position.START);
                CommandKind kind = isPlain ? CommandKind.NOTE_GAPS : CommandKind.NOTE_GAPS_UP_TO;
                BackupCodec.putGaps(kind.put(out).putInt(table).putString(archive), gaps);
                if (!isPlain) {
                    ChangeCodec.putPosition(out, inspected);
                }
            }
            case Command.SkipBacklog(var table, var archive, var passed, var idleUpTo) -> {
                ChangeCodec.putPosition(
                        CommandKind.SKIP_BACKLOG.put(out).putInt(table).putString(archive), passed);
                ChangeCodec.putPosition(out, idleUpTo);
            }
            case Command.LoadItems(var table, var items, var indexes) -> {
                CommandKind.LOAD_ITEMS.put(out).putInt(table).putVarint(items.size());
                for (Command.LoadedItem item : items) {
                    out.putShort(item.hash())
                            .putBytes(item.key().array())
                            .putBytes(item.item().array());
                }
                IndexCodec.putIndexes(out, indexes);
            }
            case Command.LoadRun(var table, var number, var range, var items, var indexes, var sortedPercent) -> {
                CommandKind.LOAD_RUN.put(out).putInt(table).putInt(number);
                out.putBytes(range.from().array()).putBytes(range.to().array()).putBytes(items.array());
                IndexCodec.putIndexes(out, indexes);
                out.putByte(sortedPercent);
            }
        }
    }

    static Command get(CommandKind kind, BinaryReader in) {
        return switch (kind) {
            case MARK_TIME -> new Command.MarkTime(in.getVarint());
            case NOTE_ARCHIVED -> new Command.NoteArchived(getAll(in));
            case NOTE_GAPS -> new Command.NoteGaps(in.getInt(), in.getString(), BackupCodec.getGaps(in));
            case NOTE_GAPS_UP_TO ->
                new Command.NoteGaps(in.getInt(), in.getString(), BackupCodec.getGaps(in), ChangeCodec.getPosition(in));
            case SKIP_BACKLOG ->
                new Command.SkipBacklog(
                        in.getInt(), in.getString(), ChangeCodec.getPosition(in), ChangeCodec.getPosition(in));
            case LOAD_ITEMS ->
                new Command.LoadItems(
                        in.getInt(),
                        in.getList(source -> new Command.LoadedItem(
                                source.getShort(), new Bytes(source.getBytes()), new Bytes(source.getBytes()))),
                        IndexCodec.getIndexes(in));
            case LOAD_RUN ->
                new Command.LoadRun(
                        in.getInt(),
                        in.getInt(),
                        new KeyCodec.Range(new Bytes(in.getBytes()), new Bytes(in.getBytes())),
                        new Bytes(in.getBytes()),
                        IndexCodec.getIndexes(in),
                        in.getByte());
            default -> throw kind.unexpected("command");
        };
    }

    private static void putAll(BinaryWriter out, List<ArchiveProgress> all) {
        out.putList(all, progress -> put(out, progress));
    }

    private static List<ArchiveProgress> getAll(BinaryReader in) {
        return in.getList(ArchiveCommandCodec::getProgress);
    }

    /** Appends an archive's progress in the format in which groups store it. */
    public static BinaryWriter put(BinaryWriter out, ArchiveProgress progress) {
        if (!progress.skipped().equals(ArchiveProgress.Skip.NONE)) {
            ChangeCodec.putPosition(out.putInt(WITH_SKIP), progress.skipped().after());
            ChangeCodec.putPosition(out, progress.skipped().upTo());
        }
        if (!progress.gaps().isEmpty()) {
            BackupCodec.putGaps(out.putInt(WITH_GAPS), progress.gaps());
        }
        ChangeCodec.putPosition(out.putInt(progress.table()).putString(progress.archive()), progress.copied());
        return out.putVarint(progress.firstMillis())
                .putVarint(progress.lastMillis())
                .putVarint(progress.items())
                .putVarint(progress.bytes());
    }

    /** Reads what {@link #put(BinaryWriter, ArchiveProgress)} wrote. */
    public static ArchiveProgress getProgress(BinaryReader in) {
        int first = in.getInt();
        ArchiveProgress.Skip skipped = ArchiveProgress.Skip.NONE;
        if (first == WITH_SKIP) {
            skipped = new ArchiveProgress.Skip(ChangeCodec.getPosition(in), ChangeCodec.getPosition(in));
            first = in.getInt();
        }
        List<ArchiveGap> gaps = first == WITH_GAPS ? BackupCodec.getGaps(in) : List.of();
        return new ArchiveProgress(
                first == WITH_GAPS ? in.getInt() : first,
                in.getString(),
                ChangeCodec.getPosition(in),
                in.getVarint(),
                in.getVarint(),
                in.getVarint(),
                in.getVarint(),
                gaps,
                skipped);
    }

    static void put(BinaryWriter out, ReadReply.TimeIs time) {
        out.putVarint(time.index())
                .putVarint(time.millis())
                .putList(time.prepared(), id -> TransactionCodec.putId(out, id));
    }

    static ReadReply getTime(BinaryReader in) {
        return new ReadReply.TimeIs(in.getVarint(), in.getVarint(), in.getList(TransactionCodec::getId));
    }

    static void put(BinaryWriter out, ReadReply.ArchivesAre archives) {
        putAll(out, archives.archives());
    }

    static ReadReply getArchives(BinaryReader in) {
        return new ReadReply.ArchivesAre(getAll(in));
    }
}
