package dev.tepui.storage.group.store.rocksdb;

import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.Store;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.rocksdb.ColumnFamilyMetaData;

/** The SST files of one family, and estimates of what compacting them costs. Pure. */
record SstFiles(Family family, List<SstFile> all) {
    /** One file; {@code last} is its greatest key. */
    record SstFile(int level, byte[] first, byte[] last, long bytes, long entries, long tombstones) {
        boolean overlaps(byte[] from, byte[] to) {
            return Arrays.compareUnsigned(first, to) < 0 && Arrays.compareUnsigned(last, from) >= 0;
        }

        boolean overlaps(Store.Range range) {
            return overlaps(range.from(), range.to());
        }

        boolean isWithin(Store.Range range) {
            return Arrays.compareUnsigned(first, range.from()) >= 0 && Arrays.compareUnsigned(last, range.to()) <= 0;
        }
    }

    static SstFiles of(Family family, ColumnFamilyMetaData metadata) {
        return new SstFiles(
                family,
                metadata.levels().stream()
                        .flatMap(level -> level.files().stream()
                                .map(file -> new SstFile(
                                        level.level(),
                                        file.smallestKey(),
                                        file.largestKey(),
                                        file.size(),
                                        file.numEntries(),
                                        file.numDeletions())))
                        .toList());
    }

    /** The smallest key that is greater than {@code key}. */
    static byte[] after(byte[] key) {
        return Arrays.copyOf(key, key.length + 1);
    }

    /** The key ranges of the files that contain tombstones. */
    List<Store.Range> rangesWithTombstones() {
        return all.stream()
                .filter(file -> file.tombstones() > 0)
                .map(file -> new Store.Range(family, file.first(), after(file.last())))
                .toList();
    }

    /** The size of an entry in a range: the mean over its files, weighted by their size. */
    double entryBytes(Store.Range range) {
        double weighted = 0;
        long bytes = 0;
        for (SstFile file : all) {
            if (file.overlaps(range) && file.entries() > file.tombstones()) {
                weighted += (double) file.bytes() * file.bytes() / (file.entries() - file.tombstones());
                bytes += file.bytes();
            }
        }
        return bytes == 0 ? 0 : weighted / bytes;
    }

    /** Splits a range at file boundaries into slices that hold about {@code sliceBytes} each. */
    List<Store.Range> slice(Store.Range range, long sliceBytes) {
        List<SstFile> files = all.stream()
                .filter(file -> file.overlaps(range))
                .sorted(Comparator.comparing(SstFile::last, Arrays::compareUnsigned))
                .toList();
        List<Store.Range> slices = new ArrayList<>();
        byte[] from = range.from();
        long bytes = 0;
        for (SstFile file : files) {
            bytes += file.bytes();
            byte[] to = after(file.last());
            if (bytes >= sliceBytes
                    && Arrays.compareUnsigned(from, to) < 0
                    && Arrays.compareUnsigned(to, range.to()) < 0) {
                slices.add(new Store.Range(family, from, to));
                from = to;
                bytes = 0;
            }
        }
        slices.add(new Store.Range(family, from, range.to()));
        return slices;
    }

    /**
     * Estimates the free space needed to compact a slice. A compaction deletes its inputs only after it has written its
     * output. It first merges level 0 into the next level, and then moves the slice down level by level.
     *
     * @param isDead whether a file holds only deleted data
     */
    long compactionBytes(Store.Range slice, Predicate<SstFile> isDead) {
        List<SstFile> levelZero = all.stream().filter(file -> file.level() == 0).toList();
        long firstStep = 0;
        if (levelZero.stream().anyMatch(file -> file.overlaps(slice))) {
            int base = all.stream()
                    .mapToInt(SstFile::level)
                    .filter(level -> level > 0)
                    .min()
                    .orElse(0);
            Predicate<SstFile> isUnderLevelZero = file -> file.level() == base
                    && levelZero.stream().anyMatch(top -> file.overlaps(top.first(), after(top.last())));
            firstStep = bytes(isDead.negate().and(file -> file.level() == 0 || isUnderLevelZero.test(file)));
        }
        return Math.max(firstStep, bytes(isDead.negate().and(file -> file.level() > 0 && file.overlaps(slice))));
    }

    long countWithin(Store.Range range) {
        return all.stream().filter(file -> file.isWithin(range)).count();
    }

    long bytes(Predicate<SstFile> filter) {
        return all.stream().filter(filter).mapToLong(SstFile::bytes).sum();
    }
}
