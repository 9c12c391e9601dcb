package dev.tepui.storage.feature.backup.archiving;

import dev.tepui.storage.feature.backup.file.PoolFiles;
import dev.tepui.storage.feature.backup.file.PoolInventory;
import dev.tepui.storage.model.catalogue.Catalogue;

/** Writes the pool's {@link PoolInventory} to the object store within a second of a table's creation or deletion. */
final class InventoryWriter implements ArchiveTask {
    private static final long PERIOD_MILLIS = 1_000;

    /** Another leader may have written meanwhile, so an unchanged inventory is compared with the store this often. */
    private static final long COMPARE_MILLIS = 60_000;

    private final ArchiveContext parts;
    private long checkedVersion;
    private PoolInventory stored;
    private long compareAtMillis = Long.MIN_VALUE;

    InventoryWriter(ArchiveContext parts) {
        this.parts = parts;
    }

    @Override
    public Schedule schedule() {
        return new Schedule("archive-inventory-writer", PERIOD_MILLIS, ArchiveThreads.Lane.CATALOGUE);
    }

    @Override
    public boolean isNeededForRecovery() {
        return true;
    }

    @Override
    public void run() {
        Catalogue catalogue = parts.catalogue().current().get();
        long now = parts.scheduler().nowMillis();
        boolean isDue = now >= compareAtMillis;
        if (!isDue && catalogue.version() == checkedVersion) {
            return;
        }
        PoolInventory inventory = PoolInventory.of(catalogue, PoolStateWriter.heartbeatMillis(parts));
        if (isDue || !inventory.equals(stored)) {
            PoolFiles files = parts.location().files();
            if (!inventory.equals(files.inventory())) {
                files.add(inventory, catalogue.version());
            }
            stored = inventory;
            compareAtMillis = now + COMPARE_MILLIS;
        }
        checkedVersion = catalogue.version();
    }
}
