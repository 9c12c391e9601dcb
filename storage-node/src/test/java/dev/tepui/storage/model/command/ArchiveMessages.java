package dev.tepui.storage.model.command;

import static dev.tepui.storage.model.command.CommandCodecTest.FULL_WRITE;
import static dev.tepui.storage.model.command.CommandCodecTest.bytes;
import static dev.tepui.storage.model.command.CommandCodecTest.request;

import dev.tepui.storage.model.catalogue.AttributeList;
import dev.tepui.storage.model.changelog.ArchiveGap;
import dev.tepui.storage.model.changelog.ArchiveProgress;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.load.LoadedRanges;
import dev.tepui.storage.model.pool.Fence;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Sample messages for group time, archives and later additions, one of each kind. */
final class ArchiveMessages {
    private static final long MILLIS = 1_764_000_000_000L;

    private ArchiveMessages() {}

    static void add(Map<String, Object> all) {
        BackupsMessages.add(all);
        BulkMessages.add(all);
        SplitMessages.add(all);
        PolicyMessages.add(all);
        ReplicaJoinMessages.add(all);
        RegionMessages.add(all);
        UndoMessages.add(all);
        RestoreMessages.add(all);
        DeletionMessages.add(all);
        VectorMessages.add(all);
        ArchiveProgress progress =
                new ArchiveProgress(7, "continuous-300", new Position(300, 2), MILLIS, MILLIS + 60_000, 3, 1L << 33);
        List<Command.LoadedItem> items = List.of(
                new Command.LoadedItem(0xABCD, bytes(1, 2, 3), bytes(9, 8)),
                new Command.LoadedItem(0, bytes(4), bytes(7)));
        all.put(
                "request-keep-attribute-list",
                request(new Command.KeepAttributeList(new AttributeList(List.of("state", "é漢😀")), 1 << 24)));
        UUID client = new UUID(1, 2);
        all.put(
                "request-fenced",
                new Request(
                        client,
                        300,
                        1,
                        new Attempt(client, 2, new Fence(new UUID(3, 4), 300)),
                        new Command.DescribeTable("orders")));
        all.put(
                "request-if-table-is",
                request(new Command.IfTableIs("orders", "an-id", new Command.BeginDeleteTable("orders", null))));
        all.put("request-mark-time", request(new Command.MarkTime(MILLIS)));
        all.put("request-note-archived", request(new Command.NoteArchived(List.of(progress))));
        List<ArchiveGap> gaps =
                List.of(new ArchiveGap(MILLIS, MILLIS + 5_000), new ArchiveGap(MILLIS + 9_000, ArchiveGap.OPEN));
        all.put("request-note-gaps", request(new Command.NoteGaps(7, "continuous-300", gaps)));
        all.put("read-reply-archives-are-with-gaps", new ReadReply.ArchivesAre(List.of(progress.with(gaps), progress)));
        ArchiveProgress.Skip skip = new ArchiveProgress.Skip(Position.endOf(310), Position.endOf(900));
        all.put(
                "request-skip-backlog",
                request(new Command.SkipBacklog(7, "continuous-300", progress.copied(), skip.after())));
        all.put("request-note-gaps-up-to", request(new Command.NoteGaps(7, "continuous-300", gaps, skip.upTo())));
        all.put("read-reply-archives-are-with-skip", new ReadReply.ArchivesAre(List.of(progress.skipping(skip))));
        all.put("request-load-items", request(new Command.LoadItems(7, items, FULL_WRITE.indexes())));
        all.put("request-load-plain-items", request(new Command.LoadItems(7, items, null)));
        addLoads(all);
        UUID id = new UUID(0x0102030405060708L, 0x090A0B0C0D0E0F10L);
        Transaction transaction = new Transaction(id, 4, List.of(4, 11), 300, null);
        List<Command.OfItem> actions = List.of(new Command.CheckItem(FULL_WRITE));
        all.put(
                "request-commit-transaction-after",
                request(new Command.CommitTransaction(transaction, actions, MILLIS)));
        all.put("request-finish-transaction-after", request(new Command.FinishTransaction(id, true, MILLIS)));
        all.put("reply-prepared-after", new Reply.Prepared(Reply.Prepared.Stage.READY, List.of(), MILLIS));
        all.put("reply-decided-after", new Reply.Decided(true, MILLIS));
        all.put("reply-repeated-after", new Reply.Repeated(id, List.of(11), MILLIS));
        all.put(
                "read-reply-transactions-are-after",
                new ReadReply.TransactionsAre(
                        List.of(new ReadReply.PreparedPart(id, 4, List.of(4, 11))),
                        List.of(
                                new ReadReply.Commitment(id, List.of(4, 11), MILLIS),
                                new ReadReply.Commitment(id, List.of(4, 11), 0))));
        all.put("read-get-time", new Read.GetTime(256));
        all.put("read-get-archives", new Read.GetArchives(7));
        all.put("read-reply-time-is", new ReadReply.TimeIs(300, MILLIS, List.of(new UUID(1, 2))));
        all.put("read-reply-archives-are", new ReadReply.ArchivesAre(List.of(progress)));
    }

    private static void addLoads(Map<String, Object> all) {
        KeyCodec.Range range = new KeyCodec.Range(bytes(0, 1), bytes(0, 9, 7));
        all.put("request-load-run", request(new Command.LoadRun(7, 17, range, bytes(9, 8), FULL_WRITE.indexes(), 50)));
        all.put("request-load-indexes", request(new Command.LoadIndexes(7, 3)));
        all.put("request-finish-index-load", request(new Command.FinishIndexLoad(7, 17)));
        all.put(
                "request-delete-expired-up-to",
                request(new Command.DeleteExpired(7, 1_764_000_000, List.of(bytes(0, 1, 2)), null, 300)));
        all.put("read-get-loaded", new Read.GetLoaded(17));
        all.put("read-reply-loaded-are", new ReadReply.LoadedAre(new LoadedRanges(List.of(range), 300, 50, MILLIS)));
    }
}
