package dev.tepui.operator.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.v1alpha1.PoolEgress;
import dev.tepui.crd.v1alpha1.PoolStorageStatus;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolSpec;
import dev.tepui.crd.v1alpha1.StoragePoolStatus;
import dev.tepui.crd.volume.VolumeRetention;
import dev.tepui.operator.desired.DesiredPool;
import dev.tepui.operator.desired.DesiredTls;
import dev.tepui.operator.desired.NodeDefaults;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PodIds;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.PoolShape;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.observe.ClusterTopology;
import dev.tepui.operator.observe.DataVolume;
import dev.tepui.operator.observe.MemberPod;
import dev.tepui.operator.observe.ObservedGrowth;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.observe.PoolContent;
import dev.tepui.operator.observe.PoolLoad;
import dev.tepui.operator.observe.PoolVolumes;
import dev.tepui.operator.observe.VolumeSupply;
import dev.tepui.operator.plan.pool.BootstrapPlan;
import dev.tepui.operator.plan.pool.DesiredCells;
import dev.tepui.operator.plan.pool.MemberChangePlan;
import dev.tepui.operator.plan.pool.PoolHold;
import dev.tepui.operator.plan.pool.PoolPlan;
import dev.tepui.operator.plan.pool.VolumeMark;
import dev.tepui.operator.plan.pool.VolumeProtection;
import dev.tepui.operator.plan.pool.VolumeReattachment;
import dev.tepui.operator.plan.pool.ZoneGrowth;
import dev.tepui.operator.status.AccessOutcome;
import dev.tepui.operator.status.PoolOutcome;
import dev.tepui.operator.status.PoolStatusOf;
import dev.tepui.operator.status.RegionOutcome;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Runs the operator's decisions against the model, with the preconditions of its writes. Its caches lag, and it may be
 * killed between any two kinds of writes.
 */
final class ModelOperator {
    static final int LAG_MAX_TICKS = 2;
    private static final NodeDefaults DEFAULTS = new NodeDefaults(
            "image",
            List.of(),
            "http://operator",
            "https://operator",
            new PoolEgress(null, null, null),
            PodIds.OF_IMAGE);
    private static final PoolNames NAMES = new PoolNames(ModelCluster.NAMESPACE, "default");
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The reasons of the events that it has recorded. */
    final List<String> events = new ArrayList<>();

    /** Null while the pool has none. */
    PodDisruptionBudget budget;

    /** False while it is stopped or uninstalled. */
    boolean isRunning = true;

    private final ModelCluster cluster;
    private final ModelWorkloads workloads;
    private final ModelVolumes volumes;
    private SortedMap<String, StatefulSet> cachedSets = new TreeMap<>();
    private SortedMap<String, PersistentVolumeClaim> cachedClaims = new TreeMap<>();
    private final Map<List<Object>, DesiredPool> desiredByInput = new HashMap<>();
    private final List<PoolLoad> loads = new ArrayList<>();
    private int setsAge;
    private int claimsAge;

    ModelOperator(ModelCluster cluster) {
        this.cluster = cluster;
        workloads = cluster.workloads;
        volumes = cluster.volumes;
    }

    /** A new process fills its caches first. */
    void restart() {
        cachedSets = new TreeMap<>(workloads.sets);
        cachedClaims = new TreeMap<>(volumes.claims);
    }

    /** Returns whether it has written the status. */
    boolean reconcile() {
        if (!isRunning) {
            return false;
        }
        for (PersistentVolume volume : volumes.claimed()) {
            new VolumeRetention(volume).expire(cluster.now()).ifPresent(volumes::patch);
        }
        if (cluster.pool == null) {
            return false;
        }
        if (++setsAge > LAG_MAX_TICKS || cluster.happens(60)) {
            cachedSets = new TreeMap<>(workloads.sets);
            setsAge = 0;
        }
        if (++claimsAge > LAG_MAX_TICKS || cluster.happens(60)) {
            cachedClaims = new TreeMap<>(volumes.claims);
            claimsAge = 0;
        }
        StoragePool pool = cluster.pool;
        if (!Member.areBootstrapped(pool) && tryReattach(pool)) {
            return false;
        }
        if (!Member.areBootstrapped(pool) && tryHold(pool)) {
            return true;
        }
        ObservedPool observed = withLoad(observe(pool));
        if (Member.areBootstrapped(pool)) {
            protect(new VolumeProtection(pool, new PoolContent(cluster.content, true), ModelCluster.UNDO_PERIOD));
        }
        PoolPlan plan = PoolPlan.of(observed, desired(pool), cluster.now(), Duration.ofMinutes(5));
        plan.marks().forEach(this::mark);
        cluster.checks.afterMarking(plan.change().step());
        List<String> rejected = isKilled() ? null : apply(plan.apply());
        if (rejected == null || isKilled()) {
            return false;
        }
        PoolOutcome outcome = perform(plan, rejected);
        // Volumes that were expanded without a record in the status stay larger than a reverted spec.
        if (plan.volumes().expand().isEmpty() && isKilled()) {
            return false;
        }
        write(PoolStatusOf.compute(observed, plan, outcome, false, cluster.now()));
        plan.cells().ifPresent(wanted -> edit(JSON.createObjectNode().put("cells", wanted.cells())));
        plan.zones().ifPresent(this::edit);
        return true;
    }

