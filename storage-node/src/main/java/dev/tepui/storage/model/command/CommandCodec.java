package dev.tepui.storage.model.command;

import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.encoding.AttributeListCodec;
import dev.tepui.storage.model.encoding.BackupCodec;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.ChangeCodec;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.model.encoding.IndexCodec;
import dev.tepui.storage.model.encoding.PlacementCodec;
import dev.tepui.storage.model.encoding.ScalingCodec;
import dev.tepui.storage.model.encoding.StampCodec;
import dev.tepui.storage.model.encoding.TableCodec;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.region.Stamping;
import dev.tepui.storage.model.scaling.ScalableDimension;
import dev.tepui.storage.model.scaling.ScalableTarget;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;

/**
 * Requests and replies as bytes: what is in the log and what nodes send each other; for reads see {@link ReadCodec}.
 * Strict: an unknown version or kind, a cut-off or anything left over is an {@link EncodingException} that names it.
 *
 * <pre>
 * request     01 · id 16 · base index varint · time 8 [· 35 · client's request 16 · attempt varint] · kind · fields
 *   1 PutItem, 2 DeleteItem, 3 DropTable, 4 DeclareTable, 5 BeginDeleteTable, 6 RemoveTable, 7 UpdateItem,
 *   8 ChangeTable, 9 CaptureTable, 10 TrimChanges, 11 SettleConsumers, 12 ForgetStreams, 13 SetTimeToLive,
 *   14 IndexExpiries, 15 DeleteExpired, 16 PassChanges, 17 RecordItems, 18 ChangeIndex, 19 FinishIndex,
 *   20 PrepareTransaction, 21 CommitTransaction, 22 FinishTransaction, 23 SettleTimeToLive, 24 SetSweeps,
 *   25 ForgetTransactions, 26 CheckItem, 27 ClaimTokens, 28 CancelTransaction, 29 PlacePool,
 *   30 MoveGroup, 31 NoteArrival, 32 NoteFailure, 33 RaiseVersion, 36 LookAtTable,
 *   37 as 35, then key of a fence 16 · token varint, 38 IfTableIs, then another one,
 *   40 another kind of a write of an item, by DynamoDB's rules, 41 WriteItems, 42 hash and key, fields of 14,
 *   50 MarkTime, 51 NoteArchived, 52 LoadItems, 53 a moment varint, then 21 or 22,
 *   54 NoteGaps, 55 FinishBackup with ends, 56 NoteCrash,
 *   60 BeginBackup, 61 FinishBackup, 62 KeepBackups, 63 RemoveBackup,
 *   64 BeginJob, 65 FinishPart, 66 FinishJob, 67 ForgetJobs, 68 RestartBackups, 69 HoldUpJob,
 *   70 BeginSplit, 71 SplitGroup, 72 FinishSplit, 73 OfAllGroups, then another one,
 *   80 ReplaceTarget, 81 DeclareScaledTable, 82 SetQuotas,
 *   90 Stamping, then the fields of 9, 91 ReplicateItems, 92 RepeatItems, 93 ForgetStamps, 94 SendAnew,
 *   100 BeginStamps, 101 ReplaceReplicas, 110 KeepAttributeList
 * reply       01 · kind · fields
 *   1 Done, 2 NoSuchTable, 3 AppliedEarlier, 4 Expired, 5 TableIs, 6 Refused, 7 Written, 8 ConditionFailed,
 *   9 TransactionConflict, 10 Prepared, 11 Decided, 12 Repeated, 13 Swept, 14 TokenRefused, 15 BeganTooEarly,
 *   41 WrittenAll, 50 a moment varint, then 10, 11 or 12, 60 BackupIs, 61 JobIs, 70 Moved, 71 SplitAt,
 *   90 Replicated
 * </pre>
 *
 * Fields are in the order of the records. In the log: never change; a new layout takes a new kind or version.
 */
public final class CommandCodec {
    private static final int VERSION = 1;

    /** Before a reply about a transaction of which is known when it took place. */
    private static final int AFTER = 50;

    /** Several writes, and what became of them. */
    private static final int WRITE_ITEMS = 41;

    /** IndexExpiries of items behind another one. */
    private static final int BEHIND = 42;

