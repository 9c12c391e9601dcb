package dev.tepui.e2e.kube.kubelet;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;

/** A {@link PodClock} for processes that a test starts without a cluster. It runs from a given time. */
public final class ShiftedClock {
    private final PodClock clock;
    private final Duration offset;

    /** Keeps its file in the directory. It needs libfaketime. */
    public ShiftedClock(Path directory, Instant start) {
        offset = Duration.between(Instant.now(), start).truncatedTo(ChronoUnit.SECONDS);
        clock = new PodClock(directory);
        clock.set(offset);
    }

    /** The time that the processes see. */
    public Instant now() {
        return Instant.now().plus(offset);
    }

    /** The environment that gives a process this clock. */
    public Map<String, String> variables() {
        return clock.variables();
    }

    /** Removes the shared memory files of a process that has exited. */
    public void cleanUpAfterExit(long pid) {
        clock.cleanUpAfterExit(pid);
    }
}
