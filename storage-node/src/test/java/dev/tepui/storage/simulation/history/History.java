package dev.tepui.storage.simulation.history;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The requests to one table. Keys have the form {@code family-number}, and a transaction stays within one family, so
 * that each family can be checked alone.
 */
public final class History {
    /** How late the second of a recovery point can be marked, counted from the time when writes succeed again. */
    private static final long MARK_DELAY_MICROS = 3_000_000;

    private static final long CLOCK_ERROR_MICROS = 100_000;

    private final List<Request> transactional = new ArrayList<>();

    /** As in DynamoDB, reads of single items may see a transaction in one item before they see it in another. */
    private final List<Request> singleReads = new ArrayList<>();

    /** Records a write, or a transactional read. */
    public void add(Request request) {
        transactional.add(request);
    }

    /** Records that an item has had a state at some time in an interval. */
    public void addRead(String source, long beginMicros, long endMicros, String key, Version seen) {
        singleReads.add(new Request(
                source + " " + key + " = " + seen, beginMicros, endMicros, List.of(Access.read(key, seen))));
    }

    /**
     * Records the state of an item in a backup. That may hold a transaction which was in progress at the response, and
     * which single reads see later. Call it after the last write.
     */
    public void addBackup(String source, long beginMicros, long respondedMicros, String key, Version seen) {
        long end = on(key::equals, transactional).stream()
                .filter(request -> !request.isRead() && request.beginMicros() < respondedMicros)
                .filter(request -> request.text().startsWith("transaction "))
                .mapToLong(request -> Math.min(request.endMicros(), Request.UNKNOWN - 1))
                .reduce(respondedMicros, Math::max);
        addRead(source, beginMicros, end, key, seen);
    }

    /** Records the state of an item in a recovery point. Call it after the last write. */
    public void addRecoveryPoint(String source, long atMicros, String key, Version seen) {
        long end = on(key::equals, transactional).stream()
                .filter(request -> !request.isRead() && !request.isUnknown() && request.beginMicros() > atMicros)
                .mapToLong(request -> request.endMicros() + MARK_DELAY_MICROS)
                .min()
                .orElse(Request.UNKNOWN - 1);
        addRead(source, atMicros - CLOCK_ERROR_MICROS, end, key, seen);
    }

    /** Checks that every item is linearizable, and that transactions are strictly serializable with all writes. */
    public void check() {
        List<Request> all =
                Stream.concat(transactional.stream(), singleReads.stream()).toList();
        List<String> keys = all.stream()
                .flatMap(request -> request.accesses().stream())
                .map(Access::key)
                .distinct()
                .sorted()
                .toList();
        for (String key : keys) {
            Linearizability.violation(on(key::equals, all)).ifPresent(found -> {
                throw new AssertionError("an item is not linearizable: " + key + ", " + found);
            });
        }
        for (String family : keys.stream().map(History::familyOf).distinct().toList()) {
            Linearizability.violation(on(key -> familyOf(key).equals(family), transactional))
                    .ifPresent(found -> {
                        throw new AssertionError("transactions are not serializable: " + found);
                    });
        }
    }

    private static String familyOf(String key) {
        return key.substring(0, key.indexOf('-'));
    }

    private static List<Request> on(Predicate<String> keys, List<Request> requests) {
        return requests.stream()
                .filter(request -> request.accesses().stream().anyMatch(access -> keys.test(access.key())))
                .map(request -> request.on(keys))
                .toList();
    }
}
