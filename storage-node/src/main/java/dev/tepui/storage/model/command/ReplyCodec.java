package dev.tepui.storage.model.command;

import dev.tepui.storage.model.code.CodeTable;
import dev.tepui.storage.model.encoding.BackupCodec;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.TableCodec;

/** Encodes and decodes a {@link Reply} without its version byte. {@link CommandCodec} describes the format. */
final class ReplyCodec {
    private static final CodeTable<Reply.Rejected.Kind> REJECTIONS =
            CodeTable.of(Reply.Rejected.Kind.class, constant -> switch (constant) {
                case RESOURCE_IN_USE -> 0;
                case NOT_FOUND -> 1;
                case VALIDATION -> 2;
                case ITEM_COLLECTION_SIZE_LIMIT -> 3;
                case LIMIT_EXCEEDED -> 4;
                case TABLE_NOT_FOUND -> 5;
                case TABLE_IN_USE -> 6;
                case BACKUP_NOT_FOUND -> 7;
                case BACKUP_IN_USE -> 8;
                case BACKUPS_UNAVAILABLE -> 9;
                case RECOVERY_UNAVAILABLE -> 10;
                case INVALID_RESTORE_TIME -> 11;
                case POLICY_NOT_FOUND -> 12;
            });

    private static final CodeTable<Reply.Prepared.Stage> STAGES =
            CodeTable.of(Reply.Prepared.Stage.class, constant -> switch (constant) {
                case REFUSED -> 0;
                case READY -> 1;
                case COMMITTED -> 2;
            });

    private static final CodeTable<Reply.TokenRejected.Problem> TOKEN_PROBLEMS =
            CodeTable.of(Reply.TokenRejected.Problem.class, constant -> switch (constant) {
                case MISMATCH -> 0;
                case IN_PROGRESS -> 1;
            });

    private ReplyCodec() {}

    static void put(BinaryWriter out, Reply reply) {
        switch (reply) {
            case Reply.Done() -> ReplyKind.DONE.put(out);
            case Reply.NoSuchTable() -> ReplyKind.NO_SUCH_TABLE.put(out);
            case Reply.AppliedEarlier() -> ReplyKind.APPLIED_EARLIER.put(out);
            case Reply.Expired(var appliedIndex) -> ReplyKind.EXPIRED.put(out).putVarint(appliedIndex);
            case Reply.TableIs(var table) -> TableCodec.put(ReplyKind.TABLE_IS.put(out), table);
            case Reply.Rejected(var kind, var message) ->
                ReplyKind.REFUSED.put(out).putCode(REJECTIONS, kind).putString(message);
            case Reply.Written(var oldItem, var newItem, var footprint) -> {
                ReplyKind.WRITTEN.put(out).putOptional(oldItem);
                out.putOptional(newItem);
                putFootprint(out, footprint);
            }
            case Reply.ConditionFailed(var item) ->
                ReplyKind.CONDITION_FAILED.put(out).putOptional(item);
            case Reply.Swept(var items) -> ReplyKind.SWEPT.put(out).putVarint(items);
            case Reply.TransactionConflict() -> ReplyKind.TRANSACTION_CONFLICT.put(out);
            case Reply.Prepared(var stage, var outcomes, var afterMillis) -> {
                ReplyKind.PREPARED
                        .put(putTime(out, afterMillis))
                        .putCode(STAGES, stage)
                        .putList(outcomes, outcome -> out.putBytes(CommandCodec.encode(outcome)));
            }
            case Reply.Decided(var committed, var afterMillis) ->
                ReplyKind.DECIDED.put(putTime(out, afterMillis)).putBoolean(committed);
            case Reply.Repeated(var id, var unfinished, var afterMillis) -> {
                ReplyKind.REPEATED.put(putTime(out, afterMillis));
                TransactionCodec.putGroups(TransactionCodec.putId(out, id), unfinished);
            }
            case Reply.TokenRejected(var problem) ->
                ReplyKind.TOKEN_REFUSED.put(out).putCode(TOKEN_PROBLEMS, problem);
            case Reply.BeganTooEarly(var appliedIndex) ->
                ReplyKind.BEGAN_TOO_EARLY.put(out).putVarint(appliedIndex);
            case Reply.WrittenAll(var outcomes) -> {
                ReplyKind.WRITTEN_ALL.put(out).putList(outcomes, outcome -> out.putBytes(CommandCodec.encode(outcome)));
            }
            case Reply.BulkWritten written -> BulkCommandCodec.put(out, written);
            case Reply.WatchedFrom(var millis) ->
                ReplyKind.WATCHED_FROM.put(out).putVarint(millis);
            case Reply.Moved(var group) -> ReplyKind.MOVED.put(out).putInt(group);
            case Reply.SplitAt(var index, var atMillis) ->
                ReplyKind.SPLIT_AT.put(out).putVarint(index).putVarint(atMillis);
            case Reply.Replicated replicated -> RegionsCodec.put(ReplyKind.REPLICATED.put(out), replicated);
            case Reply.BackupIs(var backup) -> BackupCodec.put(ReplyKind.BACKUP_IS.put(out), backup);
            case Reply.JobIs(var job) -> BackupCodec.put(ReplyKind.JOB_IS.put(out), job);
        }
    }

