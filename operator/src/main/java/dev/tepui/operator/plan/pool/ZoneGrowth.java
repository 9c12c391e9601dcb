package dev.tepui.operator.plan.pool;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.crd.v1alpha1.PoolAutoscaling;
import dev.tepui.crd.v1alpha1.PoolMembership;
import dev.tepui.crd.v1alpha1.PoolMembership.Phase;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.desired.CellSpreading;
import dev.tepui.operator.desired.SpecField;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolShape;
import dev.tepui.operator.observe.ObservedPool;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * An edit of a pool that has {@code spec.autoscaling.zones}. The ordinary change of members carries it out. Pure.
 *
 * <ol>
 *   <li>When the single member is healthy and the cluster has three steady nodes, add two zones.
 *   <li>If their members do not start, record the obstacle in an annotation, because a change holds back upgrades.
 *   <li>While that record is recent, revert to one zone. Begin again when it is old.
 *   <li>When the pool has more zones, remove the field and the record, so that a user can return to one zone.
 * </ol>
 *
 * @param part {@code spec} or {@code metadata}
 * @param fields a merge patch of that part
 */
public record ZoneGrowth(String part, ObjectNode fields, String reason) {
    /** A node autoscaler needs some minutes. */
    private static final Duration START_WITHIN = Duration.ofMinutes(15);

    private static final Duration RETRY_AFTER = Duration.ofHours(1);
    private static final SpecField ZONES = new SpecField(List.of("zones"));
    private static final SpecField CONSTRAINTS =
            new SpecField(List.of("podTemplate", "spec", "topologySpreadConstraints"));

    /** @param isSettled whether the pool is neither changing nor scaling */
    static Optional<ZoneGrowth> decide(ObservedPool observed, boolean isSettled, Instant now) {
        StoragePool pool = observed.pool();
        if (!PoolAutoscaling.isSelfManaged(pool)
                || pool.getSpec().autoscaling.zones() == null
                || !Member.areBootstrapped(pool)) {
            return Optional.empty();
        }
        if (FieldOwners.of(pool, ZONES).isPresent()
                || FieldOwners.of(pool, CONSTRAINTS).isPresent()) {
            return Optional.empty();
        }
        if (PoolShape.of(pool).zones().size() > 1) {
            return Optional.of(finish(pool));
        }
        boolean isPostponed = obstacle(pool, now).isPresent();
        if (CellSpreading.hasSingleZone(pool)) {
            return isSettled && !isPostponed ? begin(observed) : Optional.empty();
        }
        return PoolShape.recorded(pool)
                .filter(change ->
                        change.phase() == Phase.Starting && FieldOwners.isChosen(pool, ZONES, DesiredCells.MANAGER))
                .flatMap(change -> isPostponed
                        ? Optional.of(
                                new ZoneGrowth("spec", CellSpreading.toOneZone(pool), "the new members did not start"))
                        : postpone(change, now));
    }

    private static Optional<ZoneGrowth> begin(ObservedPool observed) {
        ChangeSafety safety = new ChangeSafety(observed);
        return observed.growth()
                .steadyNodes()
                .filter(cluster -> cluster.nodes() >= CellSpreading.ZONES)
                .filter(cluster ->
                        Member.of(observed.pool()).stream().allMatch(safety::isHealthy) && !safety.hasPendingRestarts())
                .map(cluster -> new ZoneGrowth(
                        "spec",
                        CellSpreading.toThreeZones(
                                observed.pool(), cluster.zones().size() >= CellSpreading.ZONES),
                        "the cluster has " + cluster.nodes() + " nodes"));
    }

    private static Optional<ZoneGrowth> postpone(PoolMembership change, Instant now) {
        return now.isBefore(Instant.parse(change.lastProgressTime()).plus(START_WITHIN))
                ? Optional.empty()
                : Optional.of(annotate(now.plus(RETRY_AFTER).truncatedTo(ChronoUnit.SECONDS) + " " + change.message()));
    }

    private static ZoneGrowth finish(StoragePool pool) {
        if (Annotations.zonesPostponed(pool).isPresent()) {
            return annotate(null);
        }
        ObjectNode spec = JsonNodeFactory.instance.objectNode();
        spec.putObject("autoscaling").putNull("zones");
        return new ZoneGrowth("spec", spec, "the pool has its zones");
    }

    private static ZoneGrowth annotate(String recordOrNull) {
        ObjectNode metadata = JsonNodeFactory.instance.objectNode();
        metadata.putObject("annotations").put(Annotations.ZONES_POSTPONED, recordOrNull);
        return new ZoneGrowth(
                "metadata", metadata, recordOrNull == null ? "the pool has its zones" : "the new members do not start");
    }

    /** Why the pool has no more zones, until the next attempt. */
    public static Optional<String> obstacle(StoragePool pool, Instant now) {
        return Annotations.zonesPostponed(pool)
                .map(text -> text.split(" ", 2))
                .filter(parts -> parts.length == 2 && isAfter(parts[0], now))
                .map(parts -> "The members of two more zones did not start, and the operator retries at " + parts[0]
                        + ". " + parts[1]);
    }

    private static boolean isAfter(String time, Instant now) {
        try {
            return Instant.parse(time).isAfter(now);
        } catch (DateTimeParseException edited) {
            return false;
        }
    }
}
