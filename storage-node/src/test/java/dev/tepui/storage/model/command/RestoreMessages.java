package dev.tepui.storage.model.command;

import static dev.tepui.storage.model.command.CommandCodecTest.PLAIN;
import static dev.tepui.storage.model.command.CommandCodecTest.bytes;
import static dev.tepui.storage.model.command.CommandCodecTest.request;

import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.table.Generation;
import dev.tepui.storage.model.table.Table;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** The messages of a restore in place, one of each kind. */
final class RestoreMessages {
    private static final long MILLIS = 1_764_000_000_000L;

    private RestoreMessages() {}

    static void add(Map<String, Object> all) {
        Generation.Restore restore = new Generation.Restore("a-restore", "an-id", "orders@1764000000000");
        Job.Restore work = new Job.Restore(0, new Archive("a-pool", "an-id", "backup-b1", 2), MILLIS, "arn", "b1", 0);
        Job job = new Job(
                "j1", work, 2, Collections.emptySortedSet(), Job.Status.RUNNING, MILLIS, 0, Job.Counts.NONE, null);
        Table table = new Table(3, "next-id", PLAIN, Table.Status.ACTIVE, "a-resource", MILLIS)
                .withGeneration(new Generation(Generation.Phase.OPENING, restore, "an-id", MILLIS));
        all.put("request-stage-restore", request(new Command.StageRestore(7, "next-id", restore, job, MILLIS)));
        all.put(
                "request-stage-regional-restore",
                request(new Command.StageRestore(7, "next-id", restore, null, MILLIS)));
        all.put(
                "request-advance-restore",
                request(new Command.AdvanceRestore(7, Command.RestoreAction.SWITCH, MILLIS)));
        Job seeded = job.withWork(work.withHashSeed(2));
        all.put(
                "request-stage-seeded-restore",
                request(new Command.StageRestore(7, "next-id", restore, seeded, MILLIS)));
        all.put("reply-seeded-table-is", new Reply.TableIs(table.withHashSeed(2)));
        all.put("request-set-replaced-sinks", request(new Command.SetReplacedSinks(7, List.of())));
        all.put("request-seal-table", request(new Command.SealTable(7, 2)));
        all.put("reply-restored-table-is", new Reply.TableIs(table));
        all.put(
                "read-copy-range",
                new Read.CopyRange(new Read.GetRange(7, bytes(1, 2), null, Read.Direction.FORWARD, 1_000, 1 << 18)));
    }
}