    /** Keeps the samples at the operator's interval, because a long history slows the model down. */
    private ObservedPool withLoad(ObservedPool observed) {
        if (cluster.pool.getSpec().autoscaling == null) {
            return observed;
        }
        if (loads.size() > 1
                && loads.getLast()
                        .at()
                        .isBefore(loads.get(loads.size() - 2).at().plusSeconds(30))) {
            loads.removeLast();
        }
        loads.add(PoolLoad.of(observed, cluster.now()));
        return observed.with(
                loads, new ObservedGrowth(Optional.of(new ClusterTopology(List.of(), cluster.nodes)), List.of()));
    }

    private void edit(ZoneGrowth edit) {
        if (edit.part().equals("spec")) {
            edit(edit.fields());
        } else {
            edit.fields().path("annotations").forEachEntry((key, value) -> cluster.annotate(key, value.textValue()));
        }
    }

    private void edit(ObjectNode patch) {
        ObjectNode spec = JSON.valueToTree(cluster.pool.getSpec());
        merge(spec, patch);
        cluster.pool.setSpec(JSON.convertValue(spec, StoragePoolSpec.class));
        cluster.edit(patch.toString(), same -> {});
        patch.fieldNames().forEachRemaining(field -> cluster.recordEditor(DesiredCells.MANAGER, null, field));
    }

    private static void merge(ObjectNode target, JsonNode patch) {
        patch.forEachEntry((name, value) -> {
            if (value.isObject()) {
                merge(target.withObjectProperty(name), value);
            } else {
                target.set(name, value);
            }
        });
    }

    private boolean isKilled() {
        return cluster.hasFaults && cluster.happens(2);
    }

    private void write(StoragePoolStatus status) {
        PoolStatusOf.notices(cluster.pool, status).forEach(notice -> events.add(notice.reason()));
        cluster.pool.setStatus(status);
    }

    private void protect(VolumeProtection plan) {
        cachedSets.values().stream()
                .filter(VolumeProtection::deletesClaims)
                .forEach(set -> workloads.edit(
                        set.getMetadata().getName(),
                        spec -> spec.getPersistentVolumeClaimRetentionPolicy().setWhenScaled("Retain")));
        for (PersistentVolumeClaim claim : cachedClaims.values()) {
            Optional.of(claim)
                    .filter(plan::covers)
                    .map(covered -> volumes.volumes.get(covered.getSpec().getVolumeName()))
                    .filter(volume -> VolumeProtection.isBound(volume, claim))
                    .ifPresent(volume -> volumes.patch(plan.ofMember(claim, volume)));
        }
    }

    private boolean tryReattach(StoragePool pool) {
        Optional<VolumeReattachment> found = VolumeReattachment.decide(pool, volumes.all());
        found.ifPresent(plan -> {
            cluster.note("reattaching " + plan.reserve().size() + " volumes");
            plan.reserve().forEach(volumes::reserve);
            plan.claims().stream().takeWhile(claim -> !isKilled()).forEach(volumes::attach);
        });
        return found.isPresent();
    }

    private boolean tryHold(StoragePool pool) {
        List<DataVolume> found =
                volumes.all().of(NAMES, Instant.parse(pool.getMetadata().getCreationTimestamp()));
        Optional<StoragePoolStatus> status = PoolHold.of(pool, found)
                .map(message -> PoolStatusOf.held(pool, message, cluster.now()))
                .or(() -> PoolHold.interruptedChange(pool, found)
                        .map(change -> PoolStatusOf.resumed(pool, change, cluster.now())));
        status.ifPresent(this::write);
        return status.isPresent();
    }

