package dev.tepui.storage.api.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.policy.Policy;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PolicyCacheTest {
    /** Returns a policy of the maximum length. */
    private static Policy get(int id) {
        String text = """
                {"Id": "%d%s", "Statement": {"Effect": "Deny", "Principal": "*", "Action": "*", "Resource": "*"}}""";
        return PolicyCache.OF_RESOURCES.get(text.formatted(id, " ".repeat(20_000)));
    }

    @Test
    void shouldLimitTheTotalSizeOfCachedPolicies() {
        Policy first = get(0);
        assertThat(get(0)).isSameAs(first);

        List<Policy> parsed =
                IntStream.range(0, 100).mapToObj(PolicyCacheTest::get).toList();
        assertThat(IntStream.range(0, 100)
                        .filter(id -> get(id) == parsed.get(id))
                        .count())
                .isLessThan(50);
    }
}
