package dev.tepui.operator.plan.access;

import dev.tepui.operator.desired.AccessFile.SessionKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * Rotates the keys from which members derive session credentials. Every member must know the key of every session, and
 * members see a change at different times, so rotation has several steps:
 *
 * <ol>
 *   <li>The next key is distributed alongside the current one, which stays first, so the next key is not used yet.
 *   <li>After {@link #PROPAGATION} all members know it. It becomes the first, and new sessions use it.
 *   <li>After {@link #RETIREMENT} all sessions of the old key have expired, and it is removed.
 *   <li>After {@link #LIFETIME} the next key is distributed.
 * </ol>
 *
 * @param since the time at which the keys last changed
 */
record SessionKeys(List<SessionKey> keys, Instant since) {
    /** How long a key is used. A session lasts hours at most. */
    static final Duration LIFETIME = Duration.ofDays(7);

    /** Longer than kubelets take to propagate a Secret change to all members. */
    static final Duration PROPAGATION = Duration.ofHours(1);

    /** The longest session, one hour, that a member may start while the change spreads. */
    static final Duration RETIREMENT = PROPAGATION.plusHours(1);

    private static final int BYTES = 32;

    /** The keys of a new pool. It starts sessions with a key of its own, and retires the inherited ones. */
    static SessionKeys first(List<SessionKey> inherited, Instant now, IntFunction<byte[]> random) {
        SessionKey own =
                next(inherited.stream().mapToInt(SessionKey::number).max().orElse(0), random);
        return new SessionKeys(Stream.concat(Stream.of(own), inherited.stream()).toList(), now);
    }

    /**
     * Advances the rotation to the current time.
     *
     * @param present the keys that the members know, at least one
     * @param since the time at which they last changed; empty if it is unknown
     * @param random generates the given number of random bytes
     */
    static SessionKeys of(List<SessionKey> present, Optional<Instant> since, Instant now, IntFunction<byte[]> random) {

        if (since.isEmpty()) {
            return new SessionKeys(present, now);
        }
        Duration age = Duration.between(since.get(), now);
        SessionKey used = present.getFirst();
        SessionKey other = present.getLast();
        if (other.number() > used.number()) {
            return age.compareTo(PROPAGATION) < 0
                    ? new SessionKeys(present, since.get())
                    : new SessionKeys(List.of(other, used), now);
        }
        if (age.compareTo(RETIREMENT) < 0) {
            return new SessionKeys(present, since.get());
        }
        return age.compareTo(LIFETIME) < 0
                ? new SessionKeys(List.of(used), since.get())
                : new SessionKeys(List.of(used, next(used.number(), random)), now);
    }

    private static SessionKey next(int number, IntFunction<byte[]> random) {
        return new SessionKey(number + 1, Base64.getEncoder().encodeToString(random.apply(BYTES)));
    }
}
