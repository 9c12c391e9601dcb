package dev.tepui.storage.task;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/**
 * Divides the duration of one request among the phases, on this member and on those to which it is forwarded. The
 * phases add up to the duration, also if parts of the request run in parallel. Thread-safe.
 */
public final class Timeline {
    /** For work that no client waits for. It records nothing. */
    public static final Timeline NONE = new Timeline(() -> 0);

    private static final int PHASES = Phase.values().length;

    private final LongSupplier clock;
    private final long startNanos;

    /** The phases on this member, and then those on others. They add up to {@link #assignedNanos}. */
    private final long[] nanos = new long[2 * PHASES];

    private long assignedNanos;
    private Phase phase = Phase.PROCESSING;
    private int openBranches;
    private long longestBranchNanos;
    private String forwardedTo;
    private long remotePauseNanos;
    private boolean hasElection;
    private boolean hasEnded;

    /** Starts in {@link Phase#PROCESSING}. {@code clock} is monotonic, in nanoseconds. */
    public Timeline(LongSupplier clock) {
        this.clock = clock;
        startNanos = clock.getAsLong();
    }

    /** Ends the current phase. */
    public void enter(Phase next) {
        if (this != NONE) {
            synchronized (this) {
                assign();
                phase = next;
            }
        }
    }

    private void assign() {
        if (!hasEnded) {
            long elapsed = clock.getAsLong() - startNanos;
            nanos[phase.ordinal()] += elapsed - assignedNanos;
            assignedNanos = elapsed;
        }
    }

    /** Moves the time by which the current phase exceeds {@code keptNanos} to another phase. */
    public void reassignExcess(long keptNanos, Phase other) {
        if (this != NONE) {
            synchronized (this) {
                assign();
                move(nanos[phase.ordinal()] - keptNanos, other.ordinal());
            }
        }
    }

    private void move(long wanted, int slot) {
        long moved = hasEnded ? 0 : Math.max(0, Math.min(wanted, nanos[phase.ordinal()]));
        nanos[phase.ordinal()] -= moved;
        nanos[slot] += moved;
    }

    /** Moves the time that another member reports out of the current phase. */
    public void recordForwarded(String member, ToLongFunction<Phase> nanosThere, long pauseNanos) {
        if (this != NONE) {
            synchronized (this) {
                assign();
                forwardedTo = member;
                remotePauseNanos = Math.max(remotePauseNanos, Math.min(pauseNanos, assignedNanos));
                for (Phase there : Phase.values()) {
                    move(nanosThere.applyAsLong(there), PHASES + there.ordinal());
                }
            }
        }
    }

    /** Records for how long the request's group has had its leader; 0 if it has none. */
    public void recordLeaderAge(long ageNanos) {
        if (this != NONE) {
            synchronized (this) {
                hasElection |= ageNanos <= clock.getAsLong() - startNanos;
            }
        }
    }

    /** Runs a part of the request on its own timeline. Overlapping time belongs to the part that ends first. */
    public <T> CompletionStage<T> branch(Function<Timeline, CompletionStage<T>> part) {
        if (this == NONE) {
            return part.apply(NONE);
        }
        synchronized (this) {
            if (openBranches++ == 0) {
                assign();
            }
        }
        Timeline branch = new Timeline(clock);
        // A dependent stage would wrap the failure.
        CompletableFuture<T> result = new CompletableFuture<>();
        part.apply(branch).whenComplete((value, failure) -> {
            join(branch, branch.end());
            if (failure == null) {
                result.complete(value);
            } else {
                result.completeExceptionally(failure);
            }
        });
        return result;
    }

    private synchronized void join(Timeline branch, long branchNanos) {
        openBranches--;
        if (hasEnded || branchNanos <= 0) {
            return;
        }
        long unassigned = branch.startNanos + branchNanos - startNanos - assignedNanos;
        double share = Math.clamp((double) unassigned / branchNanos, 0, 1);
        for (int slot = 0; slot < nanos.length; slot++) {
            long part = (long) (share * branch.nanos[slot]);
            nanos[slot] += part;
            assignedNanos += part;
        }
        hasElection |= branch.hasElection;
        remotePauseNanos = Math.max(remotePauseNanos, branch.remotePauseNanos);
        if (branch.forwardedTo != null && branchNanos > longestBranchNanos) {
            longestBranchNanos = branchNanos;
            forwardedTo = branch.forwardedTo;
        }
    }

    /** Stops the clock, and returns the duration in nanoseconds. Idempotent. */
    public synchronized long end() {
        assign();
        hasEnded = true;
        return assignedNanos;
    }

    public synchronized long localNanos(Phase of) {
        return nanos[of.ordinal()];
    }

    public synchronized long remoteNanos(Phase of) {
        return nanos[PHASES + of.ordinal()];
    }

    /** The member that has responded to the slowest forwarded part, or null. */
    public synchronized String forwardedTo() {
        return forwardedTo;
    }

    public synchronized long remotePauseNanos() {
        return remotePauseNanos;
    }

    public synchronized boolean hasElection() {
        return hasElection;
    }
}
