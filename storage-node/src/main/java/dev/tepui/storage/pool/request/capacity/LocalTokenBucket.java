package dev.tepui.storage.pool.request.capacity;

import dev.tepui.storage.pool.request.capacity.CapacityMessage.Response;
import dev.tepui.storage.pool.request.capacity.CapacityMessage.Use;
import dev.tepui.storage.task.TokenBucket;
import java.util.function.Consumer;

/**
 * One node's view of a pool-wide capacity budget. It holds the balance that the capacity coordinator last reported,
 * minus this node's consumption since then, and reserves the other nodes' share.
 *
 * <p>It never throttles for lack of information: before the first response, and for the refill later than
 * {@link #RESPONSE_TTL_MILLIS} after the latest one, it assumes that no other node consumes anything. It never forgets
 * a debt either, because the real balance cannot exceed the one that it holds. Thread-safe.
 */
final class LocalTokenBucket {
    /** How long the other nodes' share of the refill stays reserved; also the longest interval between reports. */
    static final long RESPONSE_TTL_MILLIS = 1_000;

    /** Report early when this fraction of the remaining units may have been consumed. */
    private static final double REPORT_THRESHOLD = 0.1;

    /** The minimum cost of a request: an eventually consistent read of up to 4 KB. */
    private static final double REQUEST_UNITS_MIN = 0.5;

    /** The number of requests over which the mean cost is computed. */
    private static final int REQUESTS = 1_000;

    private final BudgetId id;
    private final Consumer<LocalTokenBucket> used;

    /** The balance if the other nodes had consumed nothing since the coordinator's response: an upper bound. */
    private final TokenBucket whole;

    private double perSecond;

    /** The balance that the coordinator reported, the time of that report, and this node's share. */
    private double reported;

    private long askedMillis;
    private double part = 1;

    /** Usage not yet reported to the coordinator. */
    private double taken;

    private double rejected;
    private boolean markedForReport;

    /** The number of recently admitted requests, and the units that they consumed in total. */
    private double requests;

    private double units;

    /** @param used called when there is usage to report, once until the next {@link #report}; must not block */
    LocalTokenBucket(BudgetId id, double perSecond, long nowMillis, Consumer<LocalTokenBucket> used) {
        this.id = id;
        this.used = used;
        this.perSecond = perSecond;
        whole = TokenBucket.ofCapacity(perSecond, nowMillis);
        askedMillis = nowMillis - RESPONSE_TTL_MILLIS;
    }

    /** Returns 0 if a request is admitted; otherwise the milliseconds until one might be, at least 1. */
    synchronized long waitMillis(double rate, long nowMillis) {
        if (hasRoom(rate, nowMillis)) {
            return 0;
        }
        rejected += requests == 0 ? 1 : Math.max(units / requests, REQUEST_UNITS_MIN);
        markForReport();
        // The time until the table's debt is paid. The other nodes' share is refreshed within a second.
        double owed = Math.max(0, -whole.left(perSecond, nowMillis)) * 1_000 / perSecond;
        return 1 + (long) Math.min(-left(nowMillis) * 1_000 / perSecond, owed + RESPONSE_TTL_MILLIS);
    }

    /** Returns whether a request may start; if so, counts it as started. */
    synchronized boolean hasRoom(double rate, long nowMillis) {
        perSecond = rate;
        if (left(nowMillis) <= 0) {
            return false;
        }
        requests++;
        if (requests > REQUESTS) {
            requests /= 2;
            units /= 2;
        }
        return true;
    }

    /** Charges the units that a request consumed. */
    synchronized void take(double amount, double rate, long nowMillis) {
        perSecond = rate;
        whole.take(amount, perSecond, nowMillis);
        taken += amount;
        units += amount;
        markForReport();
    }

    private void markForReport() {
        if (!markedForReport) {
            markedForReport = true;
            used.accept(this);
        }
    }

    private double left(long nowMillis) {
        long known = Math.clamp(nowMillis - askedMillis, 0, RESPONSE_TTL_MILLIS);
        // The reported balance may exceed the burst capacity if the table's rate has been lowered since.
        double ofAll = Math.clamp(reported + perSecond * known / 1_000, 0, perSecond * TokenBucket.BURST_SECONDS);
        return whole.left(perSecond, nowMillis) - (1 - part) * ofAll;
    }

    /** Returns whether to report now, because the coordinator's response may differ from this node's estimate. */
    synchronized boolean isDue(long nowMillis) {
        // While the debt exceeds one second of refill, there is no need to report early.
        boolean matters =
                whole.left(perSecond, nowMillis) > -perSecond && taken + rejected >= left(nowMillis) * REPORT_THRESHOLD;
        return matters || nowMillis - askedMillis >= RESPONSE_TTL_MILLIS;
    }

    /** Returns the unreported usage and marks it as reported. */
    synchronized Use report(long nowMillis) {
        Use use = new Use(id, (long) perSecond, taken, rejected, whole.left(perSecond, nowMillis));
        taken = 0;
        rejected = 0;
        markedForReport = false;
        return use;
    }

    /** Applies the coordinator's response to the latest report, which was made at {@code thenMillis}. */
    synchronized void applyResponse(Response response, long thenMillis) {
        reported = response.left();
        part = response.part();
        askedMillis = thenMillis;
        whole.set(reported - taken, thenMillis);
    }

    /** Returns whether the bucket has been unused for longer than {@code millis}. */
    synchronized boolean isUnused(long millis, long nowMillis) {
        return nowMillis - whole.atMillis() > millis;
    }
}
