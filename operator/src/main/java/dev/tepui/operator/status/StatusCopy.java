package dev.tepui.operator.status;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.tepui.crd.v1alpha1.ResourceStatus;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Copies and completes a status, because the original belongs to the informer cache and must not be modified. */
final class StatusCopy {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** One of the ways in which {@link Conditions} combines new facts with the previous conditions. */
    interface Update {
        List<Condition> apply(List<Condition> before, List<Fact> facts, Long generation, Instant now);
    }

    private StatusCopy() {}

    /** Copies all fields. Returns an empty status for null. */
    static <T> T of(T statusOrNull, Class<T> type) {
        return JSON.convertValue(statusOrNull == null ? Map.of() : statusOrNull, type);
    }

    /** Updates the conditions of a copy, which then describes the resource's current generation. */
    static <S extends ResourceStatus> S complete(
            S copy, HasMetadata resource, Update update, List<Fact> facts, Instant now) {
        Long generation = resource.getMetadata().getGeneration();
        copy.observedGeneration = generation;
        copy.conditions = update.apply(ResourceStatus.conditionsOf(copy), facts, generation, now);
        return copy;
    }

    /** Keeps the last reconciled generation, because a newer spec is not reconciled while paused. */
    static <S extends ResourceStatus> S paused(S copy, Instant now) {
        List<Fact> facts =
                List.of(Fact.isTrue(ConditionType.PAUSED, ConditionReason.PAUSED_BY_ANNOTATION, Fact.PAUSED));
        copy.conditions = Conditions.amend(ResourceStatus.conditionsOf(copy), facts, copy.observedGeneration, now);
        return copy;
    }
}
