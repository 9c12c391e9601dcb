package dev.tepui.storage.feature.migration.runner;

import dev.tepui.storage.model.migration.Migration;
import dev.tepui.storage.model.migration.MigrationProgress;
import dev.tepui.storage.model.migration.MigrationProgress.Phase;
import dev.tepui.storage.model.migration.MigrationSpec.Primary;
import java.time.Instant;

/** Decides the next step of a migration, and describes it for the status. Pure. */
final class MigrationPlanner {
    /** How long the source must have had no write before the table opens. */
    static final long QUIET_MILLIS = 2_500;

    /**
     * A follower that has not advanced for longer does not show that the source is idle now. The age of its position is
     * no such sign, because it grows with the number of shards.
     */
    static final long STALLED_MILLIS = 5_000;

    /** How long after a foreign write the status reports that the source is still written. */
    static final long FOREIGN_WRITE_MILLIS = 300_000;

    /** What the runner does in addition to reading the source's stream. */
    enum Step {
        NONE,
        COPY,
        VERIFY,
        CUT_OVER,
        ROLL_BACK,
        END
    }

    /**
     * What this runner has seen of the source's stream. Times are by the pool's clock.
     *
     * @param caughtUpMillis all changes before this time have been applied; 0 if unknown
     * @param writeReceivedMillis when the last write, other than an expiry, was received; 0 if none was
     * @param advancedMillis when {@code caughtUpMillis} last increased; 0 if it never has
     */
    record StreamStatus(long caughtUpMillis, long writeReceivedMillis, long advancedMillis) {
        StreamStatus caughtUp(long upToMillis, long nowMillis) {
            boolean hasAdvanced = caughtUpMillis != 0 && upToMillis > caughtUpMillis;
            return new StreamStatus(upToMillis, writeReceivedMillis, hasAdvanced ? nowMillis : advancedMillis);
        }

        StreamStatus written(long nowMillis) {
            return new StreamStatus(caughtUpMillis, nowMillis, advancedMillis);
        }
    }

    /**
     * The inputs of a decision.
     *
     * @param reported the progress that the status shows
     * @param stream null until the source has been checked and its stream is positioned
     * @param requestedMillis when this runner first saw the current request for a cutover
     */
    record Facts(
            Migration migration,
            RunnerState state,
            MigrationProgress reported,
            StreamStatus stream,
            long requestedMillis,
            long nowMillis) {}

    /** A step, and what the status shows during it. */
    record Decision(Step step, Phase phase, String message, boolean sourceStillWritten) {
        Decision(Step step, Phase phase, String message) {
            this(step, phase, message, false);
        }
    }

    private MigrationPlanner() {}

    static Decision decide(Facts facts) {
        return switch (facts.migration().stage()) {
            case INBOUND -> inbound(facts);
            case OPEN -> open(facts);
            case ROLLING_BACK ->
                new Decision(
                        Step.ROLL_BACK,
                        Phase.ROLLING_BACK,
                        "Writing the last changes to the source. Do not write to the source yet.",
                        hasRecentForeignWrite(facts));
            case CHECKING, HALTED, ENDING -> throw new IllegalArgumentException("the migration is not runnable");
        };
    }

    private static Decision open(Facts facts) {
        Migration migration = facts.migration();
        String writes = migration.spec().reverseReplication()
                ? "The table accepts writes and replicates them to the source. "
                : "The table accepts writes. ";
        boolean isComplete = facts.state().late().areComplete(migration.cutover());
        return new Decision(
                isComplete && migration.awaitsLateChanges() ? Step.END : Step.NONE,
                Phase.CUT_OVER,
                writes + (isComplete ? adviceToEnd(facts) : reasonToWait(facts)),
                hasRecentForeignWrite(facts));
    }

    private static String adviceToEnd(Facts facts) {
        return "No more late changes are expected."
                + (facts.state().gap() ? " The source's stream had a gap, so writes to it may be unreported." : "")
                + (facts.state().lacksWrites() ? " Check the items whose changes were not applied first." : "")
                + " Remove spec.migration to end the migration"
                + (facts.migration().spec().reverseReplication() ? " when you no longer need a rollback." : ".");
    }

