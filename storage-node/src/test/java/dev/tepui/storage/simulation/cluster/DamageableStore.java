package dev.tepui.storage.simulation.cluster;

import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import dev.tepui.storage.group.scrub.VerifiableFiles;
import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Damage;
import dev.tepui.storage.group.store.DamageException;
import dev.tepui.storage.group.store.DamageReports;
import dev.tepui.storage.group.store.ExportedFile;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.task.Pacer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A member's store in which one table file can have a bad block, or all reads fail. As in RocksDB, the store reports
 * the damage when a read or the scrubber meets it.
 *
 * @param badFile belongs to the volume, and so survives the process; holds null while the volume is intact
 */
record DamageableStore(Store intact, AtomicReference<Damage> badFile, DamageReports reports)
        implements Store, VerifiableFiles {
    private static final String REASON = "the block is corrupt or unreadable";

    private byte[] checked(Family family, byte[] key) {
        Damage damage = badFile.get();
        Range range = damage == null ? null : damage.unreadable();
        if (range == null
                ? damage != null
                : range.family() == family
                        && Arrays.compareUnsigned(key, range.from()) >= 0
                        && Arrays.compareUnsigned(key, range.to()) < 0) {
            reports.report(damage, REASON);
            throw new DamageException(damage, REASON, null);
        }
        return key;
    }

    @Override
    public Optional<Damage> recheck(Damage damage) {
        return damage.file() == null
                ? Optional.of(damage)
                : Optional.ofNullable(badFile.get()).filter(damage::isSameAs);
    }

    private Cursor checked(Family family, Cursor cursor) {
        return badFile.get() == null ? cursor : new CheckedCursor(this, family, cursor);
    }

    private record CheckedCursor(DamageableStore store, Family family, Cursor cursor) implements Cursor {
        @Override
        public boolean next() {
            boolean hasNext = cursor.next();
            if (hasNext) {
                store.checked(family, cursor.key());
            }
            return hasNext;
        }

        @Override
        public byte[] key() {
            return cursor.key();
        }

        @Override
        public byte[] value() {
            return cursor.value();
        }

        @Override
        public void close() {
            cursor.close();
        }
    }

    private record CheckedSnapshot(DamageableStore store, Snapshot view) implements Snapshot {
        @Override
        public byte[] get(Family family, byte[] key) {
            return view.get(family, store.checked(family, key));
        }

        @Override
        public Cursor scan(Family family, byte[] from, byte[] to, boolean ascending) {
            return store.checked(family, view.scan(family, from, to, ascending));
        }

        @Override
        public void close() {
            view.close();
        }
    }

    @Override
    public Map<Path, Long> list() {
        return badFile.get() == null ? Map.of() : Map.of(badFile.get().file(), 1L);
    }

    @Override
    public void verify(Path file, Pacer pacer) {
        if (list().containsKey(file)) {
            reports.report(badFile.get(), REASON);
        }
    }

    @Override
    public boolean tryDiscard(Damage damage) {
        WriteBatch batch = new WriteBatch();
        batch.deleteRange(
                damage.range().family(), damage.range().from(), damage.range().to());
        intact.write(batch);
        intact.flush();
        badFile.set(null);
        return true;
    }

    @Override
    public byte[] get(Family family, byte[] key) {
        return intact.get(family, checked(family, key));
    }

    @Override
    public byte[] getFromMemory(Family family, byte[] key) {
        return badFile.get() == null ? intact.getFromMemory(family, key) : NOT_IN_MEMORY;
    }

    @Override
    public Cursor scan(Family family, byte[] from, byte[] to, boolean ascending) {
        return checked(family, intact.scan(family, from, to, ascending));
    }

    @Override
    public Snapshot snapshot() {
        return new CheckedSnapshot(this, intact.snapshot());
    }

    @Override
    public void write(WriteBatch batch) {
        intact.write(batch);
    }

    @Override
    public boolean isWorthIngesting(long bytes) {
        return intact.isWorthIngesting(bytes);
    }

    @Override
    public void ingest(WriteBatch items) {
        intact.ingest(items);
    }

    @Override
    public void flush() {
        intact.flush();
    }

    @Override
    public SequencedMap<String, ExportedFile> exportRanges(Snapshot view, List<Range> ranges) {
        return intact.exportRanges(view, ranges);
    }

    @Override
    public void importFiles(Path directory, List<String> files) {
        intact.importFiles(directory, files);
    }

    @Override
    public Map<String, Long> memoryBytes() {
        return intact.memoryBytes();
    }

    @Override
    public long diskBytes() {
        return intact.diskBytes();
    }

    @Override
    public long diskBytes(Family family) {
        return intact.diskBytes(family);
    }

    @Override
    public long approximateBytes(Range range) {
        return intact.approximateBytes(range) + Ballast.bytes(intact, range);
    }

    @Override
    public boolean reclaimSpace(boolean urgent, long freeBytes) {
        return intact.reclaimSpace(urgent, freeBytes);
    }

    @Override
    public void close() {
        intact.close();
    }
}
