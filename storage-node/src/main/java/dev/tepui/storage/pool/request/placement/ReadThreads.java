package dev.tepui.storage.pool.request.placement;

import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.pool.request.admission.Costs;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * The threads for reads that may access the disk. Each executor throws {@link RejectedExecutionException} when full.
 *
 * @param small many threads, which keep enough reads in flight for a slow disk
 * @param large few threads, which bound the memory and CPU time of large pages
 * @param searches threads for vector searches, each of which takes as long as hundreds of reads
 */
public record ReadThreads(Executor small, Executor large, Executor searches) {
    /** Chooses the threads for a read with an estimated cost; see {@link Costs}. */
    Executor of(Read read, long cost) {
        return switch (read) {
            case Read.SearchVectors search -> searches;
            case Read.GetItem item -> small;
            case Read.GetRange range when cost <= Costs.SMALL -> small;
            default -> large;
        };
    }
}