    private ObservedPool observe(StoragePool pool) {
        Map<String, NodeResponse<NodeStatus>> responses = new LinkedHashMap<>();
        Map<String, PersistentVolumeClaim> former = new TreeMap<>(cachedClaims);
        Map<String, PersistentVolumeClaim> claims = new TreeMap<>();
        for (Member member : Member.of(pool)) {
            responses.put(member.host(), cluster.members.status(member));
            Optional.ofNullable(former.remove(member.claim())).ifPresent(claim -> claims.put(member.claim(), claim));
        }
        Map<String, MemberPod> pods = new TreeMap<>();
        workloads.pods.values().stream()
                .filter(pod -> claims.containsKey(pod.claim())
                        || cachedSets.containsKey(pod.statefulSet())
                        || former.containsKey(pod.claim())
                                && former.get(pod.claim()).isMarkedForDeletion())
                .forEach(pod -> pods.put(pod.name, pod.observed()));
        PoolVolumes others = new PoolVolumes(
                List.copyOf(former.values()),
                supply(PoolShape.storageClass(pool)),
                PoolVolumes.detached(pool, cachedClaims.values(), volumes.claimed()),
                volumes.claimed());
        return new ObservedPool(
                pool,
                new TreeMap<>(cachedSets),
                claims,
                true,
                Optional.empty(),
                responses,
                List.of(),
                pods,
                others,
                List.of(),
                ObservedGrowth.NONE);
    }

    private VolumeSupply supply(String className) {
        if (className == null || !cluster.mayReadClasses) {
            return VolumeSupply.UNKNOWN;
        }
        return ModelVolumes.DYNAMIC_CLASSES.contains(className)
                ? VolumeSupply.DYNAMIC
                : new VolumeSupply(
                        ModelVolumes.STATIC_CLASS.equals(className),
                        (int) volumes.available(className, null).count(),
                        true);
    }

    /** Building the objects is slow, so they are reused, and their pods keep only the fields that matter here. */
    private DesiredPool desired(StoragePool pool) {
        List<Object> input = Arrays.asList(
                pool.getMetadata().getUid() + pool.getMetadata().getGeneration(),
                PoolShape.of(pool),
                PoolShape.storageClass(pool),
                Optional.ofNullable(pool.getStatus())
                        .map(status -> status.storage)
                        .map(PoolStorageStatus::size),
                cachedSets.values().stream()
                        .map(set -> set.getMetadata().getUid())
                        .toList(),
                Math.max(
                        Member.of(pool).size(),
                        cachedSets.values().stream()
                                .mapToInt(set -> Objects.requireNonNullElse(
                                        set.getStatus().getReplicas(), 0))
                                .sum()));
        return desiredByInput.computeIfAbsent(input, absent -> {
            DesiredPool all = DesiredPool.of(pool, DEFAULTS, DesiredTls.NONE, cachedSets, List.of());
            all.statefulSets().forEach(ModelOperator::shortenPods);
            return all;
        });
    }

    private static void shortenPods(StatefulSet set) {
        PodSpec full = set.getSpec().getTemplate().getSpec();
        set.getSpec()
                .getTemplate()
                .setSpec(new PodSpecBuilder()
                        .withNodeName(set.getMetadata().getLabels().get(Labels.ZONE))
                        .withNewAffinity()
                        .withNewPodAntiAffinity()
                        .endPodAntiAffinity()
                        .endAffinity()
                        .addNewContainer()
                        .withImage(full.getContainers().getFirst().getImage())
                        .withResources(full.getContainers().getFirst().getResources())
                        .endContainer()
                        .build());
    }

    private void mark(VolumeMark mark) {
        if (mark.appliesTo(volumes.claims.get(mark.claim().getMetadata().getName()))) {
            List<VolumeMark.Patch> patches = mark.ofVolumes(volumes.volumes.values().stream()
                    .filter(volume -> volume.getMetadata()
                            .getLabels()
                            .entrySet()
                            .containsAll(mark.selector().entrySet()))
                    .toList());
            patches.forEach(patch ->
                    ModelVolumes.label(volumes.volumes.get(patch.name()), patch.labels(), patch.annotations()));
            VolumeMark.Patch own = mark.ofClaim(patches);
            volumes.labelClaim(own.name(), own.labels(), own.annotations());
        }
    }

