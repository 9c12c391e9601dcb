package dev.tepui.storage.feature.backup.archiving;

import dev.tepui.storage.feature.backup.file.ArchiveFiles;
import dev.tepui.storage.model.catalogue.Catalogue;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes this pool's unreferenced archives, so that no other component has to clean up.
 *
 * <ol>
 *   <li>It lists the archives before it reads the latest catalogue. Groups write only to archives in the catalogue, so
 *       an archive that started in the meantime is referenced there.
 *   <li>An archive must stay unreferenced for a grace period, because a restore may have been requested against an
 *       older catalogue.
 *   <li>Archives of other pools are never touched: their pool may be running, or a third pool may need them.
 *   <li>The deletion of an archive with locked objects is retried daily.
 * </ol>
 */
final class ArchiveGarbageCollector implements ArchiveTask {
    private static final Logger LOG = LoggerFactory.getLogger(ArchiveGarbageCollector.class);
    private static final long PERIOD_MILLIS = 60_000;

    /** How long an archive must be unreferenced before it is deleted. */
    static final long GRACE_MILLIS = 600_000;

    /**
     * Interval of full listings, which cost one request per 1,000 objects. They find archives that became unused under
     * earlier leaders.
     */
    static final long LISTING_MILLIS = 86_400_000;

    private final ArchiveContext parts;
    private final Map<String, Long> unusedSinceMillis = new HashMap<>();
    private Set<String> used = Set.of();
    private long listedAtMillis = Long.MIN_VALUE;

    ArchiveGarbageCollector(ArchiveContext parts) {
        this.parts = parts;
    }

    @Override
    public Schedule schedule() {
        return new Schedule("archive-unused-archives", PERIOD_MILLIS, ArchiveThreads.Lane.REMOVALS);
    }

    @Override
    public void run() {
        long now = parts.scheduler().nowMillis();
        ArchiveFiles files = new ArchiveFiles(
                parts.location().store(), parts.location().files().pool());
        Set<String> candidates = new HashSet<>(used);
        if (listedAtMillis == Long.MIN_VALUE || now - listedAtMillis >= LISTING_MILLIS) {
            candidates.addAll(files.paths());
            listedAtMillis = now;
        }
        Catalogue catalogue = parts.latest();
        used = ArchiveReferences.of(catalogue, files.pool(), parts.groups().layout());
        candidates.forEach(path -> unusedSinceMillis.putIfAbsent(path, now));
        unusedSinceMillis.keySet().removeAll(used);
        Iterator<Map.Entry<String, Long>> waiting = unusedSinceMillis.entrySet().iterator();
        while (waiting.hasNext()) {
            Map.Entry<String, Long> unused = waiting.next();
            if (now - unused.getValue() >= GRACE_MILLIS) {
                if (files.tryDelete(unused.getKey())) {
                    LOG.info("removed an unused archive path={}", unused.getKey());
                    waiting.remove();
                } else {
                    LOG.info("an unused archive is still locked path={}", unused.getKey());
                    unused.setValue(now + LISTING_MILLIS - GRACE_MILLIS);
                }
            }
        }
    }
}
