package dev.tepui.storage.pool.integrity.poison;

import dev.tepui.storage.group.store.Damage;
import dev.tepui.storage.group.store.DamageException;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.task.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** This member's durable {@link EntryState} for the last poison entry of each group. One thread changes it. */
final class EntryRecords {

    private static final int VERSION = 1;

    record Recorded(PoisonEntry entry, EntryState state) {}

    private final Path file;
    private volatile SortedMap<Integer, Recorded> records = new TreeMap<>();

    /** Reads the file, if there is one. */
    EntryRecords(Path file) {
        this.file = file;
        if (!Files.notExists(file)) {
            read().forEach(recorded -> records.put(recorded.entry().group(), recorded));
        }
    }

    private List<Recorded> read() {
        try {
            BinaryReader in = BinaryReader.ofChecksummed(Files.readAllBytes(file));
            int version = in.getByte();
            if (version != VERSION) {
                throw new EncodingException("unknown version " + version);
            }
            return in.getList(each -> new Recorded(PoisonEntry.get(each), each.getCode(EntryState.CODES)));
        } catch (EncodingException e) {
            throw new DamageException(
                    new Damage(Damage.Extent.DIRECTORY, Damage.Finder.STARTUP, file),
                    "cannot read " + file + ": " + e.getMessage(),
                    e);
        } catch (IOException e) {
            throw new StoreException("cannot read " + file + ": " + FailureText.of(e), e);
        }
    }

    Optional<EntryState> stateOf(PoisonEntry entry) {
        return Optional.ofNullable(records.get(entry.group()))
                .filter(recorded -> recorded.entry().isSameAs(entry))
                .map(Recorded::state);
    }

    /** The entries whose groups must not run. */
    Stream<Recorded> unresolved() {
        return records.values().stream().filter(recorded -> recorded.state() != EntryState.REJECTED);
    }

    void save(PoisonEntry entry, EntryState state) {
        change(all -> all.put(entry.group(), new Recorded(entry, state)));
    }

    void remove(int group) {
        change(all -> all.remove(group));
    }

    private void change(Consumer<Map<Integer, Recorded>> change) {
        SortedMap<Integer, Recorded> changed = new TreeMap<>(records);
        change.accept(changed);
        BinaryWriter out = new BinaryWriter(256).putByte(VERSION);
        out.putList(
                changed.values(), recorded -> recorded.entry().put(out).putCode(EntryState.CODES, recorded.state()));
        try {
            DurableFiles.createDirectories(file.getParent());
            DurableFiles.replace(file, out.putChecksum().toByteArray());
        } catch (IOException e) {
            throw new StoreException("cannot write " + file + ": " + FailureText.of(e), e, true);
        }
        records = changed;
    }
}
