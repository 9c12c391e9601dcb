package dev.tepui.storage.background.bulk;

/** A token bucket for capacity units. The caller passes the time and the rate. Not thread-safe. */
public final class RateLimiter {
    /** Unused units accumulate for this long, which makes up for the pause of a checkpoint. */
    private static final long BURST_MILLIS = 250;

    /** Negative while the caller is ahead of its rate. */
    private double units;

    private long atMillis;

    public RateLimiter(long nowMillis) {
        atMillis = nowMillis;
    }

    /** Consumes units, even if the balance becomes negative. */
    public void take(double amount) {
        units -= amount;
    }

    /** Returns how long the caller must wait before its next request; 0 if it need not. */
    public long waitMillis(double unitsPerSecond, long nowMillis) {
        double perMilli = unitsPerSecond / 1_000;
        units = Math.min(units + (nowMillis - atMillis) * perMilli, BURST_MILLIS * perMilli);
        atMillis = nowMillis;
        return units >= 0 ? 0 : (long) Math.ceil(-units / perMilli);
    }
}
