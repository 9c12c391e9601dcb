package dev.tepui.storage.feature.undo;

import dev.tepui.storage.api.operation.ItemPlan;
import dev.tepui.storage.background.job.JobCommands;
import dev.tepui.storage.background.job.JobFailedException;
import dev.tepui.storage.background.runner.ItemLoader;
import dev.tepui.storage.background.runner.LoadWindow;
import dev.tepui.storage.feature.backup.file.ArchiveCursor;
import dev.tepui.storage.feature.backup.file.ArchiveReader;
import dev.tepui.storage.feature.backup.file.NetChange;
import dev.tepui.storage.feature.importexport.bulk.BulkPutAccess;
import dev.tepui.storage.group.statemachine.state.GroupTime;
import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.catalogue.ChangeJob;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.ItemRules;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.table.LocalIndexes;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.admission.Work;
import dev.tepui.storage.task.Stages;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One attempt at a part of an undo or of its dry run.
 *
 * <ol>
 *   <li>It makes the group mark the items that are written from now on.
 *   <li>It waits until the archive has all changes before that, and reads the net changes of the period.
 *   <li>It skips the items that the archive shows to have changed since, and the group skips the marked ones.
 * </ol>
 *
 * The group also remembers the repaired items, so a later attempt starts over and has the same outcomes. Not
 * thread-safe.
 */
final class UndoAttempt implements ItemLoader.Target<UndoAttempt.Repair> {
    /** The skipped items among this many are stored as one page. */
    private static final int PAGE_ITEMS = 1_000;

    private static final long REPORT_MILLIS = 1_000;
    private static final int SAMPLES_MAX = 5;
    private static final int REPAIR_OVERHEAD_BYTES = 200;

    record Repair(Command.OfItem write, Outcome outcome, Bytes position, int bytes) {}

    private final ChangeJobWork parts;
    private final String job;
    private final ChangeJob work;
    private final int group;
    private final ChangeRequest request;
    private final Table table;
    private final LocalIndexes indexes;
    private final ItemLoader<Repair> loader;
    private final Map<String, long[]> counts =
            Stream.of(Outcome.values()).collect(Collectors.toMap(outcome -> outcome.member, none -> new long[1]));
    private final List<ChangeReport.Sample> samples = new ArrayList<>();
    private final List<Bytes> skipped = new ArrayList<>();

    /** The recovery point up to which the archive must show the changes since the period. */
    private long untilMillis;

    /** Null if no policy has conditions on items. */
    private BulkPutAccess.RecordCheck check;

    private long items;
    private long reportedAtMillis;

    UndoAttempt(ChangeJobWork parts, Job job, int group, ChangeRequest request) {
        this.parts = parts;
        this.job = job.id();
        this.work = (ChangeJob) job.work();
        this.group = group;
        this.request = request;
        table = parts.tableOf(work);
        indexes = LocalIndexes.of(table, parts.collectionMaxBytes());
        loader = new ItemLoader<>(parts.runner(), Work.BULK_PUT, new LoadWindow(), this);
        untilMillis = GroupTime.nextSecond(job.beganAtMillis());
    }

    ChangeReport run() throws InterruptedException {
        if (work.kind() == ChangeJob.Kind.UNDO) {
            Reply reply =
                    Stages.await(parts.groups().write(group, new Command.WatchWrites(table.number(), work.number())));
            if (!(reply instanceof Reply.WatchedFrom(long millis))) {
                throw failure(reply);
            }
            untilMillis = Math.max(work.toMillis(), millis);
        }
        report(0);
        Archive archive = parts.awaitArchived(work, untilMillis);
        GroupLayout layout = archive.layout();
        ArchiveReader reader = parts.reader(KeyCodec.hashes(0, StoreLayout.HASH_MAX));
        try (ArchiveCursor<NetChange> changes =
                reader.changes(archive, group, work.fromMillis(), work.toMillis(), untilMillis)) {
            for (NetChange change = changes.next(); change != null; change = changes.next()) {
                if (parts.runner().nowMillis() - reportedAtMillis >= REPORT_MILLIS) {
                    report(100 * (KeyCodec.hashOf(change.position()) - layout.firstHash(group)) / layout.width(group));
                }
                if (request.selects(change)) {
                    undo(change);
                }
            }
        }
        finishPage();
        return new ChangeReport(counts, samples);
    }