    /** CaptureTable of a table that other regions have. */
    private static final int STAMPED = 90;

    private static final int REPLICATED = 90;

    private CommandCodec() {}

    /** A request as it is in the log. */
    public static byte[] encode(Request request) {
        UUID id = request.id();
        BinaryWriter out = new BinaryWriter(64 + payloadBytes(request.command()))
                .putByte(VERSION)
                .putLong(id.getMostSignificantBits())
                .putLong(id.getLeastSignificantBits())
                .putVarint(request.baseIndex())
                .putLong(request.atMillis());
        if (request.attempt() != null) {
            request.attempt().put(out);
        }
        put(out, request.command());
        return out.toByteArray();
    }

    static void put(BinaryWriter out, Command command) {
        switch (command) {
            case Command.OfItem ofItem -> ItemCommandCodec.put(out, ofItem);
            case Command.WriteItems(var writes) -> ItemCommandCodec.putAll(out.putByte(WRITE_ITEMS), writes);
            case Command.OfTransaction ofTransaction -> TransactionCodec.put(out, ofTransaction);
            case Command.ReplaceTarget replace -> putReplacement(out.putByte(80), replace);
            case Command.DeclareScaledTable declare -> put(out.putByte(81), declare);
            case Command.OfSplitting ofSplitting -> SplittingCodec.put(out, ofSplitting);
            case Command.OfArchiving ofArchiving -> ArchivingCodec.put(out, ofArchiving);
            case Command.OfBackups ofBackups -> BackupsCodec.put(out, ofBackups);
            case Command.OfJoining ofJoining -> JoiningCodec.put(out, ofJoining);
            case Command.OfRegions ofRegions -> RegionsCodec.put(out, ofRegions);
            case Command.DropTable(var table, var numbers) ->
                out.putByte(3).putInt(table).putVarint(numbers);
            case Command.DeclareTable declare -> put(out.putByte(4), declare);
            case Command.BeginDeleteTable(var name, var resource) ->
                out.putByte(5).putString(name).putOptionalString(resource);
            case Command.RemoveTable(var table) -> out.putByte(6).putInt(table);
            case Command.IfTableIs pinned -> putPinned(out.putByte(38), pinned);
            case Command.LookAtTable(var name) -> out.putByte(36).putString(name);
            case Command.ChangeTable change -> putChange(out.putByte(8), change);
            case Command.CaptureTable capture -> putCapture(out, capture);
            case Command.TrimChanges(var table, var upTo) ->
                ChangeCodec.putPosition(out.putByte(10).putInt(table), upTo);
            case Command.PassChanges(var table, var capture, var upTo) ->
                ChangeCodec.putPosition(out.putByte(16).putInt(table).putString(capture), upTo);
            case Command.NoteFailure(var table, var capture, var reason) ->
                out.putByte(32).putInt(table).putString(capture).putString(reason);
            case Command.RecordItems(var table, var capture, var after, var places, var through) -> {
                out.putByte(17).putInt(table).putString(capture).putBytes(after.array());
                putAll(out, places);
                out.putOptional(through);
            }
            case Command.ChangeIndex(var index, var source, var upTo, var changes) -> {
                ChangeCodec.putPosition(out.putByte(18).putInt(index).putInt(source), upTo);
                out.putVarint(changes.size());
                changes.forEach(change -> putEntryChange(out, change));
            }
            case Command.FinishIndex(var table, var index) ->
                out.putByte(19).putInt(table).putInt(index);
            case Command.SettleConsumers(var table, var version) ->
                out.putByte(11).putInt(table).putVarint(version);
            case Command.ForgetStreams(var table, var labels) ->
                putStrings(out.putByte(12).putInt(table), labels);
            case Command.SetTimeToLive(var table, var version, var attribute) ->
                out.putByte(13).putInt(table).putVarint(version).putOptionalString(attribute);
            case Command.IndexExpiries index -> putExpiries(out, index);
            case Command.DeleteExpired(var table, var nowSeconds, var positions, var indexes) -> {
                putAll(out.putByte(15).putInt(table).putVarint(nowSeconds), positions);
                IndexCodec.putIndexes(out, indexes);
            }
            case Command.SettleTimeToLive(var table, var version) ->
                out.putByte(23).putInt(table).putVarint(version);
            case Command.SetSweeps(var sweeps) -> TableCodec.putSweeps(out.putByte(24), sweeps);
            case Command.SetQuotas(var quotas) -> ScalingCodec.putQuotas(out.putByte(82), quotas);
            case Command.PlacePool(var members, var cells, var groups) ->
                PlacementCodec.putMembers(out.putByte(29), members)
                        .putVarint(cells)
                        .putVarint(groups);
            case Command.MoveGroup(var group, var cell) ->
                out.putByte(30).putInt(group).putVarint(cell);
            case Command.NoteArrival(var group, var cell) ->
                out.putByte(31).putInt(group).putVarint(cell);
            case Command.RaiseVersion(var version) -> out.putByte(33).putVarint(version);
            case Command.KeepAttributeList(var list, var maxBytes) ->
                AttributeListCodec.put(out.putByte(110), list).putVarint(maxBytes);
        }
    }

