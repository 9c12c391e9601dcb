package dev.tepui.storage.background.deletion;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.table.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Decides which deleted tables must leave a member's volume, so that they never stop writes. Pure. */
final class EvictionPolicy {
    /** If all deleted tables together are smaller than this part of the reserve, other data has filled the volume. */
    private static final int NEGLIGIBLE_SHARE = 100;

    private EvictionPolicy() {}

    /** A deleted table, and the space that it takes on this member. */
    record Candidate(Table table, long bytes) {}

    /** The deleted tables in the order of eviction: kept ones, oldest first, and then the streams of dropped ones. */
    static List<Table> order(Catalogue catalogue) {
        return catalogue.hidden().values().stream()
                .filter(table -> table.generation().isDeleted() && table.status() != Table.Status.DELETING)
                .sorted(Comparator.comparingLong((Table table) -> catalogue.keeps(table)
                                ? catalogue.kept().get(table.id()).term().deletedAtMillis()
                                : Long.MAX_VALUE)
                        .thenComparingInt(Table::number))
                .toList();
    }

    /**
     * The fewest of the first candidates that make room. Writes stop at the reserve, and freeing space takes time, so
     * eviction begins up to one reserve earlier.
     *
     * @param freeBytes the free space, including what earlier deletions are about to free
     */
    static List<Table> victims(List<Candidate> candidates, long freeBytes, long reserveBytes) {
        long keptBytes = candidates.stream().mapToLong(Candidate::bytes).sum();
        long lacking = reserveBytes + Math.min(reserveBytes, keptBytes) - freeBytes;
        List<Table> victims = new ArrayList<>();
        for (Candidate candidate : candidates) {
            if (lacking <= 0 || keptBytes <= reserveBytes / NEGLIGIBLE_SHARE) {
                break;
            }
            victims.add(candidate.table());
            lacking -= candidate.bytes();
            keptBytes -= candidate.bytes();
        }
        return victims;
    }
}
