package dev.tepui.storage.node.admin;

import dev.tepui.admin.IntegrityState;
import dev.tepui.storage.pool.damage.Incident;
import dev.tepui.storage.pool.damage.Incidents;
import dev.tepui.storage.pool.repair.ReplicaRepairs;
import dev.tepui.storage.pool.repair.Scrubber;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Serves the admin route and the status section for the verification and repair of this member's data. */
public record IntegrityAdmin(Incidents incidents, ReplicaRepairs repairs, Scrubber scrubber, long intervalMillis) {

    /** Adds them. */
    public void register(AdminRoutes routes, StatusReport status) {
        routes.addNodeRoute("POST /v1/verify", request -> {
            scrubber.requestPass();
            return CompletableFuture.completedFuture(AdminResponse.ok());
        });
        status.add(all -> all.put("integrity", state()));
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
                List.of(),
                incidents.all().stream().map(this::describe).toList(),
                incidents.isDiskFailing());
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
