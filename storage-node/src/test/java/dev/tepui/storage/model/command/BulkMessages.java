package dev.tepui.storage.model.command;

import static dev.tepui.storage.model.command.CommandCodecTest.request;

import dev.tepui.storage.group.statemachine.Machines;
import dev.tepui.storage.model.catalogue.BulkProgress;
import dev.tepui.storage.model.catalogue.BulkPut;
import dev.tepui.storage.model.catalogue.BulkUsage;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.ItemRules;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Sample messages for bulk puts, one of each kind. */
final class BulkMessages {
    private BulkMessages() {}

    static void add(Map<String, Object> all) {
        Job.Failure failure = new Job.Failure("A", "a reason");
        BulkProgress.Input input = new BulkProgress.Input("input-1", 1L << 33);
        BulkUsage usage = new BulkUsage(1L << 34, Map.of("l", 1L), Map.of("g", 2L, "h", 3L), Map.of("v", 4L));
        BulkProgress.Checkpoint checkpoint =
                new BulkProgress.Checkpoint(1, 2, 3, 400, new Job.Counts(5, 4, 1L << 33, 1), usage, failure);
        BulkProgress progress = BulkProgress.NONE
                .listed(input)
                .claimed(300)
                .advanced(300, checkpoint)
                .stopped(failure);
        all.put("request-begin-bulk-put", request(new Command.BeginBulkPut(job(BulkProgress.NONE))));
        all.put("request-record-bulk-input", request(new Command.RecordBulkInput("j1", input)));
        all.put("request-claim-bulk-part", request(new Command.ClaimBulkPart("j1", 300)));
        all.put("request-checkpoint-bulk-part", request(new Command.CheckpointBulkPart("j1", 300, checkpoint)));
        all.put("request-stop-bulk-put", request(new Command.StopBulkPut("j1", failure)));
        all.put("reply-bulk-put-is", new Reply.JobIs(job(progress)));

        ItemWrite write = new ItemWrite(Machines.key(7, 0x1000, 1), null, ItemWrite.Returns.NOTHING, null);
        Command.PutItem put = new Command.PutItem(write.withRules(ItemRules.SERVICE), Machines.item(1));
        all.put("request-bulk-put-items", request(new Command.BulkPutItems(List.of(put, put), List.of(), null)));
        Command.BulkOrigin origin = new Command.BulkOrigin("j1", 300, 5, List.of(7L, 1L << 40));
        all.put("request-bulk-put-items-once", request(new Command.BulkPutItems(List.of(put, put), List.of(), origin)));
        SortedMap<Integer, Reply> failures = new TreeMap<>(Map.of(300, new Reply.ConditionFailed(Machines.item(2))));
        all.put("reply-bulk-written", new Reply.BulkWritten(400, failures, 1L << 33, List.of(1024L, 0L)));
    }

    private static Job job(BulkProgress progress) {
        BulkPut put =
                new BulkPut("orders", "an-id", "a-token", "STANDARD", "{}", new Bytes(new byte[] {1, 2}), progress);
        return new Job("j1", put, 400, new TreeSet<>(), Job.Status.RUNNING, 1, 0, Job.Counts.NONE, null);
    }
}
