package dev.tepui.cli.view;

import static dev.tepui.crd.v1alpha1.condition.ConditionType.DATA_DAMAGED;
import static dev.tepui.crd.v1alpha1.condition.ConditionType.PAUSED;

import dev.tepui.crd.v1alpha1.PoolDamage;
import dev.tepui.crd.v1alpha1.PoolIntegrity;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The progress and the result of {@code verify}.
 *
 * @param before the pool before the request
 * @param request the value of the annotation
 */
public record VerificationScreen(StoragePool before, String request) {

    /** It is done when the pass and its repairs have finished, and fails if the pool cannot repair the damage. */
    public Progress progress(StoragePool pool) {
        Conditions conditions = new Conditions(pool.getStatus().conditions);
        Optional<PoolIntegrity.Request> accepted = accepted(pool);
        if (accepted.isEmpty() || conditions.isTrue(PAUSED)) {
            return Progress.running(
                    null, conditions.isTrue(PAUSED) ? conditions.message(PAUSED) : Progress.WAITING_FOR_OPERATOR);
        }
        PoolIntegrity.Request pass = accepted.get();
        if (conditions.isTrue(DATA_DAMAGED)) {
            boolean isPermanent = conditions.hasReason(
                    DATA_DAMAGED, ConditionReason.NO_OTHER_COPY, ConditionReason.DIVERGED_WITHOUT_MAJORITY);
            return new Progress(
                    isPermanent ? Progress.State.FAILED : Progress.State.RUNNING,
                    pass.progressPercent(),
                    conditions.message(DATA_DAMAGED));
        }
        return pass.hasFinished()
                ? new Progress(Progress.State.DONE, pass.progressPercent(), "All data has been verified.")
                : Progress.running(
                        pass.progressPercent(),
                        Objects.requireNonNullElse(pass.obstacle(), "The members are verifying their data."));
    }

    /** Lists the damage that the pool has had since the pass started. Call it when the progress has ended. */
    public String result(StoragePool pool) {
        Instant start = Instant.parse(accepted(pool).orElseThrow().startedAt());
        List<PoolDamage> found = pool.getStatus().integrity.damage().stream()
                .filter(damage -> damage.repairedAt() == null
                        || !Instant.parse(damage.repairedAt()).isBefore(start))
                .toList();
        TextTable table = new TextTable().row("MEMBER", "DAMAGE", "TABLES", "STATE");
        found.forEach(damage -> table.row(
                damage.member(),
                Objects.requireNonNullElse(damage.file(), "diverged replica"),
                String.join(",", damage.tables()),
                damage.state()));
        Progress end = progress(pool);
        if (end.state() != Progress.State.DONE) {
            return (found.isEmpty() ? "" : table.text() + "\n")
                    + end.message()
                    + (accepted(pool).orElseThrow().hasFinished()
                            ? ""
                            : "\nThe pass continues, and may find more damage.");
        }
        return found.isEmpty() ? "No damage was found." : table.text() + "\nAll damage has been repaired.";
    }

    /** A later request of another user replaces this one, and covers it. */
    private Optional<PoolIntegrity.Request> accepted(StoragePool pool) {
        String earlier =
                requestOf(before).map(PoolIntegrity.Request::requestedAt).orElse(null);
        return requestOf(pool)
                .filter(pass -> pass.requestedAt().equals(request)
                        || !pass.requestedAt().equals(earlier));
    }

    static Optional<PoolIntegrity.Request> requestOf(StoragePool pool) {
        return Optional.ofNullable(pool.getStatus())
                .map(status -> status.integrity)
                .map(PoolIntegrity::request);
    }
}