    private static String reasonToWait(Facts facts) {
        if (facts.state().gap()) {
            return Problems.LATE_CHANGES_UNKNOWN.message();
        }
        long awaitedMillis =
                facts.state().late().awaitedMillis(facts.migration().cutover());
        return "Changes from before the cutover can still arrive, so keep the source and its credentials. The"
                + " migration " + (facts.migration().awaitsLateChanges() ? "ends" : "can end")
                + " when the source's stream has been read up to "
                + Instant.ofEpochSecond(Math.ceilDiv(awaitedMillis, 1_000)) + ".";
    }

    private static Decision inbound(Facts facts) {
        RunnerState state = facts.state();
        boolean wantsCutover = facts.migration().spec().primary() == Primary.TARGET;
        String waiting = wantsCutover ? " The cutover waits for it." : "";
        if (facts.stream() == null) {
            String what = state.gap()
                    ? "Changes of the source may be missing. Checking its stream before a verification."
                    : "Checking the source and its stream.";
            return new Decision(Step.NONE, Phase.STARTING, what + waiting);
        }
        if (!state.isCopied()) {
            return new Decision(Step.COPY, Phase.COPYING, "Copying the source's items." + waiting);
        }
        String verification = verificationReason(facts);
        if (verification != null) {
            return new Decision(Step.VERIFY, Phase.VERIFYING, verification + waiting + compared(state.verification()));
        }
        return wantsCutover
                ? drain(facts)
                : new Decision(
                        Step.NONE,
                        Phase.FOLLOWING,
                        "Ready for the cutover. Stop the writes to the source, and set spec.migration.primary to"
                                + " Target.");
    }

    private static String compared(RunnerState.Verification progressOrNull) {
        return progressOrNull == null
                ? ""
                : " Items compared: " + Segment.items(progressOrNull.source()) + ". Differences repaired: "
                        + progressOrNull.differences() + ".";
    }

    private static String verificationReason(Facts facts) {
        if (facts.state().gap()) {
            return "Changes of the source may be missing: its stream was trimmed or replaced, does not reach back to"
                    + " the export, had an invalid record, or had writes after a cutover. A verification compares and"
                    + " repairs all items.";
        }
        if (facts.state().unverified()) {
            boolean rolledBack = !facts.migration().cutover().equals(Migration.Cutover.NONE);
            return "A verification compares all items after the " + (rolledBack ? "rollback." : "copy.");
        }
        String token = facts.migration().spec().verification();
        MigrationProgress.Verification last = facts.reported().lastVerification();
        boolean isRequested = token != null && (last == null || !token.equals(last.token()));
        return isRequested ? "The requested verification compares all items." : null;
    }

    private static Decision drain(Facts facts) {
        StreamStatus stream = facts.stream();
        long now = facts.nowMillis();
        if (now - stream.writeReceivedMillis() < QUIET_MILLIS) {
            // The last writes before the request are still arriving for a while, and are no reason for an alarm.
            boolean isWritten = facts.reported().lastSourceWriteMillis() > facts.requestedMillis() + QUIET_MILLIS;
            return new Decision(
                    Step.NONE,
                    Phase.DRAINING,
                    isWritten
                            ? "The source is still being written, so the table stays read-only. Stop all its writers."
                            : "Applying the last changes of the source.",
                    isWritten);
        }
        long quietUntil = facts.requestedMillis() + facts.migration().spec().quietMillis();
        boolean isDrained = stream.caughtUpMillis() >= Math.max(quietUntil, stream.writeReceivedMillis())
                && now - stream.advancedMillis() <= STALLED_MILLIS;
        return new Decision(
                isDrained ? Step.CUT_OVER : Step.NONE,
                Phase.DRAINING,
                now < quietUntil
                        ? "Waiting for delayed changes until spec.migration.quietPeriodSeconds has passed."
                        : "Reading the source's stream to its end.");
    }

    private static boolean hasRecentForeignWrite(Facts facts) {
        return facts.state().unapplied().count() > 0
                && facts.nowMillis() - facts.reported().lastSourceWriteMillis() < FOREIGN_WRITE_MILLIS;
    }
}