    private static void putPinned(BinaryWriter out, Command.IfTableIs pinned) {
        put(out.putString(pinned.name()).putString(pinned.id()), pinned.command());
    }

    private static void putChange(BinaryWriter out, Command.ChangeTable change) {
        TableCodec.putChange(out.putString(change.name()), change.change());
        out.putLong(change.nowMillis());
    }

    private static void putReplacement(BinaryWriter out, Command.ReplaceTarget replace) {
        out.putString(replace.of().text());
        for (ScalableTarget target : Arrays.asList(replace.before(), replace.after())) {
            out.putBoolean(target != null);
            if (target != null) {
                ScalingCodec.put(out, target);
            }
        }
    }

    private static void put(BinaryWriter out, Command.DeclareScaledTable declare) {
        put(out, declare.table());
        out.putVarint(declare.targets().size());
        declare.targets().forEach(target -> ScalingCodec.put(out, target));
    }

    private static ScalableTarget getTarget(BinaryReader in) {
        return in.getBoolean() ? ScalingCodec.get(in) : null;
    }

    static void put(BinaryWriter out, Command.DeclareTable declare) {
        TableCodec.putDefinition(out, declare.definition());
        TableCodec.putSinks(out, declare.sinks());
        out.putOptionalString(declare.resource()).putString(declare.id()).putLong(declare.nowMillis());
    }

    static Command.DeclareTable getDeclaration(BinaryReader in) {
        return new Command.DeclareTable(
                TableCodec.getDefinition(in),
                TableCodec.getSinks(in),
                in.getOptionalString(),
                in.getString(),
                in.getLong());
    }

    /** The opposite of {@link #encode(Request)}. */
    public static Request decodeRequest(byte[] bytes) {
        BinaryReader in = open(bytes, "request");
        UUID id = new UUID(in.getLong(), in.getLong());
        long baseIndex = in.getVarint();
        long atMillis = in.getLong();
        int first = in.getByte();
        Attempt attempt = Attempt.get(first, in);
        Command command = get(attempt == null ? first : in.getByte(), in);
        in.expectEnd();
        return new Request(id, baseIndex, atMillis, attempt, command);
    }

