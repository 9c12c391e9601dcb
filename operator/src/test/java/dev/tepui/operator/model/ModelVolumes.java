package dev.tepui.operator.model;

import dev.tepui.crd.volume.VolumePatch;
import dev.tepui.crd.volume.VolumeRetention;
import dev.tepui.crd.volume.VolumeSelection;
import dev.tepui.operator.observe.NamespaceVolumes;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A model of PVCs and PersistentVolumes: default class, binding, expansion and reclaim policies. */
final class ModelVolumes {
    static final String DEFAULT_CLASS = "standard";
    static final String STATIC_CLASS = "static";
    static final Set<String> DYNAMIC_CLASSES = Set.of(DEFAULT_CLASS, "fast");
    private static final Quantity STATIC_SIZE = new Quantity("100Gi");

    /** The objects are never changed, so a cache can keep them. */
    final SortedMap<String, PersistentVolumeClaim> claims = new TreeMap<>();

    final SortedMap<String, PersistentVolume> volumes = new TreeMap<>();
    boolean retains = true;
    boolean expands = true;

    /** Whether a request may be lowered while it stays above the capacity, as since Kubernetes 1.34. */
    boolean lowersRequests = true;

    /** The back end fails to expand a volume beyond this size; null if it has no limit. */
    private Quantity largest;

    private final Map<String, String> zonesOfVolumes = new HashMap<>();
    private final Supplier<Instant> clock;
    private int versions;

    ModelVolumes(Supplier<Instant> clock) {
        this.clock = clock;
    }

    void addStaticVolume(String zone) {
        add(STATIC_CLASS, zone, STATIC_SIZE);
    }

    private PersistentVolume add(String className, String zone, Quantity size) {
        PersistentVolume volume = new PersistentVolumeBuilder()
                .withNewMetadata()
                .withName("volume-" + ++versions)
                .withCreationTimestamp(clock.get().toString())
                .endMetadata()
                .withNewSpec()
                .withStorageClassName(className)
                .addToCapacity("storage", size)
                .withPersistentVolumeReclaimPolicy(retains || STATIC_CLASS.equals(className) ? "Retain" : "Delete")
                .endSpec()
                .withNewStatus()
                .withPhase("Available")
                .endStatus()
                .build();
        volumes.put(volume.getMetadata().getName(), volume);
        zonesOfVolumes.put(volume.getMetadata().getName(), zone);
        return volume;
    }

    /** Creates a PVC, unless one has its name. */
    void create(String name, PersistentVolumeClaim template) {
        claims.computeIfAbsent(
                name,
                absent -> new PersistentVolumeClaimBuilder(template)
                        .editMetadata()
                        .withName(name)
                        .withNamespace(ModelCluster.NAMESPACE)
                        .withUid("claim-" + ++versions)
                        .withResourceVersion(Integer.toString(versions))
                        .withCreationTimestamp(clock.get().toString())
                        .endMetadata()
                        .editSpec()
                        .withStorageClassName(
                                Objects.requireNonNullElse(template.getSpec().getStorageClassName(), DEFAULT_CLASS))
                        .endSpec()
                        .withNewStatus()
                        .withPhase("Pending")
                        .endStatus()
                        .build());
    }

    private void change(String name, Consumer<PersistentVolumeClaim> edit) {
        PersistentVolumeClaim copy = new PersistentVolumeClaimBuilder(claims.get(name)).build();
        copy.getMetadata().setResourceVersion(Integer.toString(++versions));
        edit.accept(copy);
        claims.put(name, copy);
    }

    boolean canProvide(String className, String zone) {
        return className == null
                || DYNAMIC_CLASSES.contains(className)
                || available(className, zone).findAny().isPresent();
    }

    /** @param zone null for all zones */
    Stream<PersistentVolume> available(String className, String zone) {
        return volumes.values().stream()
                .filter(volume -> volume.getSpec().getClaimRef() == null
                        && className.equals(volume.getSpec().getStorageClassName())
                        && (zone == null
                                || zone.equals(
                                        zonesOfVolumes.get(volume.getMetadata().getName()))));
    }

    /** Binds a PVC in a zone. Returns the scheduler's message if that is impossible. */
    Optional<String> bind(String name, String zone) {
        PersistentVolumeClaim claim = claims.get(name);
        String className = claim.getSpec().getStorageClassName();
        if ("Bound".equals(claim.getStatus().getPhase())) {
            return Optional.empty();
        }
        Optional<PersistentVolume> found = Optional.ofNullable(claim.getSpec().getVolumeName())
                .map(volumes::get)
                .or(() -> reservedFor(claim))
                .or(() -> DYNAMIC_CLASSES.contains(className)
                        ? Optional.of(add(className, zone, size(claim)))
                        : available(className, zone).findFirst());
        found.ifPresent(volume -> {
            volume.getSpec()
                    .setClaimRef(new ObjectReferenceBuilder()
                            .withNamespace(ModelCluster.NAMESPACE)
                            .withName(name)
                            .withUid(claim.getMetadata().getUid())
                            .build());
            volume.getStatus().setPhase("Bound");
            change(name, bound -> {
                bound.getSpec().setVolumeName(volume.getMetadata().getName());
                bound.getStatus().setPhase("Bound");
                bound.getStatus().setCapacity(Map.copyOf(volume.getSpec().getCapacity()));
            });
        });
        return found.isPresent()
                ? Optional.empty()
                : Optional.of(
                        STATIC_CLASS.equals(className)
                                ? "1 node(s) didn't find available persistent volumes to bind"
                                : "pod has unbound immediate PersistentVolumeClaims");
    }

