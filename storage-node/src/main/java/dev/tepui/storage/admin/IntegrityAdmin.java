package dev.tepui.storage.admin;

import dev.tepui.admin.Bodies;
import dev.tepui.admin.IntegrityState;
import dev.tepui.storage.background.comparison.ReplicaComparisons;
import dev.tepui.storage.model.comparison.ComparisonState;
import dev.tepui.storage.pool.integrity.damage.Incident;
import dev.tepui.storage.pool.integrity.damage.Incidents;
import dev.tepui.storage.pool.integrity.repair.ReplicaRepairs;
import dev.tepui.storage.pool.integrity.repair.Scrubber;

/** Serves the admin route and the status section for the verification and repair of this member's data. */
public record IntegrityAdmin(
        Incidents incidents,
        ReplicaRepairs repairs,
        Scrubber scrubber,
        ReplicaComparisons comparisons,
        long intervalMillis) {

    /** Adds them. */
    public void register(AdminRoutes routes, StatusReport status) {
        routes.addNodeRoute(
                "POST /v1/verify",
                request -> request.body(Bodies.Verification.class).thenApply(this::verify));
        status.add(all -> all.put("integrity", state()));
    }

    private AdminResponse verify(Bodies.Verification body) {
        if (scrubber.progress().verifiedAtMillis() < body.sinceMillis()) {
            scrubber.requestPass();
        }
        comparisons.request(body.sinceMillis());
        return AdminResponse.ok();
    }

    /** Does not block. */
    public IntegrityState state() {
        Scrubber.Progress scrub = scrubber.progress();
        return new IntegrityState(
                intervalMillis,
                scrub.sinceMillis(),
                new IntegrityState.Scrub(
                        orNull(scrub.verifiedAtMillis()),
                        orNull(scrub.startedAtMillis()),
                        scrub.bytesDone(),
                        scrub.bytesTotal()),
                comparisons.statuses().stream()
                        .map(IntegrityAdmin::describeComparison)
                        .toList(),
                incidents.reported().stream().map(this::describe).toList(),
                incidents.isDiskFailing());
    }

    private static IntegrityState.Comparison describeComparison(ReplicaComparisons.Status status) {
        ComparisonState state = status.state();
        ComparisonState.Pass pass = state.pass();
        return new IntegrityState.Comparison(
                status.group(),
                orNull(state.verifiedMillis()),
                pass == null ? null : pass.startedMillis(),
                pass == null ? 0 : pass.progress(),
                status.obstacle(),
                state.result() == ComparisonState.Result.NO_MAJORITY);
    }

    private IntegrityState.Damage describe(Incident incident) {
        boolean isRepaired = incident.stage() == Incident.Stage.REPAIRED;
        String obstacle = repairs.obstacle(incident.stage()).orElse(null);
        String state;
        if (isRepaired) {
            state = IntegrityState.Damage.REPAIRED;
        } else if (incident.isPresent() && !incidents.hasOtherCopies()) {
            state = IntegrityState.Damage.NO_OTHER_COPY;
        } else {
            state = obstacle == null ? IntegrityState.Damage.REPAIRING : IntegrityState.Damage.WAITING;
        }
        return new IntegrityState.Damage(
                incident.fileIn(incidents.dataDirectory()),
                incident.groups(),
                incident.tables(),
                incident.damage().finder().label(),
                incident.foundAtMillis(),
                state,
                obstacle,
                isRepaired ? incident.changedAtMillis() : null);
    }

    private static Long orNull(long millis) {
        return millis == 0 ? null : millis;
    }
}
