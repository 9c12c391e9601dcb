package dev.tepui.storage.model.command;

import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.ComparisonCodec;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.model.item.Bytes;
import java.util.List;
import java.util.UUID;

/**
 * Encodes and decodes requests and replies for the Raft log and for messages between nodes; for reads, see
 * {@link ReadCodec}. Decoding is strict: an unknown version or kind, truncated input or trailing bytes cause an
 * {@link EncodingException} that names the problem.
 *
 * <pre>
 * request  01 · id 16 · base index varint · time 8 [· {@link Attempt}] · {@link CommandKind} · fields
 * reply    01 · {@link ReplyKind} · fields
 * </pre>
 *
 * Fields are in the order of the record components. This format is stored in the log: never change it. A new layout
 * needs a new kind or version.
 */
public final class CommandCodec {
    private static final int VERSION = 1;

    private CommandCodec() {}

    /** Encodes a request as it is stored in the log. */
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
            case Command.WriteItems(var writes) -> ItemCommandCodec.putAll(CommandKind.WRITE_ITEMS.put(out), writes);
            case Command.BulkPutItems puts -> BulkCommandCodec.put(out, puts);
            case Command.OfTransaction ofTransaction -> TransactionCodec.put(out, ofTransaction);
            case Command.OfRecovery ofRecovery -> RecoveryCodec.put(out, ofRecovery);
            case Command.OfSplitting ofSplitting -> SplitCodec.put(out, ofSplitting);
            case Command.OfRestore ofRestore -> RestoreCommandCodec.put(out, ofRestore);
            case Command.OfDeletion ofDeletion -> DeletionCommandCodec.put(out, ofDeletion);
            case Command.OfArchiving ofArchiving -> ArchiveCommandCodec.put(out, ofArchiving);
            case Command.OfBackups ofBackups -> BackupsCodec.put(out, ofBackups);
            case Command.OfJoining ofJoining -> ReplicaJoinCodec.put(out, ofJoining);
            case Command.OfRegions ofRegions -> RegionsCodec.put(out, ofRegions);
            case Command.OfMigration ofMigration -> MigrationCommandCodec.put(out, ofMigration);
            case Command.OfUndo ofUndo -> UndoCodec.put(out, ofUndo);
            case Command.OfChangeLog ofChangeLog -> ChangeLogCommandCodec.put(out, ofChangeLog);
            case Command.OfExpiry ofExpiry -> ExpiryCommandCodec.put(out, ofExpiry);
            case Command.OfCatalogue ofCatalogue -> CatalogueCommandCodec.put(out, ofCatalogue);
            case Command.OfPool ofPool -> PoolCommandCodec.put(out, ofPool);
            case Command.HoldSnapshot() -> CommandKind.HOLD_SNAPSHOT.put(out);
            case Command.RecordComparison(var state) ->
                ComparisonCodec.putState(CommandKind.RECORD_COMPARISON.put(out), state);
        }
    }

    /** The inverse of {@link #encode(Request)}. */
    public static Request decodeRequest(byte[] bytes) {
        BinaryReader in = open(bytes, "request");
        UUID id = new UUID(in.getLong(), in.getLong());
        long baseIndex = in.getVarint();
        long atMillis = in.getLong();
        CommandKind first = CommandKind.get(in);
        Attempt attempt = Attempt.get(first, in);
        Command command = get(attempt == null ? first : CommandKind.get(in), in);
        in.expectEnd();
        return new Request(id, baseIndex, atMillis, attempt, command);
    }

    /** Returns where the command starts in an encoded request. The bytes before it differ between retries. */
    public static int commandOffset(byte[] request) {
        BinaryReader in = open(request, "request");
        TransactionCodec.getId(in);
        in.getVarint();
        in.getLong();
        int afterHeader = in.position();
        return Attempt.get(CommandKind.get(in), in) == null ? afterHeader : in.position();
    }

    // Only a single switch lets the compiler check that every kind is decoded.
    @SuppressWarnings("checkstyle:MethodLength")
    static Command get(CommandKind kind, BinaryReader in) {
        return switch (kind) {
            case PUT_ITEM, DELETE_ITEM, UPDATE_ITEM, CHECK_ITEM, SERVICE_RULES, BOUNDED_RULES ->
                ItemCommandCodec.get(kind, in);
            case WRITE_ITEMS -> new Command.WriteItems(ItemCommandCodec.getAll(in));
            case PREPARE_TRANSACTION,
                    COMMIT_TRANSACTION,
                    FINISH_TRANSACTION,
                    FORGET_TRANSACTIONS,
                    CLAIM_TOKENS,
                    CANCEL_TRANSACTION,
                    TRANSACTION_TIME -> TransactionCodec.get(kind, in);
            case REOPEN_TABLE, FINISH_RECOVERY -> RecoveryCodec.get(kind, in);
            case STAGE_RESTORE, ADVANCE_RESTORE, SET_REPLACED_SINKS, SEAL_TABLE -> RestoreCommandCodec.get(kind, in);
            case DEFER_TABLE_DELETION,
                    DEFER_BACKUP_DELETION,
                    UNDO_DELETION,
                    PURGE,
                    ADVANCE_DELETION,
                    IF_CONSUMERS_ARE,
                    SET_TABLE_ACCESS,
                    DROP_ITEMS -> DeletionCommandCodec.get(kind, in);
            case BEGIN_SPLIT, PREPARE_SPLIT, SPLIT_GROUP, FINISH_SPLIT, OF_ALL_GROUPS -> SplitCodec.get(kind, in);
            case MARK_TIME, NOTE_ARCHIVED, LOAD_ITEMS, LOAD_RUN, NOTE_GAPS, NOTE_GAPS_UP_TO, SKIP_BACKLOG ->
                ArchiveCommandCodec.get(kind, in);
            case FINISH_BACKUP_WITH_ENDS,
                    NOTE_CRASH,
                    BEGIN_BACKUP,
                    FINISH_BACKUP,
                    KEEP_BACKUPS,
                    REMOVE_BACKUP,
                    MARK_BACKUP,
                    FIX_BACKUP_TIME,
                    FAIL_BACKUP,
                    BEGIN_JOB,
                    FINISH_PART,
                    FINISH_JOB,
                    FORGET_JOBS,
                    RESTART_BACKUPS,
                    HOLD_UP_JOB -> BackupsCodec.get(kind, in);
            case BULK_PUT_ITEMS,
                    BULK_PUT_ITEMS_ONCE,
                    BEGIN_BULK_PUT,
                    RECORD_BULK_INPUT,
                    CLAIM_BULK_PART,
                    CHECKPOINT_BULK_PART,
                    STOP_BULK_PUT -> BulkCommandCodec.get(kind, in);
            case GATE_TABLE, MIGRATE_ITEMS, ADVANCE_MIGRATION, CHECKPOINT_MIGRATION ->
                MigrationCommandCodec.get(kind, in);
            case WATCH_WRITES, REPAIR_ITEMS, END_UNDO, BEGIN_CHANGE_JOB, REPORT_CHANGE_JOB -> UndoCodec.get(kind, in);
            case BEGIN_STAMPS, REPLACE_REPLICAS -> ReplicaJoinCodec.get(kind, in);
            case REPLICATE_ITEMS, REPLICATE_ITEMS_WITH_ORIGIN, REPEAT_ITEMS, FORGET_STAMPS, RESEND ->
                RegionsCodec.get(kind, in);
            case CAPTURE_TABLE,
                    TRIM_CHANGES,
                    PASS_CHANGES,
                    NOTE_FAILURE,
                    RECORD_ITEMS,
                    RECORD_ITEMS_UP_TO,
                    CHANGE_INDEX,
                    DROP_TABLE,
                    CAPTURE_GLOBAL_TABLE -> ChangeLogCommandCodec.get(kind, in);
            case SET_TIME_TO_LIVE, INDEX_EXPIRIES, DELETE_EXPIRED, DELETE_EXPIRED_UP_TO, INDEX_EXPIRIES_AFTER ->
                ExpiryCommandCodec.get(kind, in);
            case DECLARE_TABLE,
                    DECLARE_SCALED_TABLE,
                    CHANGE_TABLE,
                    SETTLE_CONSUMERS,
                    LOAD_INDEXES,
                    FINISH_INDEX_LOAD,
                    FINISH_INDEX,
                    SETTLE_TIME_TO_LIVE,
                    FORGET_STREAMS,
                    BEGIN_DELETE_TABLE,
                    LOOK_AT_TABLE,
                    IF_TABLE_IS,
                    REMOVE_TABLE,
                    REPLACE_TARGET,
                    KEEP_ATTRIBUTE_LIST -> CatalogueCommandCodec.get(kind, in);
            case SET_SWEEPS,
                    SET_QUOTAS,
                    PUT_TENANT,
                    KEEP_TENANTS,
                    REMOVE_TENANT,
                    REPLACE_TAKEOVER,
                    PLACE_POOL,
                    MOVE_GROUP,
                    NOTE_ARRIVAL,
                    CHANGE_MEMBERS,
                    NOTE_NEW_MEMBERS,
                    RAISE_VERSION -> PoolCommandCodec.get(kind, in);
            case HOLD_SNAPSHOT -> new Command.HoldSnapshot();
            case RECORD_COMPARISON -> new Command.RecordComparison(ComparisonCodec.getState(in));
            case ATTEMPT, FENCED_ATTEMPT, RETRYING_ATTEMPT -> throw kind.unexpected("command");
        };
    }

    /** Decodes the command inside another catalogue command. */
    static CatalogueCommand getWrapped(BinaryReader in) {
        CommandKind kind = CommandKind.get(in);
        if (get(kind, in) instanceof CatalogueCommand command) {
            return command;
        }
        throw kind.unexpected("catalogue command");
    }

    /** Encodes the reply of a state machine. */
    public static byte[] encode(Reply reply) {
        BinaryWriter out = new BinaryWriter(64).putByte(VERSION);
        ReplyCodec.put(out, reply);
        return out.toByteArray();
    }

    /** The inverse of {@link #encode(Reply)}. */
    public static Reply decodeReply(byte[] bytes) {
        BinaryReader in = open(bytes, "reply");
        Reply reply = ReplyCodec.get(in);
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

    static void putAll(BinaryWriter out, List<Bytes> all) {
        out.putList(all, bytes -> out.putBytes(bytes.array()));
    }

    static List<Bytes> getAll(BinaryReader in) {
        return in.getList(source -> new Bytes(source.getBytes()));
    }

    static int getCount(BinaryReader in) {
        long count = in.getVarint();
        if (count < 0 || count > Integer.MAX_VALUE) {
            throw new EncodingException("not a count: " + count);
        }
        return (int) count;
    }

    /** Estimates the encoded size, so that large buffers do not have to grow repeatedly. */
    private static int payloadBytes(Command command) {
        return switch (command) {
            case Command.OfItem ofItem -> ItemCommandCodec.payloadBytes(ofItem);
            case Command.WriteItems(var writes) -> payloadBytes(writes);
            case Command.BulkPutItems puts -> payloadBytes(puts.writes());
            case Command.RepairItems repair -> payloadBytes(repair.writes());
            case Command.PrepareTransaction(var transaction, var actions) -> payloadBytes(actions);
            case Command.CommitTransaction(var transaction, var actions, var afterMillis) -> payloadBytes(actions);
            case Command.ReplicateItems replicate -> RegionsCodec.payloadBytes(replicate);
            case Command.MigrateItems migrate -> MigrationCommandCodec.payloadBytes(migrate);
            case Command.LoadRun run -> run.items().array().length + (16 << 10);
            default -> 128;
        };
    }

    private static int payloadBytes(List<Command.OfItem> actions) {
        return actions.stream().mapToInt(ItemCommandCodec::payloadBytes).sum() + 128;
    }
}
