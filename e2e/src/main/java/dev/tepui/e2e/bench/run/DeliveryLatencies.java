package dev.tepui.e2e.bench.run;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.HdrHistogram.Histogram;

/** Matches the acknowledgements of writes with the arrival of their changes at a sink's receiver. Thread-safe. */
public final class DeliveryLatencies {
    /** Precedes the number of the write in an attribute value. */
    public static final String MARKER = "write-";

    private final Map<Long, Long> acknowledgedAt = new ConcurrentHashMap<>();
    private final Map<Long, Long> receivedAt = new ConcurrentHashMap<>();

    /** Records that the client has received the response to a write. */
    public void recordAcknowledgement(long write) {
        acknowledgedAt.put(write, System.nanoTime());
    }

    /** Records the arrival of all writes whose marker occurs in the JSON, unless they have arrived before. */
    public void recordReceipt(String json) {
        long now = System.nanoTime();
        for (int at = json.indexOf(MARKER); at >= 0; at = json.indexOf(MARKER, at + 1)) {
            receivedAt.putIfAbsent(Long.parseLong(json, at + MARKER.length(), json.indexOf('"', at), 10), now);
        }
    }

    /** Whether the changes of all acknowledged writes have arrived. */
    public boolean isComplete() {
        return receivedAt.keySet().containsAll(acknowledgedAt.keySet());
    }

    /**
     * Returns the latencies in microseconds, and starts a new measurement. A change that arrived before its
     * acknowledgement counts as zero. Call it only if {@link #isComplete}.
     */
    public Histogram drain() {
        Histogram micros = new Histogram(3);
        acknowledgedAt.forEach((write, at) -> micros.recordValue(Math.max(0, receivedAt.get(write) - at) / 1_000));
        acknowledgedAt.clear();
        receivedAt.clear();
        return micros;
    }
}
