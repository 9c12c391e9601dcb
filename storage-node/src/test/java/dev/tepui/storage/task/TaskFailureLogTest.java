package dev.tepui.storage.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.Messenger;
import dev.tepui.storage.group.consensus.NotLeaderException;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.pool.control.region.RegionLink;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.event.EventRecordingLogger;
import org.slf4j.event.Level;
import org.slf4j.event.SubstituteLoggingEvent;
import org.slf4j.helpers.SubstituteLogger;

class TaskFailureLogTest {
    private final Queue<SubstituteLoggingEvent> events = new ArrayDeque<>();
    private long nowMillis;
    private final TaskFailureLog log = new TaskFailureLog(
            "test", () -> nowMillis, new EventRecordingLogger(new SubstituteLogger("test", events, false), events));

    private static Stream<Throwable> expectedFailures() {
        return Stream.of(
                new NotLeaderException(1),
                new Groups.UnavailableException("no quorum"),
                new Groups.OutcomeUnknownException("leader lost"),
                new Groups.StorageFullException(),
                new Messenger.NotSentException("no connection"),
                new RegionLink.UnreachableException("no connection"),
                new ObjectStoreException(ObjectStoreException.Kind.UNAVAILABLE, "503", null),
                new TimeoutException(),
                new IllegalStateException(new TimeoutException()));
    }

    @ParameterizedTest
    @MethodSource("expectedFailures")
    void shouldLogAnExpectedFailureAtInfoWithoutAStackTrace(Throwable failure) {
        log.log("group=1", new CompletionException(failure));

        assertThat(events).singleElement().satisfies(event -> {
            assertThat(event.getLevel()).isEqualTo(Level.INFO);
            assertThat(event.getThrowable()).isNull();
        });
    }

    @Test
    void shouldLogABugAtErrorWithItsStackTraceOnceInTenMinutes() {
        for (; nowMillis <= 600_000; nowMillis += 1_000) {
            log.log("group=1", new CompletionException(new ClassCastException("at " + nowMillis)));
        }

        assertThat(events).allSatisfy(event -> {
            assertThat(event.getLevel()).isEqualTo(Level.ERROR);
            assertThat(event.getThrowable()).isInstanceOf(ClassCastException.class);
        });
        assertThat(events)
                .extracting(event -> event.getArgumentArray()[0])
                .containsExactly("task=test group=1 suppressed=0", "task=test group=1 suppressed=599");
    }

    @Test
    void shouldNotLetOneFailureHideAnother() {
        log.log("", new NotLeaderException(1));
        log.log("", new IllegalStateException("one bug"));
        log.log("", new IllegalStateException("another bug"));

        assertThat(events)
                .extracting(SubstituteLoggingEvent::getLevel)
                .containsExactly(Level.INFO, Level.ERROR, Level.ERROR);
    }
}
