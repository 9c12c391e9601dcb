package dev.tepui.operator.observe;

import dev.tepui.admin.NodeStatus;
import dev.tepui.admin.TableState;
import dev.tepui.crd.v1alpha1.PoolMembership.Phase;
import dev.tepui.crd.v1alpha1.PoolPeer;
import dev.tepui.crd.v1alpha1.PoolZone;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.volume.PoolRecord;
import dev.tepui.crd.volume.VolumeLabels;
import dev.tepui.operator.certificate.TlsSecretData;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PodIds;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.PoolShape;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.naming.ZoneSelectors;
import dev.tepui.operator.nodeclient.NodeClient;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.nodeclient.PoolAccess;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.event.source.Cache;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Observes the state of a pool: its objects from the informer caches, and its members through their admin API. */
public final class PoolObserver {
    /** Longer than a leader election, so that tables in use are never deleted because of one. */
    private static final Duration NOT_SERVING_TIMEOUT = Duration.ofMinutes(1);

    private final NodeClient nodes;
    private final AdminTokens tokens;
    private final NamespaceClaims claims;
    private final VolumeInventory inventory;
    /** Tracks pools that are being deleted and whose members all report that they are not serving. */
    private final Debouncer unserved;

    private final PoolLoads loads;
    private final SteadyNodes steadyNodes;

    public PoolObserver(
            NodeClient nodes, AdminTokens tokens, NamespaceClaims claims, VolumeInventory inventory, Clock clock) {
        this.nodes = nodes;
        this.tokens = tokens;
        this.claims = claims;
        this.inventory = inventory;
        this.unserved = new Debouncer(clock);
        this.loads = new PoolLoads(clock);
        this.steadyNodes = new SteadyNodes(clock);
    }

    /** Called once, by the reconciler that owns the informer of the operator's Secrets. */
    public void readTokensFrom(CompletableFuture<Cache<Secret>> secrets, Cache<StoragePool> pools) {
        tokens.readFrom(secrets);
        tokens.readTenantsFrom(pools);
    }

    /** How to reach a pool's members; empty while it has no token. */
    public Optional<PoolAccess> access(StoragePool pool) {
        return tokens.access(pool);
    }

    /** Whether another operator manages the pool. */
    public boolean isManagedByAnotherOperator(StoragePool pool) {
        return claims.isClaimedByAnother(pool);
    }

    /** An object of the pool from the informer cache. */
    public static <T extends HasMetadata> Optional<T> cached(Class<T> type, String name, Context<StoragePool> context) {
        return context.getSecondaryResourcesAsStream(type)
                .filter(object -> name.equals(object.getMetadata().getName()))
                .findFirst();
    }

    public ObservedPool observe(StoragePool pool, Context<StoragePool> context) {
        Map<String, StatefulSet> statefulSets = context.getSecondaryResourcesAsStream(StatefulSet.class)
                .collect(Collectors.toMap(found -> found.getMetadata().getName(), found -> found));
        // Read before the members are polled, so that their disk reports are not older than the PVC state.
        Map<String, PersistentVolumeClaim> claims = claims(context);
        List<PersistentVolume> labelled = inventory.in(pool.getMetadata().getNamespace());
        List<String> detached = PoolVolumes.detached(pool, claims.values(), labelled);
        PoolVolumes volumes =
                new PoolVolumes(takeFormer(pool, claims), supply(pool, context.getClient()), detached, labelled);
        boolean budget =
                !context.getSecondaryResources(PodDisruptionBudget.class).isEmpty();
        Optional<PoolAccess> access = tokens.access(pool);
        // Members keep running while their StatefulSet is recreated. Hibernated members do not respond.
        boolean none = statefulSets.isEmpty() && !Member.areBootstrapped(pool) || Member.areHibernated(pool);
        Map<String, NodeResponse<NodeStatus>> members =
                none ? Map.of() : access.map(nodes::statuses).orElse(Map.of());
        Map<Member, Pod> pods = none ? Map.of() : podsOf(pool, members, statefulSets, context.getClient());
        List<LostVolume> lost = LostVolumes.find(pool, silent(pods, members), claims, context.getClient());
        Map<String, MemberPod> known = new LinkedHashMap<>();
        pods.values().forEach(pod -> known.put(pod.getMetadata().getName(), MemberPod.of(pod)));
        known.putAll(formerPods(pool, statefulSets, volumes, context.getClient()));
        ObservedPool observed = new ObservedPool(
                pool,
                statefulSets,
                claims,
                budget,
                access,
                members,
                lost,
                known,
                volumes,
                List.of(),
                ObservedGrowth.NONE);
        if (pool.getSpec().autoscaling == null) {
            return observed;
        }
        List<PoolLoad> lately = loads.of(observed);
        return observed.with(lately, ObservedGrowth.of(observed, lately, steadyNodes, context.getClient()));
    }