    /** Records the progress, and checks that the job's client still has its permissions. */
    private void report(int percent) throws InterruptedException {
        new JobCommands(parts.groups(), parts.runner())
                .submit(new Command.ReportChangeJob(job, group, new ChangeJob.Progress(untilMillis, percent, items)));
        Table current = parts.tableOf(work);
        check = BulkPutAccess.await(parts.authorizer()
                .authorize(
                        ChangeRequest.UNDO,
                        work.request(),
                        work.caller(),
                        current,
                        List.of(ItemPlan.ofFullScan(current, null))));
        reportedAtMillis = parts.runner().nowMillis();
    }

    private void undo(NetChange change) throws InterruptedException {
        Outcome outcome = Outcome.of(change);
        if (outcome == Outcome.SKIPPED) {
            count(outcome, change.position());
        } else {
            repair(change, outcome);
        }
        if (++items % PAGE_ITEMS == 0) {
            finishPage();
        }
    }

    private void repair(NetChange change, Outcome outcome) throws InterruptedException {
        ItemWrite target = new ItemWrite(
                ItemKey.at(table.number(), change.position()),
                null,
                ItemWrite.Returns.NOTHING,
                indexes,
                List.of(),
                ItemRules.SERVICE);
        Command.OfItem write =
                change.before() == null ? new Command.DeleteItem(target) : new Command.PutItem(target, change.before());
        if (check != null) {
            BulkPutAccess.await(check.authorize(write));
        }
        if (work.kind() == ChangeJob.Kind.UNDO) {
            int bytes = change.position().array().length
                    + (change.before() == null ? 0 : change.before().array().length);
            loader.add(new Repair(write, outcome, change.position(), REPAIR_OVERHEAD_BYTES + bytes));
        } else {
            count(outcome, change.position());
            if (samples.size() < SAMPLES_MAX) {
                samples.add(
                        new ChangeReport.Sample(change.position(), change.atMillis(), change.before(), change.after()));
            }
        }
    }

    private void count(Outcome outcome, Bytes position) {
        counts.get(outcome.member)[0]++;
        if (outcome == Outcome.SKIPPED || outcome == Outcome.REJECTED) {
            skipped.add(position);
        }
    }

    private void finishPage() throws InterruptedException {
        loader.drain();
        if (!skipped.isEmpty()) {
            parts.reports().putSkipped(job, group, Math.ceilDiv(items, PAGE_ITEMS), skipped);
            skipped.clear();
        }
    }

    /** No group splits while the job runs, so a part writes only to its own group. */
    @Override
    public int groupCount() {
        return 1;
    }

    @Override
    public int groupOf(Repair repair) {
        return group;
    }

    @Override
    public int bytesOf(Repair repair) {
        return repair.bytes();
    }

    @Override
    public CompletionStage<Supplier<List<Repair>>> send(int target, List<Repair> repairs) {
        Command command = new Command.RepairItems(
                table.number(),
                work.number(),
                repairs.stream().map(Repair::write).toList());
        return parts.groups().write(target, command).thenApply(reply -> () -> settle(repairs, reply));
    }

    /** Returns the repairs that have no outcome yet. */
    private List<Repair> settle(List<Repair> repairs, Reply reply) {
        if (!(reply instanceof Reply.WrittenAll(List<Reply> outcomes))) {
            throw failure(reply);
        }
        List<Repair> left = new ArrayList<>();
        for (int i = 0; i < repairs.size(); i++) {
            Repair repair = repairs.get(i);
            switch (outcomes.get(i)) {
                case Reply.Done done -> count(repair.outcome(), repair.position());
                case Reply.ConditionFailed written -> count(Outcome.SKIPPED, repair.position());
                case Reply.TransactionConflict locked -> left.add(repair);
                case Reply.Rejected full
                when full.kind() == Reply.Rejected.Kind.ITEM_COLLECTION_SIZE_LIMIT ->
                    count(Outcome.REJECTED, repair.position());
                case Reply other -> throw failure(other);
            }
        }
        return left;
    }

    private static RuntimeException failure(Reply reply) {
        return switch (reply) {
            case Reply.NoSuchTable gone -> ChangeJobWork.tableIsGone();
            case Reply.Rejected rejected -> new JobFailedException("ValidationException", rejected.message(), null);
            default -> new IllegalStateException("unexpected reply to an undo: " + reply);
        };
    }
}
