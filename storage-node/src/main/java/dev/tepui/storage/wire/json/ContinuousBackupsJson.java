package dev.tepui.storage.wire.json;

import dev.tepui.storage.model.table.ContinuousBackupsSpecification;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.shape.Structure;

/** Reads and writes the member PointInTimeRecoverySpecification. */
public final class ContinuousBackupsJson {
    static final String MEMBER = "PointInTimeRecoverySpecification";

    private ContinuousBackupsJson() {}

    /** Like {@link #read}, but rejects a recovery period that has no effect. Declarations may keep theirs. */
    public static ContinuousBackupsSpecification readUpdate(Structure request) {
        ContinuousBackupsSpecification wanted = read(request);
        if (!wanted.enabled() && request.structure(MEMBER).has("RecoveryPeriodInDays")) {
            throw ApiError.validation(
                    "Invalid Request: Cannot specify RecoveryPeriodInDays when disabling point-in-time recovery.");
        }
        return wanted;
    }

    /** Returns the request's continuous backup settings; null if unspecified. */
    public static ContinuousBackupsSpecification read(Structure request) {
        Structure specification = request.structure(MEMBER);
        if (specification == null) {
            return null;
        }
        boolean enabled = specification.isTrue("PointInTimeRecoveryEnabled");
        Long days = specification.number("RecoveryPeriodInDays");
        return new ContinuousBackupsSpecification(enabled, enabled && days != null ? days.intValue() : null);
    }

    /** Writes the member, unless the specification is null. */
    public static void write(JsonOutput out, ContinuousBackupsSpecification specificationOrNull) {
        if (specificationOrNull == null) {
            return;
        }
        out.name(MEMBER).beginObject().member("PointInTimeRecoveryEnabled", specificationOrNull.enabled());
        if (specificationOrNull.periodDays() != null) {
            out.member("RecoveryPeriodInDays", specificationOrNull.periodDays());
        }
        out.endObject();
    }
}