    /** Reads the Kubernetes API, so outside a change it reads only pods that may have a problem or share a node. */
    private static Map<Member, Pod> podsOf(
            StoragePool pool,
            Map<String, NodeResponse<NodeStatus>> members,
            Map<String, StatefulSet> statefulSets,
            KubernetesClient client) {
        PoolNames names = PoolNames.of(pool);
        boolean needsAllPods = ZoneSelectors.overlap(pool)
                || PoolShape.of(pool).isChanging()
                || PoolShape.recorded(pool)
                        .filter(state -> state.phase() == Phase.ReplacingVolume || state.phase() == Phase.Finishing)
                        .isPresent();
        Map<Member, Pod> pods = new LinkedHashMap<>();
        for (Member member : Member.of(pool)) {
            StatefulSet zone = statefulSets.get(names.statefulSet(member.zone()));
            boolean isHealthy = members.get(member.host()) instanceof NodeResponse.Ok<NodeStatus>(NodeStatus node)
                    && node.ready()
                    && !node.needsRepair()
                    && !ObservedPool.runsUnsupportedRelease(node);
            if (!isHealthy || mayRunRevertedTemplate(zone) || mayBeStalled(zone) || needsAllPods) {
                Pod pod = client.pods()
                        .inNamespace(names.namespace())
                        .withName(member.pod())
                        .get();
                if (pod != null) {
                    pods.put(member, pod);
                }
            }
        }
        return pods;
    }

    /** The remaining pods of members that have left the pool: of stopped StatefulSets, and of terminating PVCs. */
    private static Map<String, MemberPod> formerPods(
            StoragePool pool, Map<String, StatefulSet> statefulSets, PoolVolumes volumes, KubernetesClient client) {
        PoolShape shape = PoolShape.of(pool);
        Stream<String> stopped = statefulSets.values().stream()
                .filter(set -> set.getSpec().getReplicas() == 0 && !Member.areHibernated(pool))
                .flatMap(set -> shape.podsOf(set.getMetadata().getName()).stream());
        Stream<String> keepingClaims = volumes.formerClaims().stream()
                .filter(PersistentVolumeClaim::isMarkedForDeletion)
                .map(VolumeLabels::podOf);
        return Stream.concat(stopped, keepingClaims)
                .distinct()
                .map(name -> client.pods()
                        .inNamespace(shape.names().namespace())
                        .withName(name)
                        .get())
                .filter(Objects::nonNull)
                .collect(Collectors.toMap(pod -> pod.getMetadata().getName(), MemberPod::of));
    }

    /** Reads the Kubernetes API only during a change of the class. */
    private static VolumeSupply supply(StoragePool pool, KubernetesClient client) {
        String wanted = PoolShape.storageClass(pool);
        return PoolShape.recorded(pool)
                .filter(state -> wanted != null && !wanted.equals(state.storageClassName()))
                .map(state ->
                        PersistentVolumes.supply(wanted, pool.getSpec().storage.size(), client))
                .orElse(VolumeSupply.UNKNOWN);
    }

    /** Whether a pod has a different template from its StatefulSet's only revision, or is terminating. */
    private static boolean mayRunRevertedTemplate(StatefulSet zone) {
        StatefulSetStatus status = zone == null ? null : zone.getStatus();
        return status != null
                && Objects.equals(status.getCurrentRevision(), status.getUpdateRevision())
                && !Objects.equals(status.getReplicas(), status.getUpdatedReplicas());
    }

