package dev.tepui.operator.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.tepui.crd.v1alpha1.ResourceStatus;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolStatus;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.TableStatus;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.failure.FailureText;
import dev.tepui.operator.observe.TerminatingNamespace;
import dev.tepui.operator.status.Notice;
import dev.tepui.operator.status.PoolStatusOf;
import dev.tepui.operator.status.TableStatusOf;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import java.time.Clock;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/** Writes the status of resources and records its changes as Events. Does nothing if the status is unchanged. */
public final class StatusApplier {
    private static final Logger LOG = Logger.getLogger(StatusApplier.class);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Set<String> CONDITION_TYPES =
            Arrays.stream(ConditionType.values()).map(ConditionType::value).collect(Collectors.toUnmodifiableSet());

    private final EventRecorder events;

    public StatusApplier(Clock clock) {
        this.events = new EventRecorder(clock);
    }

    /**
     * @return whether the spec has changed since {@code resource} was read. The response to the write then contains the
     *     new spec and no watch event reports it, so the caller must reconcile again
     */
    public <S extends ResourceStatus, T extends CustomResource<?, S>> boolean write(
            T resource, S status, Context<T> context) {
        if (isSame(resource.getStatus(), status)) {
            return false;
        }
        List<Notice> notices = switch ((HasMetadata) resource) {
            case StoragePool pool -> PoolStatusOf.notices(pool, (StoragePoolStatus) status);
            case Table table -> TableStatusOf.notices(table, (TableStatus) status);
            default -> Notice.between(resource.getStatus(), status);
        };
        T patch = context.getClient().getKubernetesSerialization().clone(resource);
        patch.setMetadata(identity(resource));
        patch.setSpec(null);
        patch.setStatus(status);
        T written = context.resourceOperations().serverSideApplyPrimaryStatus(patch);
        notices.forEach(notice -> events.record(context.getClient(), resource, notice));
        return !Objects.equals(
                written.getMetadata().getGeneration(), resource.getMetadata().getGeneration());
    }

    /**
     * Logs a failed reconciliation, and reports it in the status unless the namespace is being deleted.
     *
     * @param status computes the status for the message about the failure
     */
    public <S extends ResourceStatus, T extends CustomResource<?, S>> ErrorStatusUpdateControl<T> writeFailure(
            T resource, Exception failure, Function<String, S> status, Context<T> context) {
        String kind = resource.getKind();
        ObjectMeta id = resource.getMetadata();
        if (TerminatingNamespace.isReasonOf(failure)) {
            LOG.infof(
                    "skipping a resource in a terminating namespace kind=%s namespace=%s name=%s",
                    kind, id.getNamespace(), id.getName());
            return TerminatingNamespace.withoutRetry();
        }
        LOG.errorf(
                failure,
                "cannot reconcile a resource kind=%s namespace=%s name=%s",
                kind,
                id.getNamespace(),
                id.getName());
        write(resource, status.apply(FailureText.ofReconciliation(failure)), context);
        return ErrorStatusUpdateControl.noStatusUpdate();
    }

    /** Records an Event for something that no condition shows. */
    public void report(HasMetadata about, Notice notice, Context<?> context) {
        events.record(context.getClient(), about, notice);
    }

    /** The UID makes the API server reject the write if the resource has been recreated since it was read. */
    private static ObjectMeta identity(HasMetadata resource) {
        return new ObjectMetaBuilder()
                .withNamespace(resource.getMetadata().getNamespace())
                .withName(resource.getMetadata().getName())
                .withUid(resource.getMetadata().getUid())
                .build();
    }

    /**
     * Whether the write would change nothing. List order is ignored, because the API server merges lists in its own
     * order. Conditions of types that other controllers have added are ignored too.
     */
    private static boolean isSame(Object before, Object after) {
        return before != null && withoutOrder(before).equals(withoutOrder(after));
    }

    private static Map<String, Object> withoutOrder(Object status) {
        Map<String, Object> fields = new HashMap<>();
        JSON.<JsonNode>valueToTree(status).properties().forEach(field -> {
            JsonNode value = field.getValue();
            fields.put(field.getKey(), value.isArray() ? ownedElements(value) : value);
        });
        return fields;
    }

    /** List elements have unique keys, so a set loses nothing. */
    private static Set<JsonNode> ownedElements(JsonNode list) {
        return list.valueStream()
                .filter(element -> !element.has("lastTransitionTime")
                        || CONDITION_TYPES.contains(element.path("type").asText()))
                .collect(Collectors.toSet());
    }
}
