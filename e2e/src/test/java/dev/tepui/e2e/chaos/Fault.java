package dev.tepui.e2e.chaos;

import java.util.stream.IntStream;

/** The faults of a round. All but {@link #ALL_DISKS_STALL} affect one member. */
enum Fault {
    STOP(0, 137),
    HUNG_SYNCS(70),
    SLOW_DISK,
    KILL(137),
    FULL_DISK(70, 73),
    HUNG_READS(70),
    ALL_DISKS_STALL;

    private final int[] exitCodes;

    Fault(int... exitCodes) {
        this.exitCodes = exitCodes;
    }

    /** Whether the affected member may exit with a code of docs/reference/exit-codes.md, or 137 for SIGKILL. */
    boolean explains(int exitCode) {
        return IntStream.of(exitCodes).anyMatch(code -> code == exitCode);
    }
}
