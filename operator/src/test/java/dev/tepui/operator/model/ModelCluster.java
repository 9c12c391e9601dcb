package dev.tepui.operator.model;

import dev.tepui.crd.v1alpha1.PoolStorage;
import dev.tepui.crd.v1alpha1.PoolZone;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolSpec;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.crd.volume.VolumeLabels.Content;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.PoolShape;
import dev.tepui.operator.status.Conditions;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.FieldsV1;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntryBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A Kubernetes cluster with one pool, its members and the operator, which advance in ticks. Deterministic. */
final class ModelCluster {
    static final String NAMESPACE = "shop";
    static final String DOMAIN = ".default-members.shop.svc";
    static final String MISTYPED_CLASS = "fsat";
    static final String STAND_IN = "default-stand-in-100";
    static final Duration TICK = Duration.ofSeconds(3);
    static final Duration UNDO_PERIOD = Duration.ofDays(7);
    private static final int TICKS_MAX = 3_000;

    final SplittableRandom random;
    final ModelVolumes volumes = new ModelVolumes(this::now);
    final ModelWorkloads workloads = new ModelWorkloads(this, volumes);
    final ModelMembers members = new ModelMembers(this, workloads);
    final ModelChecks checks = new ModelChecks(this);
    final ModelOperator operator = new ModelOperator(this);
    /** Null while the StoragePool is deleted. */
    StoragePool pool;

    Content content = Content.Tables;
    boolean hasFaults;
    boolean hasConfirmed;

    boolean mayReadClasses = true;
    int nodes = 3;
    private final List<String> history = new ArrayList<>();
    private Instant now = Instant.parse("2027-01-04T00:00:00Z");
    private String lastReport = "";
    private int pools;
    private StoragePool deleted;

    ModelCluster(long seed) {
        random = new SplittableRandom(seed);
    }

    /** Applies a pool and waits until it serves. Each letter is a zone. */
    ModelCluster start(String zones, int cells, String classOrNull) {
        applyPool(new StoragePoolSpec());
        pool.getSpec().cells = cells;
        pool.getSpec().region = "eu-central-1";
        setZones(zones);
        setStorage(classOrNull, "10Gi");
        runUntil(
                "the pool serves",
                () -> looksSettled() && differenceFromSpec(true).isEmpty());
        run(6);
        return this;
    }

    private void applyPool(StoragePoolSpec spec) {
        Map<String, String> annotations =
                deleted == null ? new TreeMap<>() : deleted.getMetadata().getAnnotations();
        pool = new StoragePool();
        pool.setMetadata(new ObjectMetaBuilder()
                .withNamespace(NAMESPACE)
                .withName("default")
                .withUid("pool-" + ++pools)
                .withGeneration(1L)
                .withCreationTimestamp(now.toString())
                .build());
        pool.getMetadata().setAnnotations(annotations);
        pool.setSpec(spec);
        pool.setStatus(null);
    }

    Instant now() {
        return now;
    }

    boolean happens(int percent) {
        return random.nextInt(100) < percent;
    }

    void note(String what) {
        history.add(now.toString().substring(11, 19) + " " + what);
    }

    AssertionError failure(String what) {
        return new AssertionError(what + "\n"
                + String.join("\n", history.subList(Math.max(0, history.size() - 60), history.size())));
    }

    void edit(String what, Consumer<StoragePoolSpec> change) {
        note("EDIT " + what);
        change.accept(pool.getSpec());
        pool.getMetadata().setGeneration(pool.getMetadata().getGeneration() + 1);
    }

    /** Makes a manager the only owner of a field of the spec. */
    void recordEditor(String manager, String subresourceOrNull, String field) {
        FieldsV1 fields = new FieldsV1();
        fields.setAdditionalProperty("f:spec", Map.of("f:" + field, Map.of()));
        List<ManagedFieldsEntry> entries = new ArrayList<>(pool.getMetadata().getManagedFields());
        entries.removeIf(entry -> entry.getFieldsV1().equals(fields));
        entries.add(new ManagedFieldsEntryBuilder()
                .withManager(manager)
                .withOperation("Update")
                .withSubresource(subresourceOrNull)
                .withFieldsV1(fields)
                .build());
        pool.getMetadata().setManagedFields(entries);
    }

    void setZones(String zones) {
        edit(
                "zones " + zones,
                spec -> spec.zones = Stream.of(zones.split(""))
                        .map(zone -> new PoolZone(zone, null))
                        .toList());
    }

    String zones() {
        return String.join("", PoolShape.namesOf(pool.getSpec().zones));
    }

    void setStorage(String classOrNull, String size) {
        String whenScaled =
                pool.getSpec().storage == null ? null : pool.getSpec().storage.whenScaled();
        edit(
                "storage " + classOrNull + " " + size,
                spec -> spec.storage = new PoolStorage(new Quantity(size), classOrNull, whenScaled, null, null));
    }

    /** @param value null removes the annotation */
    void annotate(String key, String value) {
        note("ANNOTATE " + key + "=" + value);
        hasConfirmed |= Annotations.CONFIRM_COPIES.equals(key);
        pool.getMetadata().getAnnotations().compute(key, (same, before) -> value);
    }

    String annotation(String key) {
        return pool.getMetadata().getAnnotations().get(key);
    }

    void loseZone(String zone) {
        note("FAULT the node of " + zone + " is dead");
        checks.lastFault = now;
        workloads.deadZones.add(zone);
    }

    void deleteClaim(String name) {
        PersistentVolumeClaim claim = volumes.claims.get(name);
        if (claim != null && !claim.isMarkedForDeletion()) {
            note("deleted " + name);
            checks.beforeDeletion(claim);
            volumes.delete(name);
        }
    }

