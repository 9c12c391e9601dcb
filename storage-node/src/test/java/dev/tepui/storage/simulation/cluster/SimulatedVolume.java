package dev.tepui.storage.simulation.cluster;

import dev.tepui.storage.group.store.Damage;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.pool.request.protection.Disk;
import dev.tepui.storage.pool.request.protection.ResourcePressure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;

/**
 * A member's volume, which outlives its processes. Its stores are in memory. A file in each store's directory names the
 * store, so that the member can move and delete stores as it does real ones.
 */
final class SimulatedVolume {
    private static final long ROOMY_BYTES = 100L << 30;

    /** One store with its faults. */
    static final class StoreFiles {
        /** See {@link DamageableStore}. Holds null while the files are intact. */
        final AtomicReference<Damage> badFile = new AtomicReference<>();

        MemoryStore content = new MemoryStore();
    }

    final int number;

    private final List<StoreFiles> stores = new ArrayList<>(List.of(new StoreFiles()));
    private boolean isUsed;
    private StoreFiles current = stores.getFirst();
    private boolean isFull;

    /** Returns 0 while the volume has plenty of room. */
    private final LongSupplier limitedBytes;

    SimulatedVolume(int number, LongSupplier limitedBytes) {
        this.number = number;
        this.limitedBytes = limitedBytes;
    }

    /** The store that the latest process has opened. */
    StoreFiles current() {
        return current;
    }

    /** Opens the store in a directory, which is a new one if the directory is empty. */
    StoreFiles open(Path directory) throws IOException {
        Path name = Files.createDirectories(directory).resolve("name");
        if (Files.notExists(name)) {
            if (isUsed) {
                stores.add(new StoreFiles());
            }
            Files.writeString(name, Integer.toString(stores.size() - 1));
        }
        isUsed = true;
        current = stores.get(Integer.parseInt(Files.readString(name)));
        return current;
    }

    void endReadErrors() {
        stores.forEach(store -> store.badFile.updateAndGet(bad -> bad == null || bad.isReadError() ? null : bad));
    }

    void fill(boolean isFilled) {
        isFull = isFilled;
    }

    ResourcePressure.Volume space() {
        return new ResourcePressure.Volume(
                () -> limitedBytes.getAsLong() == 0 ? ROOMY_BYTES : limitedBytes.getAsLong(),
                () -> isFull
                        ? 0
                        : limitedBytes.getAsLong() == 0
                                ? ROOMY_BYTES / 2
                                : limitedBytes.getAsLong() - current.content.exportedBytes(),
                Disk.AUTOMATIC_RESERVE);
    }
}