    private Optional<PersistentVolume> reservedFor(PersistentVolumeClaim claim) {
        return claimed().stream()
                .filter(volume -> volume.getSpec().getClaimRef().getUid() == null
                        && VolumeSelection.claimOf(volume)
                                .equals(claim.getMetadata().getName())
                        && volume.getSpec().getCapacity().get("storage").compareTo(size(claim)) >= 0)
                .findFirst();
    }

    /** The volumes that have or had a PVC. */
    List<PersistentVolume> claimed() {
        return volumes.values().stream()
                .filter(volume -> volume.getSpec().getClaimRef() != null)
                .toList();
    }

    NamespaceVolumes all() {
        return new NamespaceVolumes(List.copyOf(claims.values()), claimed());
    }

    void reserve(PersistentVolume volume) {
        volume.getSpec().getClaimRef().setUid(null);
        volume.getStatus().setPhase("Available");
    }

    /** Creates the PVC of a reserved volume. */
    void attach(PersistentVolumeClaim claim) {
        create(claim.getMetadata().getName(), claim);
        bind(claim.getMetadata().getName(), null);
    }

    /** A released volume is reclaimed as soon as its policy allows it. */
    void patch(VolumePatch patch) {
        PersistentVolume volume = volumes.get(patch.name());
        label(volume, patch.labels(), patch.annotations());
        volume.getSpec().setPersistentVolumeReclaimPolicy(patch.reclaimPolicy());
        if (patch.releases()) {
            volume.getSpec().getClaimRef().setUid("none");
            release(patch.name(), volume);
        }
        if (new VolumeRetention(volume).isReleased() && !new VolumeRetention(volume).isRetained()) {
            volumes.remove(patch.name());
        }
    }

    /** The class of a bound PVC's volume. */
    String classOf(PersistentVolumeClaim claim) {
        return volumes.get(claim.getSpec().getVolumeName()).getSpec().getStorageClassName();
    }

    static Quantity size(PersistentVolumeClaim claim) {
        return claim.getSpec().getResources().getRequests().get("storage");
    }

    /** Returns false if the API server rejects the request. */
    boolean tryExpand(PersistentVolumeClaim patch) {
        PersistentVolumeClaim claim = claims.get(patch.getMetadata().getName());
        if (claim == null
                || !claim.getMetadata().getUid().equals(patch.getMetadata().getUid())) {
            return true;
        }
        boolean mayLower = lowersRequests && size(patch).compareTo(capacity(claim)) > 0;
        if (!expands || size(patch).compareTo(size(claim)) < 0 && !mayLower) {
            return false;
        }
        change(claim.getMetadata().getName(), edited -> {
            edited.getSpec().setResources(patch.getSpec().getResources());
            resize(edited);
        });
        return true;
    }

    /** Sets the limit of the back end, which then retries the failed expansions. Null removes it. */
    void limitExpansions(String sizeOrNull) {
        largest = sizeOrNull == null ? null : new Quantity(sizeOrNull);
        List.copyOf(claims.values()).stream()
                .filter(claim -> "Bound".equals(claim.getStatus().getPhase())
                        && size(claim).compareTo(capacity(claim)) > 0)
                .forEach(claim -> change(claim.getMetadata().getName(), this::resize));
    }

    private void resize(PersistentVolumeClaim claim) {
        Quantity size = size(claim);
        if (size.compareTo(capacity(claim)) > 0 && (largest == null || size.compareTo(largest) <= 0)) {
            volumes.get(claim.getSpec().getVolumeName()).getSpec().getCapacity().put("storage", size);
            claim.getStatus().setCapacity(Map.of("storage", size));
        }
    }

    static Quantity capacity(PersistentVolumeClaim bound) {
        return bound.getStatus().getCapacity().get("storage");
    }

    /** Whether a cached PVC is the present version. */
    boolean isCurrent(PersistentVolumeClaim cached) {
        PersistentVolumeClaim claim = claims.get(cached.getMetadata().getName());
        return claim != null
                && claim.getMetadata()
                        .getResourceVersion()
                        .equals(cached.getMetadata().getResourceVersion());
    }

    void labelClaim(String name, Map<String, String> labels, Map<String, String> annotations) {
        change(name, claim -> label(claim, labels, annotations));
    }

    static void label(HasMetadata object, Map<String, String> labels, Map<String, String> annotations) {
        labels.forEach(
                (key, valueOrNull) -> object.getMetadata().getLabels().compute(key, (same, before) -> valueOrNull));
        annotations.forEach((key, valueOrNull) ->
                object.getMetadata().getAnnotations().compute(key, (same, before) -> valueOrNull));
    }

    void delete(String name) {
        if (claims.containsKey(name) && !claims.get(name).isMarkedForDeletion()) {
            change(
                    name,
                    claim ->
                            claim.getMetadata().setDeletionTimestamp(clock.get().toString()));
        }
    }

    /** Removes the deleted PVCs that no pod uses, and reclaims their volumes. */
    void reclaim(Predicate<String> isUsed) {
        for (PersistentVolumeClaim claim : List.copyOf(claims.values())) {
            if (claim.isMarkedForDeletion() && !isUsed.test(claim.getMetadata().getName())) {
                claims.remove(claim.getMetadata().getName());
                Optional.ofNullable(claim.getSpec().getVolumeName())
                        .ifPresent(name -> volumes.compute(name, this::release));
            }
        }
    }

    private PersistentVolume release(String name, PersistentVolume volume) {
        volume.getStatus().setPhase("Released");
        volume.getStatus().setLastPhaseTransitionTime(clock.get().toString());
        return "Retain".equals(volume.getSpec().getPersistentVolumeReclaimPolicy()) ? volume : null;
    }
}
