package dev.tepui.storage.simulation.history;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class HistoryTest {
    private final History history = new History();

    private static Access put(String key, String writer) {
        return new Access(key, any -> true, before -> new Version(writer, 0));
    }

    private static Access increment(String key) {
        return new Access(key, any -> true, before -> new Version("counter", before.counter() + 1));
    }

    private void add(long begin, long end, Access... accesses) {
        history.add(new Request("request", begin, end, List.of(accesses)));
    }

    @Test
    void shouldAcceptEitherOrderOfConcurrentWrites() {
        add(1, 4, put("a-1", "first"));
        add(2, 3, put("a-1", "second"));
        history.addRead("read", 5, 6, "a-1", new Version("first", 0));

        assertThatCode(history::check).doesNotThrowAnyException();
    }

    @Test
    void shouldRejectAStaleRead() {
        add(1, 2, put("a-1", "first"));
        add(3, 4, put("a-1", "second"));
        history.addRead("read", 5, 6, "a-1", new Version("first", 0));

        assertThatThrownBy(history::check).hasMessageContaining("not linearizable");
    }

    @Test
    void shouldLetAnUnknownWriteTakeEffectLateButOnlyOnce() {
        add(1, Request.UNKNOWN, increment("a-1"));
        history.addRead("read", 2, 3, "a-1", Version.ABSENT);
        history.addRead("read", 4, 5, "a-1", new Version("counter", 1));
        assertThatCode(history::check).doesNotThrowAnyException();

        history.addRead("read", 6, 7, "a-1", new Version("counter", 2));
        assertThatThrownBy(history::check).hasMessageContaining("not linearizable");
    }

    @Test
    void shouldRejectTwoWinnersOfOneCondition() {
        add(1, 4, put("a-1", "first").seeing(Version.ABSENT));
        add(2, 3, put("a-1", "second").seeing(Version.ABSENT));

        assertThatThrownBy(history::check).hasMessageContaining("not linearizable");
    }

    @Test
    void shouldRejectAPartlyVisibleTransaction() {
        add(1, 4, put("a-1", "both"), put("a-2", "both"));
        add(2, 3, Access.read("a-1", new Version("both", 0)), Access.read("a-2", Version.ABSENT));

        assertThatThrownBy(history::check).hasMessageContaining("not serializable");
    }

    @Test
    void shouldRejectWriteSkew() {
        add(1, 4, put("a-1", "first"), Access.read("a-2", Version.ABSENT));
        add(2, 3, put("a-2", "second"), Access.read("a-1", Version.ABSENT));

        assertThatThrownBy(history::check).hasMessageContaining("not serializable");
    }
}