    boolean isBound(String volume) {
        return volumes.volumes.containsKey(volume)
                && "Bound".equals(volumes.volumes.get(volume).getStatus().getPhase());
    }

    void loseStatus() {
        note("DISASTER the status is lost");
        checks.lastFault = now;
        pool.setStatus(null);
    }

    /** Deletes the CRDs, and applies the manifest again. */
    void loseCrds() {
        deletePool();
        reapply();
    }

    /** Deletes the namespace, and applies the manifest again. */
    void loseNamespace() {
        deleteNamespace();
        reapply();
    }

    void deleteNamespace() {
        note("DISASTER the namespace is deleted");
        List.copyOf(volumes.claims.keySet()).forEach(volumes::delete);
        deletePool();
    }

    /** The deletion of the CRDs has this effect, as has that of the StoragePool after an uninstallation. */
    void deletePool() {
        note("DISASTER the StoragePool is deleted");
        checks.lastFault = now;
        workloads.sets.clear();
        workloads.pods.clear();
        volumes.reclaim(claim -> false);
        deleted = pool;
        pool = null;
        pass(TICK);
    }

    /** Applies the manifest of the deleted StoragePool. */
    void reapply() {
        note("APPLY the manifest");
        operator.restart();
        applyPool(deleted.getSpec());
    }

    /** Lets time pass in which nothing acts. */
    void pass(Duration time) {
        now = now.plus(time);
    }

    void tick() {
        now = now.plus(TICK);
        workloads.step();
        members.step();
        if (operator.reconcile()) {
            String report =
                    activity() + " " + members.groups.stream().map(Map::size).toList();
            if (!report.equals(lastReport)) {
                note(report);
                lastReport = report;
            }
            checks.afterReconciliation();
        }
    }

    void run(int ticks) {
        IntStream.range(0, ticks).forEach(each -> tick());
    }

    void runUntil(String what, BooleanSupplier condition) {
        for (int ticks = 0; !condition.getAsBoolean(); ticks++) {
            if (ticks == TICKS_MAX) {
                throw failure("it never happens that " + what + ": "
                        + differenceFromSpec(true).orElse(""));
            }
            tick();
        }
    }

    void runUntilReported(String text) {
        runUntil("the pool reports " + text, () -> activity().contains(text));
    }

    /** Runs until the status and the cluster agree that the pool equals its spec. */
    void converge() {
        tick();
        runUntil(
                "the pool converges",
                () -> looksSettled() && differenceFromSpec(true).isEmpty());
    }

    /** The reason and message of the condition Stalled or Reconciling; empty if there is none. */
    String activity() {
        return Stream.of(ConditionType.STALLED, ConditionType.RECONCILING)
                .flatMap(type -> Conditions.find(conditions(), type).stream())
                .map(found -> found.getReason() + ": " + found.getMessage())
                .findFirst()
                .orElse("");
    }

    private List<Condition> conditions() {
        return pool.getStatus() == null ? List.of() : pool.getStatus().conditions;
    }

    boolean isDegraded() {
        return conditions().stream().anyMatch(condition -> "Degraded".equals(condition.getReason()));
    }

    boolean looksSettled() {
        return Conditions.isTrue(conditions(), ConditionType.READY)
                && activity().isEmpty()
                && pool.getMetadata().getGeneration().equals(pool.getStatus().observedGeneration);
    }

    /** @param isExact whether all members must be ready, and nothing else may run */
    Optional<String> differenceFromSpec(boolean isExact) {
        StoragePoolSpec spec = pool.getSpec();
        List<Member> wanted = new PoolShape(PoolNames.of(pool), spec.cells, spec.zones, List.of(), null).members();
        if (!Member.list(wanted).equals(members.members) || members.former != null) {
            return Optional.of("the groups are placed on " + members.members);
        }
        if (isExact && workloads.sets.size() != spec.zones.size()) {
            return Optional.of("it has the StatefulSets " + workloads.sets.keySet());
        }
        return wanted.stream()
                .flatMap(member -> differenceOf(member, isExact).stream())
                .findFirst();
    }

    private Optional<String> differenceOf(Member member, boolean isExact) {
        PoolStorage storage = pool.getSpec().storage;
        PersistentVolumeClaim claim = volumes.claims.get(member.claim());
        if (claim == null
                || claim.isMarkedForDeletion()
                || !members.holdsReplica(claim.getSpec().getVolumeName())) {
            return Optional.of(member.pod() + " has no replica");
        }
        Set<String> classes =
                storage.storageClassName() == null ? checks.acceptedClasses : Set.of(storage.storageClassName());
        if (!classes.contains(volumes.classOf(claim))) {
            return Optional.of(member.pod() + " has the class " + volumes.classOf(claim));
        }
        ModelPod pod = workloads.pods.get(member.pod());
        // A static volume exceeds its request, and the request of a failed expansion cannot be withdrawn.
        Quantity size = Collections.min(List.of(ModelVolumes.size(claim), ModelVolumes.capacity(claim)));
        if (isExact && size.compareTo(storage.size()) != 0) {
            return Optional.of(member.pod() + " has the size " + size);
        }
        return isExact && (pod == null || !pod.isReady)
                ? Optional.of(member.pod() + " is not ready")
                : Optional.empty();
    }

    /** The classes of the members' volumes; null for a member without one. */
    Set<String> classes() {
        return Member.of(pool).stream()
                .map(member -> volumes.claims.get(member.claim()))
                .map(claim -> claim == null || claim.getSpec().getVolumeName() == null ? null : volumes.classOf(claim))
                .collect(Collectors.toSet());
    }
}