    /** Returns the names of the objects that the API server has rejected. */
    private List<String> apply(List<HasMetadata> objects) {
        List<String> rejected = new ArrayList<>();
        for (HasMetadata object : objects) {
            String name = object.getMetadata().getName();
            if (object instanceof PodDisruptionBudget wanted) {
                budget = wanted;
            } else if (object instanceof StatefulSet wanted && mustWrite(wanted, cachedSets.get(name))) {
                if (workloads.tryApply(wanted)) {
                    // The SDK caches the response to a write.
                    cachedSets.put(name, workloads.sets.get(name));
                } else {
                    rejected.add(name);
                }
            }
        }
        return rejected;
    }

    /** The cache can change during a reconciliation, so an object that matches may be written too. */
    private boolean mustWrite(StatefulSet wanted, StatefulSet cachedOrNull) {
        if (cachedOrNull == null) {
            return true;
        }
        boolean matches = cluster.happens(cachedOrNull.isMarkedForDeletion() ? 30 : 90)
                && wanted.getSpec().equals(cachedOrNull.getSpec())
                && wanted.getMetadata()
                        .getAnnotations()
                        .equals(cachedOrNull.getMetadata().getAnnotations());
        StatefulSet live = workloads.sets.get(wanted.getMetadata().getName());
        return !matches
                && !cachedOrNull.isMarkedForDeletion()
                && live != null
                && live.getMetadata().getUid().equals(cachedOrNull.getMetadata().getUid());
    }

    private PoolOutcome perform(PoolPlan plan, List<String> rejected) {
        plan.stalledPods().forEach(pod -> workloads.deletePod(pod.name(), ModelChecks.ROLLOUT));
        plan.scaling().memberUpdate().ifPresent(cluster.members::setMembers);
        plan.superseded().forEach(this::tryDelete);
        perform(plan.change().step());
        long unexpanded = plan.volumes().expand().stream()
                .filter(patch -> !volumes.tryExpand(patch))
                .count();
        // The SDK caches the response to a write.
        plan.volumes()
                .expand()
                .forEach(patch -> cachedClaims.compute(
                        patch.getMetadata().getName(), (name, cached) -> volumes.claims.get(name)));
        Optional<String> formed = Optional.empty();
        if (plan.formation() instanceof BootstrapPlan.Form form) {
            cluster.members.bootstrap(form.poolId(), Member.of(cluster.pool));
            formed = Optional.of(form.poolId());
        }
        return new PoolOutcome(
                formed,
                List.of(),
                rejected,
                Optional.empty(),
                unexpanded == 0
                        ? Optional.empty()
                        : Optional.of("the class does not allow it, but must support resize"),
                Optional.empty(),
                List.of(),
                AccessOutcome.FINE,
                RegionOutcome.FINE);
    }

    private void perform(MemberChangePlan.Step step) {
        switch (step) {
            case MemberChangePlan.Move(var move) -> cluster.members.setMembers(move);
            case MemberChangePlan.Recreate(var set)
            when workloads.isCurrent(set) ->
                workloads.deleteWithoutPods(set.getMetadata().getName());
            case MemberChangePlan.Discard(var member, var claim)
            when tryDelete(claim) && !isKilled() -> workloads.deletePod(member.pod(), "the operator");
            case MemberChangePlan.Stop(var set) ->
                workloads.edit(set.getMetadata().getName(), spec -> spec.setReplicas(0));
            case MemberChangePlan.Remove remove
            when cachedClaims.values().stream().filter(remove::includes).allMatch(this::tryDelete)
                    && workloads.isCurrent(remove.statefulSet()) ->
                workloads.sets.remove(remove.statefulSet().getMetadata().getName());
            default -> {}
        }
    }

    /** The deletion of an object that is gone succeeds. */
    private boolean tryDelete(PersistentVolumeClaim cached) {
        boolean isCurrent = volumes.isCurrent(cached);
        if (isCurrent) {
            cluster.deleteClaim(cached.getMetadata().getName());
        }
        return isCurrent || !volumes.claims.containsKey(cached.getMetadata().getName());
    }
}
