package dev.tepui.storage.model.migration;

import dev.tepui.storage.model.migration.MigrationGate.Writer;
import dev.tepui.storage.model.migration.MigrationProgress.Phase;
import dev.tepui.storage.model.migration.MigrationProgress.Problem;
import dev.tepui.storage.model.migration.MigrationSpec.Primary;
import java.util.Objects;

/**
 * The state of a table's live migration in the catalogue. It changes rarely; see {@link MigrationCheckpoint} for the
 * progress. Immutable. Pure.
 *
 * @param epoch the fencing token of the current runner; never decreases
 * @param versionsNumber the table number under which groups store the items' {@link MigrationVersion}s
 * @param since the version of the table's consumers before the migration began
 * @param cutover the last cutover
 * @param withdrawn whether the user has removed the migration too early. That pauses it, unless the table is open
 * @param recovering whether the groups' gates are yet to be inspected after a forced recovery
 * @param settled whether all groups have the current {@link #gate}
 */
public record Migration(
        MigrationSpec spec,
        Stage stage,
        long epoch,
        int versionsNumber,
        long since,
        Cutover cutover,
        boolean withdrawn,
        boolean recovering,
        boolean settled) {

    private static final Problem WITHDRAWN = new Problem(
            "MigrationRemoved",
            "spec.migration was removed while the source was the primary. The table may be incomplete and stays"
                    + " read-only. Restore spec.migration to resume, or delete the table.");

    private static final Problem HALTED = new Problem(
            "RecoveryNeedsDecision",
            "The table was restored or recovered, and may lack items of the source or have newer ones. It stays"
                    + " read-only. Remove spec.migration to open it as it is, or make it equal to the source: set"
                    + " spec.migration.primary to Target if it is not, and then to Source.");

    /** The life cycle. Clients can write only in {@link #OPEN} and {@link #ENDING}. */
    public enum Stage {
        /** The table existed before. The migration begins if it is still empty when all groups have closed it. */
        CHECKING,
        /** The runner copies, follows and verifies the source. */
        INBOUND,
        /** The cutover has been decided. */
        OPEN,
        /** The table is closed again, and its last changes are written to the source. Then it is {@link #INBOUND}. */
        ROLLING_BACK,
        /** After a restore or recovery it is unknown which table is right. The user must decide. */
        HALTED,
        /** The versions of the items are being deleted. */
        ENDING
    }

    /**
     * A cutover.
     *
     * @param version the version of the table's consumers that opened the table; identifies the cutover
     * @param atMillis epoch milliseconds
     * @param epoch the epoch of the runner that opened the table; 0 if the groups do not mark the items that are
     *     written afterwards, as before pool version 13
     */
    public record Cutover(long version, long atMillis, long epoch) {

        /** Of a table that has never been cut over. */
        public static final Cutover NONE = new Cutover(0, 0, 0);
    }

    /** A migration that begins. */
    public static Migration of(MigrationSpec spec, Stage stage, int versionsNumber, long since) {
        return new Migration(spec, stage, 0, versionsNumber, since, Cutover.NONE, false, false, false);
    }

    /** Whether a runner should work on it. */
    public boolean isRunnable() {
        boolean hasWork = stage == Stage.INBOUND || stage == Stage.OPEN || stage == Stage.ROLLING_BACK;
        return hasWork && !isPaused() && !recovering;
    }

    private boolean isPaused() {
        return withdrawn && stage != Stage.OPEN;
    }

    /** Whether it has been removed after the cutover, and continues until no more late changes are expected. */
    public boolean awaitsLateChanges() {
        return withdrawn && stage == Stage.OPEN;
    }

    /** Whether client writes are rejected and expiry is paused. Groups follow when it is {@link #settled}. */
    public boolean isWriteProtected() {
        return stage != Stage.OPEN && stage != Stage.ENDING;
    }

    /** Whether the runner can apply a change to an item that has not been written since the cutover. */
    public boolean acceptsLateChanges() {
        return stage == Stage.OPEN && cutover.epoch() != 0;
    }

    /** Whether a sink that was created at a version of the table's consumers waits for the first cutover. */
    public boolean defersSink(long sinkSince) {
        return isWriteProtected() && cutover.equals(Cutover.NONE) && sinkSince > since;
    }

    /** The name of the capture for reverse replication, or null while groups keep no changes for it. */
    public String reverseCapture() {
        boolean isCaptured = spec.reverseReplication() && (stage == Stage.OPEN || stage == Stage.ROLLING_BACK);
        return isCaptured ? "migration " + cutover.version() : null;
    }

    /**
     * The gate that groups must have; null once the migration is ending. While it is {@link #recovering}, this is only
     * for groups that have none. They may have seen the end of the migration, so it agrees with no stage.
     */
    public MigrationGate gate() {
        if (recovering) {
            return new MigrationGate(Writer.NONE, 0, versionsNumber, Long.MAX_VALUE);
        }
        Writer writer = switch (stage) {
            case INBOUND -> Writer.MIGRATION;
            case OPEN -> Writer.APPLICATION;
            case CHECKING, ROLLING_BACK, HALTED -> Writer.NONE;
            case ENDING -> null;
        };
        long accepted = writer == Writer.MIGRATION ? epoch : cutover.epoch();
        return writer == null ? null : new MigrationGate(writer, accepted, versionsNumber, cutover.version());
    }

    /** The phase for the status. The table is {@code CutOver} only when every group accepts writes. */
    public Phase phase(MigrationProgress progress) {
        return switch (stage) {
            case CHECKING, HALTED -> Phase.STARTING;
            case INBOUND ->
                progress.phase() == Phase.CUT_OVER || progress.phase() == Phase.ROLLING_BACK
                        ? Phase.FOLLOWING
                        : progress.phase();
            case OPEN -> settled ? Phase.CUT_OVER : Phase.DRAINING;
            case ENDING -> cutover.equals(Cutover.NONE) ? Phase.STARTING : Phase.CUT_OVER;
            case ROLLING_BACK -> Phase.ROLLING_BACK;
        };
    }

    /** The problem for the status, or null. */
    public Problem problem(MigrationProgress progress) {
        if (isPaused()) {
            return WITHDRAWN;
        }
        return stage == Stage.HALTED ? HALTED : stage == Stage.ENDING ? null : progress.problem();
    }

    /** Returns why the declaration cannot change to {@code wanted}, or null if it can. */
    public String rejection(MigrationSpec wanted) {
        if (!wanted.source().tableName().equals(spec.source().tableName())
                || !wanted.source().region().equals(spec.source().region())) {
            return "The table name and the region of a migration's source cannot be changed. Delete the table to"
                    + " migrate another source.";
        }
        if (stage == Stage.OPEN && wanted.reverseReplication() && !spec.reverseReplication()) {
            return "reverseReplication cannot be enabled after the cutover, because the source has missed changes.";
        }
        boolean rollsBack = (stage == Stage.OPEN || stage == Stage.ROLLING_BACK) && wanted.primary() == Primary.SOURCE;
        return rollsBack && !wanted.reverseReplication()
                ? "A rollback needs reverseReplication from the cutover until it has finished. Keep primary: Target."
                : null;
    }

    /** Returns the migration after a declaration that {@link #rejection} has accepted. */
    public Migration declared(MigrationSpec wanted) {
        boolean toSource = wanted.primary() == Primary.SOURCE;
        Stage next = switch (stage) {
            case OPEN, ROLLING_BACK -> toSource ? Stage.ROLLING_BACK : Stage.OPEN;
            case HALTED -> toSource && spec.primary() == Primary.TARGET && !recovering ? Stage.INBOUND : stage;
            case CHECKING, INBOUND, ENDING -> stage;
        };
        return new Migration(wanted, stage, epoch, versionsNumber, since, cutover, false, recovering, settled).in(next);
    }

    /** Returns the migration after the user has removed it. Only a complete table is opened without a decision. */
    public Migration removed() {
        if (stage == Stage.INBOUND || stage == Stage.ROLLING_BACK) {
            return withdrawn(true);
        }
        return isPaused() || recovering ? this : withdrawn(false).in(Stage.ENDING);
    }

    /** Like {@link #removed}, but an open table keeps its migration until the runner ends it. */
    public Migration removedAfterLateChanges() {
        return stage == Stage.OPEN ? withdrawn(true) : removed();
    }

    private Migration withdrawn(boolean isRemoved) {
        return new Migration(spec, stage, epoch, versionsNumber, since, cutover, isRemoved, recovering, settled);
    }

    /** Returns the migration with a new runner. */
    public Migration claimed() {
        return new Migration(spec, stage, epoch + 1, versionsNumber, since, cutover, withdrawn, recovering, settled);
    }

    /** Returns the migration after a cutover. */
    public Migration cutOver(Cutover now) {
        return new Migration(spec, Stage.OPEN, epoch, versionsNumber, since, now, withdrawn, recovering, false);
    }

    /** Returns the migration in another stage. Entering {@link Stage#INBOUND} fences all earlier runners. */
    public Migration in(Stage next) {
        long nextEpoch = next == Stage.INBOUND ? epoch + 1 : epoch;
        return next == stage
                ? this
                : new Migration(spec, next, nextEpoch, versionsNumber, since, cutover, withdrawn, recovering, false);
    }

    /** Returns the migration after a forced recovery, with an epoch above all that may have been lost. */
    public Migration recovered(long firstEpoch) {
        return new Migration(
                spec, stage, firstEpoch, versionsNumber, since, cutover, withdrawn, stage != Stage.ENDING, false);
    }

    /**
     * Whether a group's gate after a forced recovery allows the migration to continue: no cutover is lost, and no group
     * has lost items that the cutover relied on.
     */
    public boolean agreesWith(MigrationGate gateOrNull) {
        return gateOrNull != null
                && switch (stage) {
                    case INBOUND -> gateOrNull.cutover() <= cutover.version();
                    case OPEN -> gateOrNull.cutover() == cutover.version() && gateOrNull.writer() == Writer.APPLICATION;
                    case ROLLING_BACK ->
                        gateOrNull.cutover() == cutover.version() && gateOrNull.writer() != Writer.MIGRATION;
                    case CHECKING, HALTED, ENDING -> false;
                };
    }

    /**
     * Returns the migration after the inspection that follows a forced recovery. A halt resets the primary, which may
     * be older than the manifest's. Only a primary that is declared afterwards can thus begin the change to the source.
     */
    public Migration inspected(boolean agrees) {
        Stage next = agrees ? stage : Stage.HALTED;
        MigrationSpec kept = agrees
                ? spec
                : new MigrationSpec(
                        spec.source(),
                        spec.copy(),
                        spec.verification(),
                        spec.reverseReplication(),
                        Primary.SOURCE,
                        spec.quietSeconds());
        boolean staysRemoved = agrees ? withdrawn : isPaused();
        return new Migration(kept, next, epoch, versionsNumber, since, cutover, staysRemoved, false, false);
    }

    /** Whether groups must be informed because the migration was {@code beforeOrNull} until now. */
    public boolean needsPropagationAfter(Migration beforeOrNull) {
        return beforeOrNull == null
                || recovering != beforeOrNull.recovering
                || !Objects.equals(gate(), beforeOrNull.gate())
                || !Objects.equals(reverseCapture(), beforeOrNull.reverseCapture());
    }

    /** Returns the migration with or without the confirmation of all groups. */
    public Migration settled(boolean isKnown) {
        return new Migration(spec, stage, epoch, versionsNumber, since, cutover, withdrawn, recovering, isKnown);
    }
}
