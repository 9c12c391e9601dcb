package dev.tepui.storage.model.command;

import static dev.tepui.storage.model.command.CommandCodecTest.FULL_WRITE;
import static dev.tepui.storage.model.command.CommandCodecTest.bytes;
import static dev.tepui.storage.model.command.CommandCodecTest.request;

import dev.tepui.storage.model.catalogue.Takeover;
import dev.tepui.storage.model.changelog.Captures;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.scaling.Quotas;
import dev.tepui.storage.model.scaling.ScalableDimension;
import dev.tepui.storage.model.scaling.ScalableTarget;
import dev.tepui.storage.model.scaling.Units;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Sample messages for splits, batched writes and scaling, one of each kind. */
final class SplitMessages {
    private SplitMessages() {}

    static void add(Map<String, Object> all) {
        List<String> voters = List.of("a-0:8010", "b-0:8010:0:77", "c-0:8010");
        all.put("request-reopen-table", request(new Command.ReopenTable(7, 2, List.of("sink 3 audit"))));
        all.put("request-finish-recovery", request(new Command.FinishRecovery(2, List.of(7, 300))));
        all.put("request-replace-takeover", request(new Command.ReplaceTakeover(Takeover.NONE.nextRevision())));
        all.put("read-get-inventory", new Read.GetInventory());
        all.put(
                "read-reply-inventory-is",
                new ReadReply.InventoryIs(
                        List.of(7, 300), List.of(4), List.of(new GroupLayout.Split(0, 3, 9, 300, 1))));
        all.put("request-begin-split", request(new Command.BeginSplit(2, 0xF000)));
        all.put("request-prepare-split", request(new Command.PrepareSplit(12, 0xF000)));
        all.put("request-split-group", request(new Command.SplitGroup(12, 0xF000, voters)));
        all.put(
                "request-finish-split",
                request(new Command.FinishSplit(new GroupLayout.Split(2, 12, 0xF000, 300, 1_764_000_000_000L))));
        all.put("request-of-all-groups", request(new Command.OfAllGroups(13, new Command.RemoveTable(5))));
        all.put(
                "request-index-expiries-after",
                request(new Command.IndexExpiries(7, 3, List.of(bytes(1, 2, 3)), bytes(1, 4), bytes(1, 2))));
        all.put(
                "request-write-items",
                request(new Command.WriteItems(
                        List.of(new Command.PutItem(FULL_WRITE, bytes(9, 8)), new Command.DeleteItem(FULL_WRITE)))));
        all.put(
                "reply-written-all",
                new Reply.WrittenAll(List.of(new Reply.TransactionConflict(), new Reply.Moved(12))));
        all.put("reply-moved", new Reply.Moved(12));
        all.put("reply-split-at", new Reply.SplitAt(300, 1_764_000_000_000L));
        ScalableDimension units = new ScalableDimension("orders", "byDate", Units.WRITE);
        all.put("request-replace-target", request(new Command.ReplaceTarget(units, null, target(units))));
        all.put("request-remove-target", request(new Command.ReplaceTarget(units, target(units), null)));
        all.put(
                "request-declare-scaled-table",
                request(new Command.DeclareScaledTable(
                        new Command.DeclareTable(CommandCodecTest.PLAIN, null, "uid", "id", 1_764_000_000_000L),
                        List.of(ScalableTarget.declared(
                                units, new ScalableTarget.Declared(5, 500, 70), "0c3a9d7e", 1_764_000_000_000L)))));
        all.put("request-set-quotas", request(new Command.SetQuotas(new Quotas(0, 1000, 20_000, 5000))));
        all.put("read-reply-moved", new ReadReply.Moved(12));
        all.put(
                "read-reply-changes-divided",
                new ReadReply.ChangesAre(List.of(), Position.endOf(400), Captures.NONE, 300));
    }

    private static ScalableTarget target(ScalableDimension of) {
        long millis = 1_764_000_000_000L;
        return new ScalableTarget(
                of,
                "0c3a9d7e",
                5,
                500,
                new ScalableTarget.Suspended(false, false, true),
                millis,
                new ScalableTarget.Policy("p", "id", 70.5, 60, 0, true, "{\"TargetValue\":70.5}", millis),
                new TreeMap<>(Map.of(
                        "morning",
                        new ScalableTarget.ScheduledAction(
                                "morning", "id", "cron(0 6 * * ? *)", "Europe/Berlin", 0, 0, 100, 0, millis, 0))),
                new TreeMap<>(Map.of("team", "a")),
                List.of(new ScalableTarget.Activity("id", millis, millis + 1, "cause", "what", true, "done", 5, 10)),
                new ScalableTarget.Declared(5, 500, 70));
    }
}