    static Reply get(BinaryReader in) {
        return get(ReplyKind.get(in), in, 0);
    }

    private static Reply get(ReplyKind kind, BinaryReader in, long afterMillis) {
        return switch (kind) {
            case TRANSACTION_TIME -> getTimed(in);
            case DONE -> new Reply.Done();
            case NO_SUCH_TABLE -> new Reply.NoSuchTable();
            case APPLIED_EARLIER -> new Reply.AppliedEarlier();
            case EXPIRED -> new Reply.Expired(in.getVarint());
            case TABLE_IS -> new Reply.TableIs(TableCodec.get(in));
            case REFUSED -> new Reply.Rejected(in.getCode(REJECTIONS), in.getString());
            case WRITTEN -> new Reply.Written(in.getOptional(), in.getOptional(), getFootprint(in));
            case CONDITION_FAILED -> new Reply.ConditionFailed(in.getOptional());
            case SWEPT -> new Reply.Swept(CommandCodec.getCount(in));
            case TRANSACTION_CONFLICT -> new Reply.TransactionConflict();
            case PREPARED ->
                new Reply.Prepared(
                        in.getCode(STAGES),
                        in.getList(source -> CommandCodec.decodeReply(source.getBytes())),
                        afterMillis);
            case DECIDED -> new Reply.Decided(in.getBoolean(), afterMillis);
            case REPEATED ->
                new Reply.Repeated(TransactionCodec.getId(in), TransactionCodec.getGroups(in), afterMillis);
            case TOKEN_REFUSED -> new Reply.TokenRejected(in.getCode(TOKEN_PROBLEMS));
            case BEGAN_TOO_EARLY -> new Reply.BeganTooEarly(in.getVarint());
            case WRITTEN_ALL -> new Reply.WrittenAll(in.getList(source -> CommandCodec.decodeReply(source.getBytes())));
            case BULK_WRITTEN -> BulkCommandCodec.getWritten(in);
            case WATCHED_FROM -> new Reply.WatchedFrom(in.getVarint());
            case MOVED -> new Reply.Moved(in.getInt());
            case SPLIT_AT -> new Reply.SplitAt(in.getVarint(), in.getVarint());
            case REPLICATED -> RegionsCodec.getReplicated(in);
            case BACKUP_IS -> new Reply.BackupIs(BackupCodec.getBackup(in));
            case JOB_IS -> new Reply.JobIs(BackupCodec.getJob(in));
        };
    }

    /** Appends the prefix with the transaction's timestamp, unless that is 0. */
    private static BinaryWriter putTime(BinaryWriter out, long afterMillis) {
        return afterMillis == 0 ? out : ReplyKind.TRANSACTION_TIME.put(out).putVarint(afterMillis);
    }

    private static Reply getTimed(BinaryReader in) {
        long afterMillis = in.getVarint();
        ReplyKind kind = ReplyKind.get(in);
        return switch (kind) {
            case PREPARED, DECIDED, REPEATED -> get(kind, in, afterMillis);
            default -> throw kind.unexpected("reply with a timestamp");
        };
    }

    private static void putFootprint(BinaryWriter out, Reply.Footprint footprint) {
        out.putVarint(footprint.oldBytes()).putVarint(footprint.newBytes());
        out.putList(footprint.indexUnits(), number -> out.putVarint(number));
        out.putVarint(footprint.collectionBytes());
    }

    private static Reply.Footprint getFootprint(BinaryReader in) {
        return new Reply.Footprint(in.getVarint(), in.getVarint(), in.getList(CommandCodec::getCount), in.getVarint());
    }
}
