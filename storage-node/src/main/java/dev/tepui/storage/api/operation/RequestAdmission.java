package dev.tepui.storage.api.operation;

import dev.tepui.storage.model.scaling.Units;
import dev.tepui.storage.pool.request.admission.Admission;
import dev.tepui.storage.pool.request.admission.Gate;
import dev.tepui.storage.pool.request.admission.Rejection;
import dev.tepui.storage.pool.request.admission.Ticket;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.task.Phase;
import dev.tepui.storage.task.Stages;
import dev.tepui.storage.task.Timeline;
import dev.tepui.storage.wire.error.ApiError;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Takes one API request through this member's {@link Admission}, and throttles it if this member or another one rejects
 * it. A request is admitted once, however often it accesses items. Thread-safe.
 */
public final class RequestAdmission {
    private final Admission admission;
    private final RequestOrigin origin;
    private final TableUsageObserver usage;
    private final Timeline time;

    /** Completes when the request may run. Null until the request accesses items. */
    private CompletableFuture<Void> admitted;

    private Ticket held;
    private long readBytes;
    private boolean wasEvicted;
    private boolean wasThrottled;

    public RequestAdmission(Admission admission, RequestOrigin origin, TableUsageObserver usage, Timeline time) {
        this.time = time;
        this.admission = admission;
        this.origin = origin;
        this.usage = usage;
    }

    /** Runs {@code execution} once the request is admitted. Throws what it throws if the request need not wait. */
    <T> CompletionStage<T> run(TableDemand demand, Supplier<CompletionStage<T>> execution) {
        CompletableFuture<Void> turn = enter(demand);
        CompletableFuture<T> result =
                (isSuccess(turn) ? execution.get() : turn.thenCompose(now -> execution.get())).toCompletableFuture();
        if (isSuccess(result)) {
            return result;
        }
        return result.exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                Stages.unwrap(failure) instanceof Groups.OverloadedException overloaded
                        ? throttle(demand, overloaded.rejection())
                        : failure));
    }

    private static boolean isSuccess(CompletableFuture<?> stage) {
        return stage.isDone() && !stage.isCompletedExceptionally();
    }

    private CompletableFuture<Void> enter(TableDemand demand) {
        CompletableFuture<Void> turn;
        synchronized (this) {
            if (admitted != null) {
                return admitted;
            }
            turn = new CompletableFuture<>();
            admitted = turn;
        }
        CompletableFuture<Ticket> decided =
                admission.enter(demand.units() == Units.WRITE ? Gate.WRITES : Gate.READS, demand.demand());
        if (decided.isDone()) {
            take(demand, decided.join(), turn);
        } else {
            time.enter(Phase.ADMISSION);
            decided.thenAccept(ticket -> origin.resume(() -> resume(demand, ticket, turn)));
        }
        return turn;
    }

    private void resume(TableDemand demand, Ticket ticket, CompletableFuture<Void> turn) {
        time.enter(Phase.PROCESSING);
        if (ticket.rejection() == null && origin.isDisconnected()) {
            ticket.abandon();
            turn.completeExceptionally(new Groups.OverloadedException(Rejection.DISCONNECTED));
        } else {
            take(demand, ticket, turn);
        }
    }

    private void take(TableDemand demand, Ticket ticket, CompletableFuture<Void> turn) {
        Rejection rejection = ticket.rejection();
        synchronized (this) {
            held = rejection == null ? ticket : null;
            wasEvicted = rejection != null && rejection != Rejection.TIMEOUT;
        }
        if (rejection == null) {
            usage.admitted(demand.table(), ticket.cost());
            turn.complete(null);
        } else {
            turn.completeExceptionally(new Groups.OverloadedException(rejection));
        }
    }

    private ApiError throttle(TableDemand demand, Rejection rejection) {
        ApiError error = ThrottlingErrors.overloaded(demand.arn(), demand.units());
        synchronized (this) {
            if (wasThrottled) {
                return error;
            }
            wasThrottled = true;
        }
        usage.rejected(demand.table(), rejection);
        if (rejection != Rejection.DISCONNECTED) {
            usage.throttled(demand.table(), "", error.throttling().reason());
        }
        return error;
    }

    synchronized void recordRead(long bytes) {
        readBytes += bytes;
    }

    /** Returns the size of the items that have been read for the request. */
    public synchronized long readBytes() {
        return readBytes;
    }

    /** Whether this member may have rejected the request before it had waited for the maximum time. */
    public synchronized boolean wasEvicted() {
        return wasEvicted;
    }

    /** Ends the request, and passes its ticket on to be released, if it holds one. */
    public void end(boolean hasSucceeded, Consumer<Ticket> release) {
        Ticket ticket;
        synchronized (this) {
            ticket = held;
            held = null;
            if (ticket != null && hasSucceeded) {
                ticket.recordSuccess(readBytes);
            }
        }
        if (ticket != null) {
            release.accept(ticket);
        }
    }
}
