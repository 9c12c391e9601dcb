package dev.tepui.storage.group.store.rocksdb;

import dev.tepui.storage.group.encryption.DataKey;
import dev.tepui.storage.group.encryption.KeyRing;
import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.ExportedFile;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.ReadView;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.task.OperationalException;
import dev.tepui.storage.task.Pacer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileWriter;

/**
 * Exports key ranges as SST files. A file is named {@code <family>-<range>-<number>.sst}: the name identifies its
 * column family, and its keys determine its position there.
 *
 * <p>With encryption at rest, each member has its own keys. An export for another member is therefore encrypted with a
 * dedicated key, which is stored beside the files and wrapped with the pool's keys, see {@link KeyRing.Parcel}. File
 * format: never change. Thread-safe.
 */
final class FileExports {
    static final String SUFFIX = ".sst";
    static final String KEY = "key";

    private final Function<Family, SstFiles> tables;
    private final StoredValues values;
    private final NativeCallGate gate;
    private final long fileBytes;
    private volatile long firstValidSequence;

    FileExports(Function<Family, SstFiles> tables, StoredValues values, NativeCallGate gate, long fileBytes) {
        this.tables = tables;
        this.values = values;
        this.gate = gate;
        this.fileBytes = fileBytes;
    }

    /** Fails the exports of earlier snapshots, which do not keep their data when a table file is deleted. */
    void invalidateBefore(long sequence) {
        firstValidSequence = sequence;
    }

    /** Splits the ranges where the store's own files end. */
    SequencedMap<String, ExportedFile> plan(RocksSnapshot view, List<Store.Range> ranges, Pacer pacer) {
        SequencedMap<String, ExportedFile> files = new LinkedHashMap<>();
        Optional<KeyRing.Parcel> parcel = values.newParcel();
        parcel.ifPresent(key -> files.put(KEY, file -> Files.write(file, key.wrapped())));
        DataKey key = parcel.map(KeyRing.Parcel::key).orElse(null);
        Map<Family, SstFiles> known = new EnumMap<>(Family.class);
        for (int i = 0; i < ranges.size(); i++) {
            Family family = ranges.get(i).family();
            for (Store.Range slice : known.computeIfAbsent(family, tables).slice(ranges.get(i), fileBytes)) {
                // An SST file cannot be empty.
                if (hasEntries(view, slice)) {
                    String name = family.diskName() + "-" + i + "-" + files.size() + SUFFIX;
                    files.put(name, file -> write(view, slice, key, file, pacer));
                }
            }
        }
        requireValid(view);
        return files;
    }

    private static boolean hasEntries(ReadView view, Store.Range range) {
        try (Cursor entries = view.scan(range.family(), range.from(), range.to(), true)) {
            return entries.next();
        }
    }

    /** @param copyKey null for plain values */
    private void write(RocksSnapshot view, Store.Range range, DataKey copyKey, Path file, Pacer pacer) {
        gate.enter();
        try (NativeHandles handles = new NativeHandles();
                Cursor cursor = view.scanOnce(range.family(), range.from(), range.to())) {
            SstFileWriter writer = handles.own(
                    new SstFileWriter(RocksTuning.exportedWrites(handles), RocksTuning.exportedFile(handles)));
            writer.open(file.toString());
            while (cursor.next()) {
                byte[] key = cursor.key();
                byte[] value = cursor.value();
                writer.put(key, copyKey == null ? value : copyKey.seal(key, value));
                pacer.paceBytes(key.length + value.length);
            }
            requireValid(view);
            writer.finish();
        } catch (RocksDBException e) {
            throw new StoreException("exporting to " + file + " failed: " + e.getMessage(), e);
        } finally {
            gate.leave();
        }
    }

    private void requireValid(RocksSnapshot view) {
        if (view.sequence() < firstValidSequence) {
            throw new OperationalException("a repair has deleted a table file during the export");
        }
    }
}
