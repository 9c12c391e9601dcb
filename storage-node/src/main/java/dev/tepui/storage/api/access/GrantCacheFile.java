package dev.tepui.storage.api.access;

import dev.tepui.storage.model.identity.Grant;
import dev.tepui.storage.model.identity.Permission;
import dev.tepui.storage.task.DurableFiles;
import dev.tepui.storage.task.Scheduler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Persists the decisions of {@link GrantCache} for the next process of this node. Losing the file is harmless unless
 * the operator and the other members are unavailable too. The format is described in docs/formats.md.
 */
public final class GrantCacheFile {
    private static final Logger LOG = LoggerFactory.getLogger(GrantCacheFile.class);

    private static final String HEAD = "rights/1";
    private static final String ALL_TABLES = "*";
    private static final int PARTS = 5;
    private static final String DENIED = " denied";

    /** Delays the write, so that one write covers all permissions that an application requests at startup. */
    private static final long GATHERED_MILLIS = 2_000;

    /** How much older the decisions in the file may appear than they are. */
    private static final long LATE_MILLIS = 600_000;

    private final Path file;
    private final LongSupplier epochMillis;
    private final Scheduler scheduler;
    private final Executor disk;
    private final AtomicBoolean isPlanned = new AtomicBoolean();
    private final AtomicBoolean isQueued = new AtomicBoolean();
    private volatile long writtenAtMillis;

    /** A permission that was granted or denied {@code ageMillis} ago. */
    record StoredDecision(String namespace, String serviceAccount, Grant grant, boolean allowed, long ageMillis) {}

    /**
     * Does no I/O.
     *
     * @param epochMillis the wall clock, which the next process shares
     * @param disk the executor for blocking tasks
     */
    public GrantCacheFile(Path file, LongSupplier epochMillis, Scheduler scheduler, Executor disk) {
        this.file = file;
        this.epochMillis = epochMillis;
        this.scheduler = scheduler;
        this.disk = disk;
        this.writtenAtMillis = scheduler.nowMillis();
    }

    /** Reads the stored decisions; empty if the file does not have this format version. Blocks. */
    List<StoredDecision> read() {
        List<StoredDecision> rights = new ArrayList<>();
        try {
            if (Files.exists(file)) {
                List<String> lines = Files.readAllLines(file);
                if (!lines.isEmpty() && lines.get(0).equals(HEAD)) {
                    lines.stream().skip(1).forEach(line -> rights.add(parse(line)));
                }
            }
        } catch (IOException | IllegalArgumentException damaged) {
            LOG.warn(
                    "cannot read the permission cache, so permissions are requested again file={} reason={}",
                    file,
                    damaged.toString());
            return List.of();
        }
        return rights;
    }

    /**
     * Schedules a rewrite of the file.
     *
     * @param isUrgent whether a permission was granted or revoked; otherwise decisions were only renewed
     * @param rights evaluated at the time of the write
     */
    void replace(boolean isUrgent, Supplier<List<StoredDecision>> rights) {
        boolean isDue = isUrgent || scheduler.nowMillis() - writtenAtMillis > LATE_MILLIS;
        if (isDue && isPlanned.compareAndSet(false, true)) {
            scheduler.schedule(() -> disk.execute(() -> write(rights)), GATHERED_MILLIS);
        }
    }

    /** Rewrites the file without the usual delay: a restart must not lose a revocation. */
    void replaceNow(Supplier<List<StoredDecision>> rights) {
        if (isQueued.compareAndSet(false, true)) {
            disk.execute(() -> write(rights));
        }
    }

    private synchronized void write(Supplier<List<StoredDecision>> rights) {
        isPlanned.set(false);
        isQueued.set(false);
        writtenAtMillis = scheduler.nowMillis();
        long now = epochMillis.getAsLong();
        StringBuilder text = new StringBuilder(HEAD).append('\n');
        rights.get()
                .forEach(right -> text.append(line(right, now))
                        .append(right.allowed() ? "" : DENIED)
                        .append('\n'));
        try {
            DurableFiles.replace(file, text.toString().getBytes(StandardCharsets.UTF_8));
        } catch (IOException rejected) {
            LOG.warn(
                    "cannot save the permission cache for the next start file={} reason={}", file, rejected.toString());
        }
    }

    private static String line(StoredDecision right, long now) {
        String table = right.grant().table();
        return String.join(
                " ",
                Long.toString(now - right.ageMillis()),
                right.namespace(),
                right.serviceAccount(),
                right.grant().right().name(),
                table == null ? ALL_TABLES : table);
    }

    private StoredDecision parse(String line) {
        boolean allowed = !line.endsWith(DENIED) || line.split(" ").length == PARTS;
        String[] parts = line.split(" ");
        if (parts.length != (allowed ? PARTS : PARTS + 1)) {
            throw new IllegalArgumentException(line);
        }
        Grant grant = new Grant(Permission.valueOf(parts[3]), parts[4].equals(ALL_TABLES) ? null : parts[4]);
        // If the clock went backwards, the age is zero rather than negative.
        long age = Math.max(0, epochMillis.getAsLong() - Long.parseLong(parts[0]));
        return new StoredDecision(parts[1], parts[2], grant, allowed, age);
    }
}
