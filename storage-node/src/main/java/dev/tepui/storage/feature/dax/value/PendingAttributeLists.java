package dev.tepui.storage.feature.dax.value;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Batches the attribute list lookups of one response, which may need hundreds of new lists. Encoding continues past
 * missing numbers, so that they are looked up concurrently instead of one by one. Not thread-safe.
 */
public final class PendingAttributeLists implements AttributeLists {
    /** Each new list is a write to the catalogue. */
    private static final int AT_ONCE_MAX = 100;

    private final AttributeLists known;
    private final Set<CompletableFuture<Void>> missing = new HashSet<>();

    /** @param known the delegate for all lookups */
    public PendingAttributeLists(AttributeLists known) {
        this.known = known;
    }

    /**
     * Runs the code that encodes a response.
     *
     * @throws UnknownListException if numbers were missing, in which case the output must be discarded
     */
    public void collect(Runnable writing) {
        missing.clear();
        writing.run();
        if (!missing.isEmpty()) {
            throw together();
        }
    }

    private UnknownListException together() {
        return new UnknownListException(CompletableFuture.allOf(missing.toArray(CompletableFuture[]::new)));
    }

    @Override
    public List<String> names(long number) {
        return known.names(number);
    }

    /** {@inheritDoc} Within {@link #collect}, returns a placeholder for a missing number. */
    @Override
    public long number(List<String> names) {
        try {
            return known.number(names);
        } catch (UnknownListException unknown) {
            missing.add(unknown.known().toCompletableFuture());
            if (missing.size() == AT_ONCE_MAX) {
                throw together();
            }
            return EMPTY;
        }
    }
}
