package dev.tepui.storage.model.command;

import static dev.tepui.storage.model.command.CommandCodecTest.FULL_WRITE;
import static dev.tepui.storage.model.command.CommandCodecTest.bytes;
import static dev.tepui.storage.model.command.CommandCodecTest.request;

import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.catalogue.ChangeJob;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.catalogue.RemoteArchive;
import dev.tepui.storage.model.identity.Account;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Sample messages of undos and clones, one of each kind. */
final class UndoMessages {
    private UndoMessages() {}

    static void add(Map<String, Object> all) {
        Archive archive = new Archive("a-pool", "an-id", "continuous-1", 2);
        ChangeJob.Progress progress = new ChangeJob.Progress(9_000, 40, 300);
        for (ChangeJob.Kind kind : ChangeJob.Kind.values()) {
            ChangeJob work = new ChangeJob(
                    kind, "orders", archive, 1_000, 5_000, "{}", bytes(1, 2), 300, new TreeMap<>(Map.of(1, progress)));
            all.put(
                    "request-begin-change-job-" + kind.ordinal(),
                    request(new Command.BeginChangeJob(Job.begun(7_000, 1, work, 2))));
        }
        all.put("request-report-change-job", request(new Command.ReportChangeJob("a-job", 1, progress)));
        all.put("request-watch-writes", request(new Command.WatchWrites(7, 300)));
        all.put(
                "request-repair-items",
                request(new Command.RepairItems(
                        7,
                        300,
                        List.of(new Command.PutItem(FULL_WRITE, bytes(9, 8)), new Command.DeleteItem(FULL_WRITE)))));
        all.put("request-end-undo", request(new Command.EndUndo(7, 300)));
        all.put("reply-watched-from", new Reply.WatchedFrom(9_000));
        RemoteArchive remote =
                new RemoteArchive(new Account("123456789012"), List.of("https://a:8021"), "PEM", "token");
        all.put(
                "reply-clone-job",
                new Reply.JobIs(Job.begun(7_000, 1, new Job.Restore(7, archive, 5_000, "arn", null, 3, remote), 2)));
    }
}