    static Command get(int kind, BinaryReader in) {
        return switch (kind) {
            case 1, 2, 7, 26, ItemCommandCodec.BY_SERVICE_RULES -> ItemCommandCodec.get(kind, in);
            case WRITE_ITEMS -> new Command.WriteItems(in.getList(each -> ItemCommandCodec.get(each.getByte(), each)));
            case 20, 21, 22, 25, 27, 28, 53 -> TransactionCodec.get(kind, in);
            case 70, 71, 72, 73 -> SplittingCodec.get(kind, in);
            case 80 -> new Command.ReplaceTarget(ScalableDimension.parse(in.getString()), getTarget(in), getTarget(in));
            case 81 -> new Command.DeclareScaledTable(getDeclaration(in), in.getList(ScalingCodec::get));
            case 50, 51, 52, 54 -> ArchivingCodec.get(kind, in);
            case 55, 56, 60, 61, 62, 63, 64, 65, 66, 67, 68, 69 -> BackupsCodec.get(kind, in);
            case 100, 101 -> JoiningCodec.get(kind, in);
            case 3 -> new Command.DropTable(in.getInt(), getCount(in));
            case 4 -> getDeclaration(in);
            case 5 -> new Command.BeginDeleteTable(in.getString(), in.getOptionalString());
            case 6 -> new Command.RemoveTable(in.getInt());
            case 38 -> new Command.IfTableIs(in.getString(), in.getString(), get(in.getByte(), in));
            case 36 -> new Command.LookAtTable(in.getString());
            case 8 -> new Command.ChangeTable(in.getString(), TableCodec.getChange(in), in.getLong());
            case 9 -> getCapture(in, null);
            case STAMPED -> getCapture(in, StampCodec.getStamping(in));
            case 91, 92, 93, 94 -> RegionsCodec.get(kind, in);
            case 10 -> new Command.TrimChanges(in.getInt(), ChangeCodec.getPosition(in));
            case 11 -> new Command.SettleConsumers(in.getInt(), in.getVarint());
            case 12 -> new Command.ForgetStreams(in.getInt(), in.getList(BinaryReader::getString));
            case 16 -> new Command.PassChanges(in.getInt(), in.getString(), ChangeCodec.getPosition(in));
            case 32 -> new Command.NoteFailure(in.getInt(), in.getString(), in.getString());
            case 17 ->
                new Command.RecordItems(
                        in.getInt(), in.getString(), new Bytes(in.getBytes()), getAll(in), in.getOptional());
            case 18 ->
                new Command.ChangeIndex(
                        in.getInt(),
                        in.getInt(),
                        ChangeCodec.getPosition(in),
                        in.getList(CommandCodec::getEntryChange));
            case 19 -> new Command.FinishIndex(in.getInt(), in.getInt());
            case 13 -> new Command.SetTimeToLive(in.getInt(), in.getVarint(), in.getOptionalString());
            case 14 -> getExpiries(in, null);
            case BEHIND -> getExpiries(in, new Bytes(in.getBytes()));
            case 15 -> new Command.DeleteExpired(in.getInt(), in.getVarint(), getAll(in), IndexCodec.getIndexes(in));
            case 23 -> new Command.SettleTimeToLive(in.getInt(), in.getVarint());
            case 24 -> new Command.SetSweeps(TableCodec.getSweeps(in));
            case 82 -> new Command.SetQuotas(ScalingCodec.getQuotas(in));
            case 29 ->
                new Command.PlacePool(
                        PlacementCodec.getMembers(in), PlacementCodec.getNumber(in), PlacementCodec.getNumber(in));
            case 30 -> new Command.MoveGroup(in.getInt(), PlacementCodec.getNumber(in));
            case 31 -> new Command.NoteArrival(in.getInt(), PlacementCodec.getNumber(in));
            case 33 -> new Command.RaiseVersion(getCount(in));
            case 110 -> new Command.KeepAttributeList(AttributeListCodec.get(in), in.getVarint());
            default -> throw unknown("command", kind);
        };
    }

