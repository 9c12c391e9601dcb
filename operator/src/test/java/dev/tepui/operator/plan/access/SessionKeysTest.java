package dev.tepui.operator.plan.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.operator.desired.AccessFile.SessionKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SessionKeysTest {
    private static final Instant BEGIN = Instant.parse("2026-12-24T08:00:00Z");
    /** The longest session that a member grants. */
    private static final Duration SESSION = Duration.ofHours(1);

    private final Random random = new Random(23);

    private byte[] random(int bytes) {
        byte[] made = new byte[bytes];
        random.nextBytes(made);
        return made;
    }

    private static List<Integer> numbers(SessionKeys keys) {
        return keys.keys().stream().map(SessionKey::number).toList();
    }

    /** Members see a change minutes apart, and none may receive a session whose key it does not have yet. */
    @Test
    void shouldRotateKeysWithoutEndingASession() {
        SessionKeys keys = SessionKeys.first(List.of(), BEGIN, this::random);
        List<SessionKeys> steps = new ArrayList<>(List.of(keys));
        List<Instant> times = new ArrayList<>(List.of(BEGIN));
        for (Instant now = BEGIN; now.isBefore(BEGIN.plus(Duration.ofDays(30))); now = now.plusSeconds(600)) {
            SessionKeys next = SessionKeys.of(keys.keys(), Optional.of(keys.since()), now, this::random);
            if (!next.equals(keys)) {
                steps.add(next);
                times.add(now);
            }
            keys = next;
        }

        assertThat(steps.stream().map(SessionKeysTest::numbers).limit(7))
                .containsExactly(
                        List.of(1), List.of(1, 2), List.of(2, 1), List.of(2), List.of(2, 3), List.of(3, 2), List.of(3));
        for (int i = 1; i < steps.size(); i++) {
            SessionKeys before = steps.get(i - 1);
            SessionKeys after = steps.get(i);
            assertThat(before.keys())
                    .as("distributed before it is used")
                    .contains(after.keys().getFirst());
            assertThat(after.keys())
                    .as("valid while sessions of it last")
                    .contains(before.keys().getFirst());
            if (!after.keys().containsAll(before.keys())) {
                assertThat(Duration.between(times.get(i - 1), times.get(i))).isGreaterThan(SESSION);
            }
        }
    }

    @Test
    void shouldAcceptInheritedKeysOnlyUntilTheirSessionsHaveExpired() {
        List<SessionKey> inherited = List.of(new SessionKey(4, "used"), new SessionKey(5, "next"));

        SessionKeys first = SessionKeys.first(inherited, BEGIN, this::random);

        assertThat(numbers(first)).containsExactly(6, 4, 5);
        assertThat(SessionKeys.of(first.keys(), Optional.of(BEGIN), BEGIN.plus(SESSION), this::random))
                .isEqualTo(first);
        assertThat(numbers(SessionKeys.of(
                        first.keys(), Optional.of(BEGIN), BEGIN.plus(SessionKeys.RETIREMENT), this::random)))
                .containsExactly(6);
    }

    @Test
    void shouldKeepKeysWhoseAgeIsUnknown() {
        List<SessionKey> known = List.of(new SessionKey(7, "key"));

        assertThat(SessionKeys.of(known, Optional.empty(), BEGIN, this::random))
                .isEqualTo(new SessionKeys(known, BEGIN));
    }
}
