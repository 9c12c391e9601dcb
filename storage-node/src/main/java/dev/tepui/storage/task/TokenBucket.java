package dev.tepui.storage.task;

/**
 * A token bucket. Unused units accumulate for the time of a burst. The balance may become negative, and the refill then
 * pays the debt first. The caller passes the time and the rate on each call, since the rate may change. Not
 * thread-safe.
 */
public final class TokenBucket {
    /** Source: DynamoDB's documentation of burst capacity. */
    public static final int BURST_SECONDS = 300;

    private final long burstMillis;
    private final boolean capsDebt;
    private double units;
    private long atMillis;

    /** The refill rate per second at the last update. */
    private double rate;

    private TokenBucket(long burstMillis, boolean capsDebt, double units, long nowMillis) {
        this.burstMillis = burstMillis;
        this.capsDebt = capsDebt;
        this.units = units;
        atMillis = nowMillis;
    }

    /**
     * Returns a bucket for a table's capacity. It is full, because small tables are loaded right after they are
     * created. Its debt is capped at one burst, because no client would wait for hours.
     */
    public static TokenBucket ofCapacity(double perSecond, long nowMillis) {
        return new TokenBucket(BURST_SECONDS * 1_000L, true, perSecond * BURST_SECONDS, nowMillis);
    }

    /** Returns an empty bucket for background work, which pays all of its debt. */
    public static TokenBucket empty(long burstMillis, long nowMillis) {
        return new TokenBucket(burstMillis, false, 0, nowMillis);
    }

    /** Refills the bucket and returns the balance; a negative value is a debt. */
    public double left(double perSecond, long nowMillis) {
        return refill(perSecond, perSecond * (burstMillis / 1_000.0), nowMillis);
    }

    /** As {@link #left}, for a caller that limits the balance itself. */
    public double refill(double perSecond, double most, long nowMillis) {
        // A thread may pass a slightly stale time.
        long passed = Math.max(0, nowMillis - atMillis);
        // The time of a rate change is unknown, so a client gets the higher rate instead of being throttled wrongly.
        double added = (capsDebt ? Math.max(perSecond, rate) : perSecond) * passed / 1_000;
        units = Math.min((capsDebt ? Math.max(units, -most) : units) + added, most);
        rate = perSecond;
        atMillis += passed;
        return units;
    }

    /** Refills the bucket and consumes units, even if the balance becomes negative. */
    public void take(double amount, double perSecond, long nowMillis) {
        left(perSecond, nowMillis);
        take(amount);
    }

    /** Consumes units, even if the balance becomes negative. */
    public void take(double amount) {
        units -= amount;
    }

    /** Consumes as many whole units as the balance covers, up to {@code wanted}, and returns their number. */
    public int takeUpTo(int wanted) {
        int granted = (int) Math.max(0, Math.min(wanted, units));
        take(granted);
        return granted;
    }

    /** Returns how long the refill takes to pay the debt; 0 if there is none. */
    public long waitMillis(double perSecond, long nowMillis) {
        double left = left(perSecond, nowMillis);
        return left >= 0 ? 0 : (long) Math.ceil(-left * 1_000 / perSecond);
    }

    /** Caps the balance. */
    public void limitTo(double most) {
        units = Math.min(units, most);
    }

    /** Sets the balance as of the given time. */
    public void set(double left, long thenMillis) {
        units = left;
        atMillis = thenMillis;
    }

    /** Returns the time of the last update. */
    public long atMillis() {
        return atMillis;
    }
}