    /** The reply of a state machine. */
    public static byte[] encode(Reply reply) {
        BinaryWriter out = new BinaryWriter(64).putByte(VERSION);
        switch (reply) {
            case Reply.Done() -> out.putByte(1);
            case Reply.NoSuchTable() -> out.putByte(2);
            case Reply.AppliedEarlier() -> out.putByte(3);
            case Reply.Expired(var appliedIndex) -> out.putByte(4).putVarint(appliedIndex);
            case Reply.TableIs(var table) -> TableCodec.put(out.putByte(5), table);
            case Reply.Refused(var kind, var message) ->
                out.putByte(6).putByte(kind.ordinal()).putString(message);
            case Reply.Written(var oldItem, var newItem, var footprint) -> {
                out.putByte(7).putOptional(oldItem);
                out.putOptional(newItem);
                putFootprint(out, footprint);
            }
            case Reply.ConditionFailed(var item) -> out.putByte(8).putOptional(item);
            case Reply.Swept(var items) -> out.putByte(13).putVarint(items);
            case Reply.TransactionConflict() -> out.putByte(9);
            case Reply.Prepared(var stage, var outcomes, var afterMillis) -> {
                TransactionCodec.putAfter(out, AFTER, afterMillis)
                        .putByte(10)
                        .putByte(stage.ordinal())
                        .putVarint(outcomes.size());
                outcomes.forEach(outcome -> out.putBytes(encode(outcome)));
            }
            case Reply.Decided(var committed, var afterMillis) ->
                TransactionCodec.putAfter(out, AFTER, afterMillis).putByte(11).putBoolean(committed);
            case Reply.Repeated(var id, var unfinished, var afterMillis) -> {
                TransactionCodec.putAfter(out, AFTER, afterMillis).putByte(12);
                TransactionCodec.putGroups(TransactionCodec.putId(out, id), unfinished);
            }
            case Reply.TokenRefused(var problem) -> out.putByte(14).putByte(problem.ordinal());
            case Reply.BeganTooEarly(var appliedIndex) -> out.putByte(15).putVarint(appliedIndex);
            case Reply.WrittenAll(var outcomes) -> {
                out.putByte(WRITE_ITEMS).putVarint(outcomes.size());
                outcomes.forEach(outcome -> out.putBytes(encode(outcome)));
            }
            case Reply.Moved(var group) -> out.putByte(70).putInt(group);
            case Reply.SplitAt(var index, var atMillis) ->
                out.putByte(71).putVarint(index).putVarint(atMillis);
            case Reply.Replicated replicated -> RegionsCodec.put(out.putByte(REPLICATED), replicated);
            case Reply.BackupIs(var backup) -> BackupCodec.put(out.putByte(60), backup);
            case Reply.JobIs(var job) -> BackupCodec.put(out.putByte(61), job);
        }
        return out.toByteArray();
    }

    /** The opposite of {@link #encode(Reply)}. */
    public static Reply decodeReply(byte[] bytes) {
        BinaryReader in = open(bytes, "reply");
        int first = in.getByte();
        long afterMillis = first == AFTER ? in.getVarint() : 0;
        int kind = first == AFTER ? in.getByte() : first;
        if (first == AFTER && (kind < 10 || kind > 12)) {
            throw unknown("reply with a moment", kind);
        }
        Reply reply = switch (kind) {
            case 1 -> new Reply.Done();
            case 2 -> new Reply.NoSuchTable();
            case 3 -> new Reply.AppliedEarlier();
            case 4 -> new Reply.Expired(in.getVarint());
            case 5 -> new Reply.TableIs(TableCodec.get(in));
            case 6 -> new Reply.Refused(in.getConstant(Reply.Refused.Kind.values()), in.getString());
            case 7 -> new Reply.Written(in.getOptional(), in.getOptional(), getFootprint(in));
            case 8 -> new Reply.ConditionFailed(in.getOptional());
            case 13 -> new Reply.Swept(getCount(in));
            case 9 -> new Reply.TransactionConflict();
            case 10 ->
                new Reply.Prepared(
                        in.getConstant(Reply.Prepared.Stage.values()),
                        in.getList(source -> decodeReply(source.getBytes())),
                        afterMillis);
            case 11 -> new Reply.Decided(in.getBoolean(), afterMillis);
            case 12 -> new Reply.Repeated(TransactionCodec.getId(in), TransactionCodec.getGroups(in), afterMillis);
            case 14 -> new Reply.TokenRefused(in.getConstant(Reply.TokenRefused.Problem.values()));
            case 15 -> new Reply.BeganTooEarly(in.getVarint());
            case WRITE_ITEMS -> new Reply.WrittenAll(in.getList(source -> decodeReply(source.getBytes())));
            case 70 -> new Reply.Moved(in.getInt());
            case 71 -> new Reply.SplitAt(in.getVarint(), in.getVarint());
            case REPLICATED -> RegionsCodec.getReplicated(in);
            case 60 -> new Reply.BackupIs(BackupCodec.getBackup(in));
            case 61 -> new Reply.JobIs(BackupCodec.getJob(in));
            default -> throw unknown("reply", kind);
        };
        in.expectEnd();
        return reply;
    }

    static BinaryReader open(byte[] bytes, String what) {
        BinaryReader in = new BinaryReader(bytes);
        int version = in.getByte();
        if (version != VERSION) {
            throw new EncodingException(what + " of unknown version " + version);
        }
        return in;
    }

