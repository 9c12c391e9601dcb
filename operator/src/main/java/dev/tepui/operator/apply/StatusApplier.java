package dev.tepui.operator.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.tepui.crd.v1alpha1.Backup;
import dev.tepui.crd.v1alpha1.BackupSchedule;
import dev.tepui.crd.v1alpha1.BackupScheduleStatus;
import dev.tepui.crd.v1alpha1.BackupStatus;
import dev.tepui.crd.v1alpha1.GlobalTable;
import dev.tepui.crd.v1alpha1.GlobalTableStatus;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolStatus;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.TableStatus;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.status.BackupStatusOf;
import dev.tepui.operator.status.GlobalTableStatusOf;
import dev.tepui.operator.status.Notice;
import dev.tepui.operator.status.PoolStatusOf;
import dev.tepui.operator.status.ScheduleStatusOf;
import dev.tepui.operator.status.TableStatusOf;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.time.Clock;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Writes the status of resources and records its changes as Events. Does nothing if the status is unchanged. */
public final class StatusApplier {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Set<String> CONDITION_TYPES =
            Arrays.stream(ConditionType.values()).map(ConditionType::value).collect(Collectors.toUnmodifiableSet());

    private final EventRecorder events;

    public StatusApplier(Clock clock) {
        this.events = new EventRecorder(clock);
    }

    /** See {@link #write(CustomResource, CustomResource, List, Context)}. */
    public boolean write(StoragePool pool, StoragePoolStatus status, Context<StoragePool> context) {
        if (isSame(pool.getStatus(), status)) {
            return false;
        }
        StoragePool patch = new StoragePool();
        patch.setStatus(status);
        return write(pool, patch, PoolStatusOf.notices(pool, status), context);
    }

    /** See {@link #write(CustomResource, CustomResource, List, Context)}. */
    public boolean write(Table table, TableStatus status, Context<Table> context) {
        if (isSame(table.getStatus(), status)) {
            return false;
        }
        Table patch = new Table();
        patch.setStatus(status);
        return write(table, patch, TableStatusOf.notices(table, status), context);
    }

    /** See {@link #write(CustomResource, CustomResource, List, Context)}. */
    public boolean write(Backup backup, BackupStatus status, Context<Backup> context) {
        if (isSame(backup.getStatus(), status)) {
            return false;
        }
        Backup patch = new Backup();
        patch.setStatus(status);
        return write(backup, patch, BackupStatusOf.notices(backup, status), context);
    }

    /** See {@link #write(CustomResource, CustomResource, List, Context)}. */
    public boolean write(BackupSchedule schedule, BackupScheduleStatus status, Context<BackupSchedule> context) {
        if (isSame(schedule.getStatus(), status)) {
            return false;
        }
        BackupSchedule patch = new BackupSchedule();
        patch.setStatus(status);
        return write(schedule, patch, ScheduleStatusOf.notices(schedule, status), context);
    }

    /** See {@link #write(CustomResource, CustomResource, List, Context)}. */
    public boolean write(GlobalTable global, GlobalTableStatus status, Context<GlobalTable> context) {
        if (isSame(global.getStatus(), status)) {
            return false;
        }
        GlobalTable patch = new GlobalTable();
        patch.setStatus(status);
        return write(global, patch, GlobalTableStatusOf.notices(global, status), context);
    }

    /** Records an Event for something that no condition shows. */
    public void report(HasMetadata about, Notice notice, Context<?> context) {
        events.record(context.getClient(), about, notice);
    }

    /**
     * @return whether the spec has changed since {@code resource} was read. The response to the write then contains the
     *     new spec and no watch event reports it, so the caller must reconcile again
     */
    private <T extends CustomResource<?, ?>> boolean write(
            T resource, T patch, List<Notice> notices, Context<T> context) {
        patch.setMetadata(identity(resource));
        patch.setSpec(null);
        T written = context.resourceOperations().serverSideApplyPrimaryStatus(patch);
        notices.forEach(notice -> events.record(context.getClient(), resource, notice));
        return !Objects.equals(
                written.getMetadata().getGeneration(), resource.getMetadata().getGeneration());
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
