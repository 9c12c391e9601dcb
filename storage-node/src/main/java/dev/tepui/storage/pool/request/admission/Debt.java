package dev.tepui.storage.pool.request.admission;

import java.util.function.DoubleSupplier;

/**
 * The cost that steps of background work owe to one limit, and for which they wait behind each other. It is paid at the
 * current rate, so a wait follows the limit while it lasts. Not thread-safe.
 */
final class Debt {

    /** Short work, such as a step on a small table, does not wait. */
    private static final double BURST_SECONDS = 0.05;

    private final DoubleSupplier perSecond;
    private double charged;
    private double paid;
    private long paidAtNanos;

    /** @param perSecond the cost that the limit allows; positive, and infinite while there is no limit */
    Debt(long nowNanos, DoubleSupplier perSecond) {
        this.perSecond = perSecond;
        paidAtNanos = nowNanos;
    }

    /** One step's place in the queue. */
    record Share(Debt debt, double charged) {

        /** Returns how long the step must still wait at the current rate. */
        long waitMillis(long nowNanos) {
            double rate = debt.pay(nowNanos);
            return (long) (1e3 * Math.max(0, charged - debt.paid) / rate);
        }
    }

    Share charge(long nowNanos, double cost) {
        pay(nowNanos);
        charged += cost;
        return new Share(this, charged);
    }

    /** Returns the rate. */
    private double pay(long nowNanos) {
        double rate = perSecond.getAsDouble();
        paid = Double.isInfinite(rate)
                ? charged
                : Math.min(charged + BURST_SECONDS * rate, paid + (nowNanos - paidAtNanos) / 1e9 * rate);
        paidAtNanos = nowNanos;
        return rate;
    }
}
