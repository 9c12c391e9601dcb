package dev.tepui.storage.model.expression;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class SubstringsTest {

    @Test
    void shouldAgreeWithTheNaiveSearch() {
        Random random = new Random(1);
        for (int round = 0; round < 5_000; round++) {
            String text = repetitive(random, 60);
            String part = repetitive(random, 20);

            assertThat(Substrings.contains(text, part))
                    .as("%s in %s", part, text)
                    .isEqualTo(text.contains(part));
        }
    }

    /** The naive search makes 10^12 comparisons. */
    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void shouldFinishWhenEveryPositionAlmostMatches() {
        String run = "a".repeat(1_000_000);

        assertThat(Substrings.contains(run + run, run + "b")).isFalse();
    }

    private static String repetitive(Random random, int maxLength) {
        return random.ints(random.nextInt(maxLength), 0, 6)
                .mapToObj(n -> n == 0 ? "b" : "a")
                .collect(Collectors.joining());
    }
}
