package dev.tepui.storage.feature.backup.archiving;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.changelog.ArchiveProgress;
import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.pool.PoolFeature;
import dev.tepui.storage.pool.control.catalogue.Backups;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Discards the largest backlog when unarchived changes use too much of this node's disk, so that tables stay writable
 * during an object store outage. That leaves a gap in a recovery window, or fails a backup.
 *
 * <p>Every node checks its own disk. If several nodes select the same archive, the leader of the group with its largest
 * backlog acts.
 */
final class ArchiveBacklogLimiter implements ArchiveTask {
    private static final Logger LOG = LoggerFactory.getLogger(ArchiveBacklogLimiter.class);
    private static final long PERIOD_MILLIS = 5_000;

    private static final String BACKUP_FAILURE = "The changes since its request exceeded the disk space for unarchived"
            + " changes before the object store had received them. Check the object store.";

    /** Sorts after the keys of all groups. */
    private static final byte[] END = {-1};

    /** While the disk is almost full, the limit is divided by this number. */
    private static final int LOW_DISK_DIVISOR = 10;

    /**
     * How long the reduced limit must be exceeded. The backlog may just be the writes since the last copy, which a
     * healthy store receives soon, and little is written while the disk is almost full.
     */
    static final long GRACE_MILLIS = 180_000;

    /** An archive's backlog on this node, and the group that holds most of it. */
    private record Backlog(ArchivedTable archived, long bytes, int group, long groupBytes) {
        Backlog plus(int other, long otherBytes) {
            boolean more = otherBytes > groupBytes;
            return new Backlog(archived, bytes + otherBytes, more ? other : group, more ? otherBytes : groupBytes);
        }
    }

    private final ArchiveContext parts;
    private final ArchiveMaintenance.Disk disk;

    /** When the backlog first exceeded the limit, by the scheduler's clock; empty while it is within the limit. */
    private OptionalLong sinceMillis = OptionalLong.empty();

    ArchiveBacklogLimiter(ArchiveContext parts, ArchiveMaintenance.Disk disk) {
        this.parts = parts;
        this.disk = disk;
    }

    /** It has a lane without the object store, because it is needed most when that hangs. */
    @Override
    public Schedule schedule() {
        return new Schedule("archive-log-limit", PERIOD_MILLIS, ArchiveThreads.Lane.LOCAL);
    }

    @Override
    public boolean runsOnEveryNode() {
        return true;
    }

    @Override
    public void run() {
        long limitAtOnce = disk.limitBytes().getAsLong();
        long limit = disk.low().getAsBoolean() ? limitAtOnce / LOW_DISK_DIVISOR : limitAtOnce;
        Catalogue catalogue = parts.catalogue().current().get();
        List<ArchivedTable> archived = ArchivedTable.of(catalogue);
        // The change log is usually small, so this check is cheap regardless of the number of tables.
        if (archived.isEmpty() || changeLogBytes() <= limit) {
            sinceMillis = OptionalLong.empty();
            return;
        }
        List<Backlog> waiting = new ArrayList<>();
        for (ArchivedTable one : archived) {
            waiting.add(backlog(one));
        }
        // The archives of a table share its change log.
        long bytes = waiting.stream()
                .collect(Collectors.toMap(one -> one.archived().table().number(), Backlog::bytes, Math::max))
                .values()
                .stream()
                .mapToLong(Long::longValue)
                .sum();
        Backlog most =
                waiting.stream().max(Comparator.comparingLong(Backlog::bytes)).orElseThrow();
        boolean isLasting = trackSustainedExcess(bytes > limit);
        if ((bytes > limitAtOnce || isLasting) && parts.leads().test(most.group())) {
            abort(catalogue, most);
        }
    }

    private boolean trackSustainedExcess(boolean isTooMuch) {
        long now = parts.scheduler().nowMillis();
        sinceMillis = isTooMuch ? OptionalLong.of(sinceMillis.orElse(now)) : OptionalLong.empty();
        return isTooMuch && now - sinceMillis.getAsLong() >= GRACE_MILLIS;
    }

    /** Returns the size of all change logs on this disk, for any consumer. */
    private long changeLogBytes() {
        return disk.store().approximateBytes(new Store.Range(Family.CHANGES, new byte[0], END));
    }

    private Backlog backlog(ArchivedTable archived) {
        int table = archived.table().number();
        Backlog sum = new Backlog(archived, 0, 0, 0);
        for (int group = 0; group < parts.groups().count(); group++) {
            if (bytes(group, table, Position.START) > 0) {
                ReadReply reply = parts.threads().await(parts.groups().read(group, new Read.GetCaptures(table), false));
                Capture capture = reply instanceof ReadReply.CapturesAre known
                        ? known.captures().find(ArchiveProgress.captureOf(archived.archive()))
                        : null;
                if (capture != null && capture.isDelivered()) {
                    sum = sum.plus(group, bytes(group, table, capture.progress().passed()));
                }
            }
        }
        return sum;
    }

    /** Returns 0 for a group that this node does not host. */
    private long bytes(int group, int table, Position after) {
        return disk.store()
                .approximateBytes(new Store.Range(
                        Family.CHANGES,
                        StoreLayout.changesAfter(group, table, after),
                        StoreLayout.changesEnd(group, table)));
    }

    private void abort(Catalogue catalogue, Backlog most) {
        ArchivedTable archived = most.archived();
        String table = archived.table().name();
        LOG.warn(
                "discarding the backlog of an archive because it exceeds the limit; check the object store"
                        + " table={} archive={} bytes={}",
                table,
                archived.archive(),
                most.bytes());
        // Counted first, because a group may fail after others have skipped their changes.
        parts.observer().restarted(table);
        if (archived.isContinuous() && catalogue.supports(PoolFeature.SKIPPED_BACKLOGS)) {
            skipAll(archived, most.group());
        } else if (archived.isContinuous()) {
            long now = parts.catalogue().poolTime().millis().orElse(0);
            write(new Command.RestartBackups(archived.table().number(), now));
        } else {
            catalogue.backups().values().stream()
                    .filter(backup -> backup.archive().name().equals(archived.archive())
                            && backup.table().id().equals(archived.table().id()))
                    .forEach(backup -> write(Backups.abortion(backup, BACKUP_FAILURE, catalogue)));
        }
    }

    /** A gap affects the whole table, so all its groups on this node are freed. The largest backlog goes first. */
    private void skipAll(ArchivedTable archived, int largest) {
        IntStream.concat(
                        IntStream.of(largest), IntStream.range(0, parts.groups().count()))
                .distinct()
                .filter(group -> bytes(group, archived.table().number(), Position.START) > 0)
                .forEach(group -> skip(archived, new GroupReader(parts.groups(), parts.threads(), group)));
    }

    private static void skip(ArchivedTable archived, GroupReader group) {
        int table = archived.table().number();
        Capture capture = group.capture(table, archived.archive());
        ReadReply.ChangesAre page =
                capture == null ? null : group.changes(table, capture.progress().passed());
        if (page != null && !page.changes().isEmpty()) {
            Position idleUpTo =
                    Position.endOf(page.changes().getFirst().position().index() - 1);
            group.write(new Command.SkipBacklog(
                    table, archived.archive(), capture.progress().passed(), idleUpTo));
        }
    }

    private void write(Command command) {
        parts.threads().await(parts.groups().write(Replica.CATALOGUE, command));
    }
}
