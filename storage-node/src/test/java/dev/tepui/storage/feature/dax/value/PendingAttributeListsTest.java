package dev.tepui.storage.feature.dax.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PendingAttributeListsTest {
    /** Knows a number only after its future is completed. */
    private static final class SlowLists implements AttributeLists {
        private final MemoryLists all = new MemoryLists();
        private final List<List<String>> asked = new ArrayList<>();
        private final List<CompletableFuture<Void>> responses = new ArrayList<>();

        @Override
        public List<String> names(long number) {
            return all.names(number);
        }

        @Override
        public long number(List<String> names) {
            int place = asked.indexOf(names);
            if (place < 0) {
                place = asked.size();
                asked.add(names);
                responses.add(new CompletableFuture<>());
            }
            if (!responses.get(place).isDone()) {
                throw new UnknownListException(responses.get(place));
            }
            return all.number(names);
        }
    }

    private final SlowLists slow = new SlowLists();
    private final PendingAttributeLists lists = new PendingAttributeLists(slow);

    private void write(int sets) {
        for (int i = 0; i < sets; i++) {
            lists.number(List.of("name" + i));
        }
    }

    private CompletableFuture<Void> unknown(int sets) {
        return catchThrowableOfType(UnknownListException.class, () -> lists.collect(() -> write(sets)))
                .known()
                .toCompletableFuture();
    }

    @Test
    void shouldLookUpAllListsOfAResponseTogether() {
        CompletableFuture<Void> known = unknown(50);

        assertThat(slow.asked).hasSize(50);
        assertThat(known).isNotDone();
        slow.responses.forEach(response -> response.complete(null));
        assertThat(known).isCompleted();
        List<Long> numbers = new ArrayList<>();
        lists.collect(() -> numbers.add(lists.number(List.of("name7"))));
        assertThat(numbers).containsExactly(slow.all.number(List.of("name7")));
    }

    /** Each lookup is a write to the catalogue, which is shared with other requests. */
    @Test
    void shouldLimitConcurrentLookups() {
        unknown(10_000);

        assertThat(slow.asked).hasSize(100);
    }
}
