package dev.tepui.storage.simulation.history;

import dev.tepui.storage.simulation.kernel.Trace;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * An atomic request, and the interval in which it has taken effect.
 *
 * @param endMicros {@link #UNKNOWN} if it may take effect at any later time, or never
 */
public record Request(String text, long beginMicros, long endMicros, List<Access> accesses) {
    public static final long UNKNOWN = Long.MAX_VALUE;

    boolean isUnknown() {
        return endMicros == UNKNOWN;
    }

    boolean isRead() {
        return accesses.stream().allMatch(access -> access.effect() == null);
    }

    /** Returns the part that concerns some keys. */
    Request on(Predicate<String> keys) {
        return new Request(
                text,
                beginMicros,
                endMicros,
                accesses.stream().filter(access -> keys.test(access.key())).toList());
    }

    /** Returns the items after the request, or null if it cannot have happened in this state. */
    Map<String, Version> applyTo(Map<String, Version> items) {
        Map<String, Version> after = new TreeMap<>(items);
        for (Access access : accesses) {
            Version before = items.getOrDefault(access.key(), Version.ABSENT);
            if (!access.requires().test(before)) {
                return null;
            }
            if (access.effect() != null) {
                after.put(access.key(), access.effect().apply(before));
            }
        }
        after.values().removeIf(Version.ABSENT::equals);
        return after;
    }

    @Override
    public String toString() {
        return Trace.time(beginMicros) + " to " + (isUnknown() ? "   unknown" : Trace.time(endMicros)) + " " + text;
    }
}
