package dev.tepui.storage.group.statemachine.retry;

import static dev.tepui.storage.model.encoding.StoreLayout.epochOfRequest;

import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.ReadView;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.encoding.StoreLayout;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Bloom filters of the requests that a group remembers, one per epoch. Every write looks up its request in up to three
 * epochs, and almost never finds it. An epoch that already has records when it is first used gets no filter. Not
 * thread-safe.
 */
public final class RequestFilter {
    /** With three probes, about 3 % of the absent keys pass the filter of a full epoch. */
    private static final int BITS_PER_KEY = 8;

    private static final int PROBES = 3;
    private static final long MIXER = 0x9E3779B97F4A7C15L;

    private final ReadView store;
    private final int group;
    private final Map<Long, Optional<BitSet>> epochs = new HashMap<>();

    /** Every later write to the group's requests must be reported to {@link #written}. */
    public RequestFilter(ReadView store, int group) {
        this.store = store;
        this.group = group;
    }

    /** Returns false if the store certainly has no such key in {@link Family#REQUESTS}. */
    public boolean mayContain(byte[] key) {
        BitSet bits =
                epochs.computeIfAbsent(epochOfRequest(key), this::filterIfEmpty).orElse(null);
        if (bits == null) {
            return true;
        }
        for (int bit : bits(key)) {
            if (!bits.get(bit)) {
                return false;
            }
        }
        return true;
    }

    private Optional<BitSet> filterIfEmpty(long epoch) {
        byte[] from = StoreLayout.requestsFrom(group, epoch);
        try (Cursor records = store.scan(Family.REQUESTS, from, StoreLayout.requestsFrom(group, epoch + 1), true)) {
            return records.next() ? Optional.empty() : Optional.of(new BitSet());
        }
    }

    /** Follows a batch that the store has applied. */
    public void written(WriteBatch batch) {
        for (WriteBatch.Change change : batch.changes()) {
            if (change instanceof WriteBatch.Put put && put.family() == Family.REQUESTS) {
                epochs.getOrDefault(epochOfRequest(put.key()), Optional.empty())
                        .ifPresent(bits -> add(bits, put.key()));
            } else if (change instanceof WriteBatch.DeleteRange range && range.family() == Family.REQUESTS) {
                epochs.keySet()
                        .removeIf(epoch -> epoch >= epochOfRequest(range.from()) && epoch < epochOfRequest(range.to()));
            }
        }
    }

    private static void add(BitSet bits, byte[] key) {
        for (int bit : bits(key)) {
            bits.set(bit);
        }
    }

    /** Returns the bits of a key, which ends with the 16 bytes of a request's ID. */
    private static int[] bits(byte[] key) {
        ByteBuffer id = ByteBuffer.wrap(key).position(key.length - 2 * Long.BYTES);
        long hash = (id.getLong() * MIXER + id.getLong()) * MIXER;
        long keys = epochOfRequest(key) < ClientRequests.FIRST_EPOCH
                ? RequestHistory.EPOCH_ENTRIES
                : ClientRequests.EPOCH_ENTRIES;
        int[] bits = new int[PROBES];
        Arrays.setAll(bits, probe -> (int) ((hash >>> (44 - 20 * probe)) & (BITS_PER_KEY * keys - 1)));
        return bits;
    }
}