    /** Whether a zone has both outdated and unready pods. */
    private static boolean mayBeStalled(StatefulSet zone) {
        StatefulSetStatus status = zone == null ? null : zone.getStatus();
        return status != null
                && !Objects.equals(status.getReplicas(), status.getUpdatedReplicas())
                && !Objects.equals(status.getReplicas(), status.getReadyReplicas());
    }

    private static Map<String, Pod> silent(Map<Member, Pod> pods, Map<String, NodeResponse<NodeStatus>> members) {
        List<String> silent = ObservedPool.silent(members);
        return pods.entrySet().stream()
                .filter(entry -> silent.contains(entry.getKey().host()))
                .collect(Collectors.toMap(entry -> entry.getKey().host(), Map.Entry::getValue));
    }

    private static Map<String, PersistentVolumeClaim> claims(Context<StoragePool> context) {
        return context.getSecondaryResourcesAsStream(PersistentVolumeClaim.class)
                .collect(Collectors.toMap(
                        claim -> claim.getMetadata().getName(), claim -> claim, (one, other) -> one, TreeMap::new));
    }

    /** Removes and returns the PVCs that no running member has. */
    private static List<PersistentVolumeClaim> takeFormer(StoragePool pool, Map<String, PersistentVolumeClaim> claims) {
        Set<String> former = new TreeSet<>(claims.keySet());
        Member.of(pool).forEach(member -> former.remove(member.claim()));
        return former.stream().map(claims::remove).toList();
    }

    /**
     * Observes a pool that is not bootstrapped yet.
     *
     * @param suits whether a StatefulSet matches the spec; the members are polled only if one does not
     */
    public ObservedBootstrap observeBootstrap(
            StoragePool pool, Context<StoragePool> context, Predicate<StatefulSet> suits) {
        PoolNames names = PoolNames.of(pool);
        List<StatefulSet> sets =
                context.getSecondaryResourcesAsStream(StatefulSet.class).toList();
        Map<String, PersistentVolumeClaim> claims = claims(context);
        Map<String, NodeResponse<NodeStatus>> members = new TreeMap<>();
        if (!sets.stream().allMatch(suits)) {
            Map<String, String> hosts = new TreeMap<>();
            for (StatefulSet set : sets) {
                String zone = set.getMetadata().getLabels().get(Labels.ZONE);
                for (int cell = 0; cell < set.getSpec().getReplicas(); cell++) {
                    hosts.put(names.dataClaim(zone, cell), names.host(zone, cell));
                }
            }
            Map<String, NodeResponse<NodeStatus>> responses = tokens.access(pool)
                    .map(access -> nodes.statuses(access.to(List.copyOf(hosts.values()))))
                    .orElse(Map.of());
            hosts.forEach((claim, host) -> members.put(
                    claim, responses.getOrDefault(host, new NodeResponse.Unreachable<>("the member was not polled"))));
        }
        return new ObservedBootstrap(pool, sets, claims, members);
    }

    /** The existing volumes of a pool that has lost its status, or whose first members are about to start in a zone. */
    public NamespaceVolumes observeEarlierVolumes(StoragePool pool, Context<StoragePool> context) {
        // The StatefulSets of an earlier pool remain until the garbage collector deletes them.
        Set<String> started = context.getSecondaryResourcesAsStream(StatefulSet.class)
                .filter(set -> set.hasOwnerReferenceFor(pool))
                .map(set -> set.getMetadata().getLabels().get(Labels.ZONE))
                .collect(Collectors.toSet());
        boolean hasRecord = Stream.<HasMetadata>concat(
                        claims(context).values().stream(),
                        inventory.in(pool.getMetadata().getNamespace()).stream())
                .filter(volume -> pool.getMetadata().getName().equals(VolumeLabels.get(volume, Labels.POOL)))
                .anyMatch(volume -> PoolRecord.of(volume).isPresent());
        return !hasRecord && pool.getSpec().zones.stream().map(PoolZone::name).allMatch(started::contains)
                ? NamespaceVolumes.NONE
                : NamespaceVolumes.read(pool.getMetadata().getNamespace(), context.getClient());
    }

