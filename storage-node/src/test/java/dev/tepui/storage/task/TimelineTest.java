package dev.tepui.storage.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TimelineTest {
    private long now = 1_000_000;
    private final Timeline request = new Timeline(() -> now);

    @Test
    void shouldCountOverlappingPartsOnce() {
        now += 5;
        CompletableFuture<Void> slow = begin(Phase.REPLICATION);
        now += 50;
        CompletableFuture<Void> quick = begin(Phase.DISK);
        now += 25;
        quick.complete(null);
        now += 25;
        slow.complete(null);
        request.enter(Phase.RESPONSE);
        now += 7;

        assertThat(request.end()).isEqualTo(112);
        assertThat(Stream.of(Phase.values()).map(request::localNanos)).containsExactly(5L, 0L, 0L, 75L, 25L, 7L);
    }

    @Test
    void shouldAddUpToTheDurationForAnyOrderOfParts() {
        Random random = new Random(1);
        List<CompletableFuture<Void>> open = new ArrayList<>();
        for (int step = 0; step < 10_000; step++) {
            now += random.nextInt(1_000);
            if (open.isEmpty() || random.nextBoolean()) {
                open.add(begin(Phase.values()[random.nextInt(6)]));
            } else {
                open.remove(random.nextInt(open.size())).complete(null);
            }
        }
        long duration = request.end();
        assertThat(duration).isEqualTo(now - 1_000_000);
        now += 1_000;
        open.forEach(late -> late.complete(null));

        assertThat(Stream.of(Phase.values())
                        .mapToLong(request::localNanos)
                        .map(Math::abs)
                        .sum())
                .isEqualTo(duration);
    }

    @Test
    void shouldTakeNoMoreFromAnotherMemberThanItHasWaited() {
        request.branch(call -> {
            call.enter(Phase.FORWARDING);
            now += 100;
            call.recordForwarded("b", phase -> phase == Phase.DISK ? 120 : 0, 500);
            call.recordLeaderAge(101);
            return CompletableFuture.completedFuture(null);
        });

        assertThat(List.of(request.end(), request.remoteNanos(Phase.DISK), request.remotePauseNanos()))
                .containsOnly(100L);
        assertThat(request.forwardedTo()).isEqualTo("b");
        assertThat(request.hasElection()).isFalse();
    }

    private CompletableFuture<Void> begin(Phase phase) {
        CompletableFuture<Void> part = new CompletableFuture<>();
        request.branch(own -> {
            own.enter(phase);
            return part;
        });
        return part;
    }
}