    static EncodingException unknown(String what, int kind) {
        return new EncodingException(what + " of unknown kind " + kind);
    }

    private static void putFootprint(BinaryWriter out, Reply.Footprint footprint) {
        out.putVarint(footprint.oldBytes()).putVarint(footprint.newBytes());
        out.putVarint(footprint.indexUnits().size());
        footprint.indexUnits().forEach(out::putVarint);
        out.putVarint(footprint.collectionBytes());
    }

    private static Reply.Footprint getFootprint(BinaryReader in) {
        return new Reply.Footprint(in.getVarint(), in.getVarint(), in.getList(CommandCodec::getCount), in.getVarint());
    }

    private static void putWish(BinaryWriter out, Capture.Wish wish) {
        ChangeCodec.putImages(out.putString(wish.name()), wish.images());
        out.putByte(wish.use().ordinal());
    }

    static void putStrings(BinaryWriter out, List<String> all) {
        out.putVarint(all.size());
        all.forEach(out::putString);
    }

    private static void putExpiries(BinaryWriter out, Command.IndexExpiries index) {
        if (index.after() == null) {
            out.putByte(14);
        } else {
            out.putByte(BEHIND).putBytes(index.after().array());
        }
        putAll(out.putInt(index.table()).putVarint(index.version()), index.positions());
        out.putOptional(index.through());
    }

    private static Command getExpiries(BinaryReader in, Bytes after) {
        return new Command.IndexExpiries(in.getInt(), in.getVarint(), getAll(in), in.getOptional(), after);
    }

    static void putAll(BinaryWriter out, List<Bytes> all) {
        out.putVarint(all.size());
        all.forEach(bytes -> out.putBytes(bytes.array()));
    }

    static List<Bytes> getAll(BinaryReader in) {
        return in.getList(source -> new Bytes(source.getBytes()));
    }

    private static void putCapture(BinaryWriter out, Command.CaptureTable capture) {
        if (capture.stamping() == null) {
            out.putByte(9);
        } else {
            StampCodec.put(out.putByte(STAMPED), capture.stamping());
        }
        out.putInt(capture.table())
                .putVarint(capture.version())
                .putVarint(capture.wishes().size());
        capture.wishes().forEach(wish -> putWish(out, wish));
    }

    private static Command getCapture(BinaryReader in, Stamping stampingOrNull) {
        return new Command.CaptureTable(in.getInt(), in.getVarint(), in.getList(CommandCodec::getWish), stampingOrNull);
    }

    private static Capture.Wish getWish(BinaryReader in) {
        return new Capture.Wish(in.getString(), ChangeCodec.getImages(in), in.getConstant(Capture.Use.values()));
    }

    private static void putEntryChange(BinaryWriter out, Command.EntryChange change) {
        ChangeCodec.putPosition(out, change.position());
        out.putShort(change.hash()).putBytes(change.key().array()).putOptional(change.entry());
    }

    private static Command.EntryChange getEntryChange(BinaryReader in) {
        return new Command.EntryChange(
                ChangeCodec.getPosition(in), in.getShort(), new Bytes(in.getBytes()), in.getOptional());
    }

    static int getCount(BinaryReader in) {
        long count = in.getVarint();
        if (count < 0 || count > Integer.MAX_VALUE) {
            throw new EncodingException("not a count: " + count);
        }
        return (int) count;
    }

    /** Spares large buffers from growing step by step. */
    private static int payloadBytes(Command command) {
        return switch (command) {
            case Command.OfItem ofItem -> ItemCommandCodec.payloadBytes(ofItem);
            case Command.WriteItems(var writes) -> payloadBytes(writes);
            case Command.PrepareTransaction(var transaction, var actions) -> payloadBytes(actions);
            case Command.CommitTransaction(var transaction, var actions, var afterMillis) -> payloadBytes(actions);
            case Command.ReplicateItems replicate -> RegionsCodec.payloadBytes(replicate);
            default -> 128;
        };
    }

    private static int payloadBytes(List<Command.OfItem> actions) {
        return actions.stream().mapToInt(ItemCommandCodec::payloadBytes).sum() + 128;
    }
}