    /**
     * Observes what still blocks the deletion of a pool. A namespace that the pool has not admitted cannot block it.
     */
    public ObservedPoolDeletion observeDeletion(
            StoragePool pool, Context<StoragePool> context, KubernetesClient client) {
        PoolNames names = PoolNames.of(pool);
        if (CascadingDeletion.includes(pool, client)) {
            return new ObservedPoolDeletion(pool, List.of(), Optional.empty(), true);
        }
        Stream<String> own = client.resources(Table.class).inNamespace(names.namespace()).list().getItems().stream()
                .filter(table -> TableObserver.poolOf(table).equals(names))
                .map(table -> table.getMetadata().getName());
        Stream<String> ofTenants = TenantObserver.cache(Table.class, context)
                .list(table -> TableObserver.poolOf(table).equals(names))
                .filter(table ->
                        Tenancy.of(table).isTenant() && Tenancy.of(table).isAdmittedBy(pool))
                .map(table -> table.getMetadata().getNamespace() + "/"
                        + table.getMetadata().getName());
        List<String> resources = Stream.concat(own, ofTenants).sorted().toList();
        int readyPods = context.getSecondaryResourcesAsStream(StatefulSet.class)
                .map(StatefulSet::getStatus)
                .filter(status -> status != null && status.getReadyReplicas() != null)
                .mapToInt(StatefulSetStatus::getReadyReplicas)
                .sum();
        Optional<NodeResponse<List<TableState>>> catalogue = resources.isEmpty() && readyPods > 0
                ? tokens.access(pool)
                        .flatMap(access ->
                                catalogue(access, readyPods, pool.getMetadata().getUid()))
                : Optional.empty();
        return new ObservedPoolDeletion(pool, resources, catalogue, false);
    }

    /** Returns empty if no member is serving. A pod stays ready when its member has lost quorum, possibly forever. */
    private Optional<NodeResponse<List<TableState>>> catalogue(PoolAccess access, int readyPods, String pool) {
        NodeResponse<List<TableState>> tables = nodes.tables(access);
        boolean noMemberServes = tables instanceof NodeResponse.Unreachable<List<TableState>>
                && allReportNotServing(nodes.statuses(access).values(), readyPods);
        return unserved.hasHeldFor(NOT_SERVING_TIMEOUT, pool, noMemberServes) ? Optional.empty() : Optional.of(tables);
    }

    /**
     * Whether at least as many members as there are ready pods report that they are not ready. A member that does not
     * respond may still be serving.
     */
    static boolean allReportNotServing(Collection<NodeResponse<NodeStatus>> members, int readyPods) {
        long responding =
                members.stream().filter(NodeResponse.Ok.class::isInstance).count();
        return responding >= readyPods && members.stream().noneMatch(ObservedPool::isReady);
    }

    /**
     * Reads the Secrets that hold the CAs of peer regions, and returns their decoded data by name. They are
     * user-provided, so they are read from the Kubernetes API each time.
     */
    public static Map<String, Map<String, String>> peerSecrets(StoragePool pool, KubernetesClient client) {
        Map<String, Map<String, String>> texts = new HashMap<>();
        for (PoolPeer peer : PoolPeer.others(pool)) {
            String name = peer.caSecretRef().name();
            Secret secret = client.secrets()
                    .inNamespace(pool.getMetadata().getNamespace())
                    .withName(name)
                    .get();
            if (secret != null) {
                texts.put(name, TlsSecretData.in(secret));
            }
        }
        return texts;
    }

    /**
     * Reads the IDs that OpenShift has assigned to the namespace of a pool. Members that already run with the image's
     * IDs keep them, and cause no request.
     */
    public static PodIds namespaceIds(StoragePool pool, Collection<StatefulSet> existing, KubernetesClient client) {
        boolean runAsImage = existing.stream()
                .map(set -> set.getSpec().getTemplate().getSpec().getSecurityContext())
                .anyMatch(security ->
                        security != null && Objects.equals(security.getRunAsUser(), PodIds.OF_IMAGE.user()));
        return runAsImage
                ? PodIds.OF_IMAGE
                : PersistentVolumes.ifPermitted(() -> client.namespaces()
                                .withName(pool.getMetadata().getNamespace())
                                .get())
                        .map(namespace -> PodIds.of(namespace.getMetadata().getAnnotations()))
                        .orElse(PodIds.OF_IMAGE);
    }
}
