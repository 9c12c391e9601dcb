package dev.tepui.storage.model.migration;

/**
 * What the runner of a migration has last reported. Times are epoch milliseconds by the pool's clock, and 0 if unknown.
 *
 * @param phase the phase before a cutover; from then on the {@link Migration} determines it
 * @param message a sentence for the user, or null
 * @param caughtUpMillis the time up to which the source's changes have been applied
 * @param reverseCaughtUpMillis the time up to which this table's changes have been written to the source
 * @param lastVerification null until one has completed
 * @param problem null if there is none
 */
public record MigrationProgress(
        Phase phase,
        String message,
        Copied copied,
        long changesApplied,
        long caughtUpMillis,
        long reverseCaughtUpMillis,
        long lastSourceWriteMillis,
        boolean sourceStillWritten,
        Verification lastVerification,
        Problem problem) {

    /** The progress before the first report. */
    public static final MigrationProgress NONE =
            new MigrationProgress(Phase.STARTING, null, Copied.NONE, 0, 0, 0, 0, false, null, null);

    /** The phases that the status shows. */
    public enum Phase {
        STARTING("Starting"),
        COPYING("Copying"),
        FOLLOWING("Following"),
        VERIFYING("Verifying"),
        DRAINING("Draining"),
        CUT_OVER("CutOver"),
        ROLLING_BACK("RollingBack");

        private final String shown;

        Phase(String shown) {
            this.shown = shown;
        }

        /** The name in the status and in metrics. */
        public String shown() {
            return shown;
        }
    }

    /** The progress of the initial copy. {@code itemsTotal} is the source's estimate. */
    public record Copied(long items, long itemsTotal, int segmentsDone, int segments) {

        public static final Copied NONE = new Copied(0, 0, 0, 0);
    }

    /** A completed verification. {@code token} is the one that requested it, or null. */
    public record Verification(
            String token, long completedMillis, long itemsCompared, long differences, long repaired) {}

    /** Why the migration does not advance. {@code reason} is a CamelCase word, as in a condition. */
    public record Problem(String reason, String message) {}
}
