package dev.tepui.e2e.damage;

/**
 * The configuration of a {@link SupervisedPool}.
 *
 * @param reserveBytes the disk reserve, which determines the size of table files; finite volumes have the default
 * @param faultyDisks whether faults can be injected into the disks, which needs gcc
 * @param finiteVolumes whether the members have {@link FiniteVolumes}, which needs permission to mount
 */
record PoolSetup(
        int size, int groups, boolean encrypted, long reserveBytes, boolean faultyDisks, boolean finiteVolumes) {

    /** Two groups, and table files of 1 MiB. */
    static PoolSetup ofSize(int size) {
        return new PoolSetup(size, 2, false, 16_000_000, false, false);
    }

    PoolSetup withGroups(int count) {
        return new PoolSetup(size, count, encrypted, reserveBytes, faultyDisks, finiteVolumes);
    }

    PoolSetup withEncryption(boolean enabled) {
        return new PoolSetup(size, groups, enabled, reserveBytes, faultyDisks, finiteVolumes);
    }

    PoolSetup withReserve(long bytes) {
        return new PoolSetup(size, groups, encrypted, bytes, faultyDisks, finiteVolumes);
    }

    PoolSetup withFaultyDisks() {
        return new PoolSetup(size, groups, encrypted, reserveBytes, true, finiteVolumes);
    }

    PoolSetup withFiniteVolumes() {
        return new PoolSetup(size, groups, encrypted, reserveBytes, faultyDisks, true);
    }
}
