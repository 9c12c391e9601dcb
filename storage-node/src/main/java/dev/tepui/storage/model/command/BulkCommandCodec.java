package dev.tepui.storage.model.command;

import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.encoding.BackupCodec;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.BulkPutCodec;
import dev.tepui.storage.model.encoding.IndexCodec;
import java.util.SortedMap;
import java.util.TreeMap;

/** Encodes and decodes the commands and the reply of bulk puts, in the format that {@link CommandCodec} describes. */
final class BulkCommandCodec {
    private BulkCommandCodec() {}

    static void put(BinaryWriter out, Command.BulkPutItems command) {
        Command.BulkOrigin origin = command.origin();
        CommandKind kind = origin == null ? CommandKind.BULK_PUT_ITEMS : CommandKind.BULK_PUT_ITEMS_ONCE;
        ItemCommandCodec.putAll(kind.put(out), command.writes());
        IndexCodec.putSchemas(out, command.globalIndexes());
        if (origin != null) {
            out.putString(origin.job()).putVarint(origin.part()).putVarint(origin.checkpoint());
            out.putList(origin.positions(), out::putVarint);
        }
    }

    static void put(BinaryWriter out, Command.OfBulkPut command) {
        switch (command) {
            case Command.BeginBulkPut(var job) -> BackupCodec.put(CommandKind.BEGIN_BULK_PUT.put(out), job);
            case Command.RecordBulkInput(var job, var input) ->
                BulkPutCodec.put(CommandKind.RECORD_BULK_INPUT.put(out).putString(job), input);
            case Command.ClaimBulkPart(var job, var part) ->
                CommandKind.CLAIM_BULK_PART.put(out).putString(job).putVarint(part);
            case Command.CheckpointBulkPart(var job, var part, var checkpoint) ->
                BulkPutCodec.put(
                        CommandKind.CHECKPOINT_BULK_PART.put(out).putString(job).putVarint(part), checkpoint);
            case Command.StopBulkPut(var job, var reason) ->
                CommandKind.STOP_BULK_PUT
                        .put(out)
                        .putString(job)
                        .putString(reason.code())
                        .putString(reason.message());
        }
    }

    static Command get(CommandKind kind, BinaryReader in) {
        return switch (kind) {
            case BULK_PUT_ITEMS, BULK_PUT_ITEMS_ONCE ->
                new Command.BulkPutItems(
                        in.getList(BulkCommandCodec::getPut),
                        IndexCodec.getSchemas(in),
                        kind == CommandKind.BULK_PUT_ITEMS ? null : getOrigin(in));
            case BEGIN_BULK_PUT -> new Command.BeginBulkPut(BackupCodec.getJob(in));
            case RECORD_BULK_INPUT -> new Command.RecordBulkInput(in.getString(), BulkPutCodec.getInput(in));
            case CLAIM_BULK_PART -> new Command.ClaimBulkPart(in.getString(), CommandCodec.getCount(in));
            case CHECKPOINT_BULK_PART ->
                new Command.CheckpointBulkPart(
                        in.getString(), CommandCodec.getCount(in), BulkPutCodec.getCheckpoint(in));
            case STOP_BULK_PUT ->
                new Command.StopBulkPut(in.getString(), new Job.Failure(in.getString(), in.getString()));
            default -> throw kind.unexpected("command");
        };
    }

    private static Command.BulkOrigin getOrigin(BinaryReader in) {
        return new Command.BulkOrigin(
                in.getString(), CommandCodec.getCount(in), in.getVarint(), in.getList(BinaryReader::getVarint));
    }

    private static Command.PutItem getPut(BinaryReader in) {
        CommandKind kind = CommandKind.get(in);
        if (ItemCommandCodec.get(kind, in) instanceof Command.PutItem put) {
            return put;
        }
        throw kind.unexpected("record of a bulk put");
    }

    static void put(BinaryWriter out, Reply.BulkWritten reply) {
        ReplyKind.BULK_WRITTEN
                .put(out)
                .putVarint(reply.applied())
                .putVarint(reply.failures().size());
        reply.failures().forEach((index, failure) -> out.putVarint(index).putBytes(CommandCodec.encode(failure)));
        out.putVarint(reply.tableBytes()).putVarint(reply.indexBytes().size());
        reply.indexBytes().forEach(out::putVarint);
    }

    static Reply getWritten(BinaryReader in) {
        int applied = CommandCodec.getCount(in);
        SortedMap<Integer, Reply> failures = new TreeMap<>();
        for (int left = CommandCodec.getCount(in); left > 0; left--) {
            failures.put(CommandCodec.getCount(in), CommandCodec.decodeReply(in.getBytes()));
        }
        return new Reply.BulkWritten(applied, failures, in.getVarint(), in.getList(BinaryReader::getVarint));
    }
}
