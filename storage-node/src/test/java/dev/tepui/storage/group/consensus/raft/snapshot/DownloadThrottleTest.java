package dev.tepui.storage.group.consensus.raft.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.store.CopySpace;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DownloadThrottleTest {
    private final AtomicLong freeBytes = new AtomicLong();
    private final DownloadThrottle throttle = new DownloadThrottle(new CopySpace(freeBytes::get, () -> 100));

    @Test
    void shouldPauseBeforeTheVolumeIsFullAndResume() {
        beginWith(150);
        assertThat(throttle.throttledByThroughput(10)).isEqualTo(10);

        freeBytes.set(24);
        assertThat(throttle.throttledByThroughput(10)).isZero();
        assertThat(throttle.hasUsedUpRoom())
                .as("a compaction may still free space")
                .isFalse();

        freeBytes.set(25);
        assertThat(throttle.throttledByThroughput(10)).isEqualTo(10);
    }

    @ParameterizedTest
    @CsvSource({"150, true", "40, false"})
    void shouldAskForTheSpaceOfTheStateOnlyIfThatMakesRoom(long freeAtStart, boolean isAsked) {
        beginWith(freeAtStart);

        freeBytes.set(24);
        IntStream.range(0, 10).forEach(retry -> throttle.throttledByThroughput(10));

        assertThat(throttle.hasUsedUpRoom()).isEqualTo(isAsked);
    }

    @Test
    void shouldCountTheRoomThatTheFilesOfACancelledDownloadLeave() {
        beginWith(30);
        freeBytes.set(150);
        throttle.throttledByThroughput(10);

        freeBytes.set(24);
        IntStream.range(0, 10).forEach(retry -> throttle.throttledByThroughput(10));

        assertThat(throttle.hasUsedUpRoom()).isTrue();
    }

    private void beginWith(long free) {
        freeBytes.set(free);
        throttle.beginDownload();
        throttle.throttledByThroughput(1);
    }
}
