package dev.tepui.operator.observe;

import dev.tepui.admin.TableState;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.volume.VolumeLabels.Content;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.nodeclient.NodeClient;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.nodeclient.PoolAccess;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Finds the {@link PoolContent}. It lists a pool's tables at an interval, or when its resources show a change. */
public final class PoolContentObserver {
    private record Finding(Content ofResources, Content content, Instant expiry) {}

    private final NodeClient nodes;
    private final AdminTokens tokens;
    private final Duration interval;
    private final InstantSource clock;
    private final Map<String, Finding> findingsByUid = new ConcurrentHashMap<>();

    public PoolContentObserver(NodeClient nodes, AdminTokens tokens, Duration interval, InstantSource clock) {
        this.nodes = nodes;
        this.tokens = tokens;
        this.interval = interval;
        this.clock = clock;
    }

    /** @param isServing whether the members are expected to respond */
    public PoolContent observe(StoragePool pool, boolean isServing, Context<StoragePool> context) {
        List<Table> tables = TenantObserver.cache(Table.class, context)
                .list(table -> TableObserver.poolOf(table).equals(PoolNames.of(pool))
                        && Tenancy.of(table).isAdmittedBy(pool))
                .toList();
        Content ofResources = PoolContent.ofResources(pool, tables);
        Instant now = clock.instant();
        findingsByUid.values().removeIf(finding -> finding.expiry().isBefore(now));
        String uid = pool.getMetadata().getUid();
        Finding known = findingsByUid.get(uid);
        if (known != null && known.ofResources() == ofResources && !pool.isMarkedForDeletion()) {
            return new PoolContent(known.content(), true);
        }
        Optional<Content> listed = Optional.of(pool)
                .filter(any -> isServing && ofResources != Content.Protected)
                .flatMap(any -> list(pool, tables))
                .map(ofResources::atLeast)
                // The deletion of a namespace removes Tables, whose tables would then count as retained.
                .filter(content ->
                        content == ofResources || !CascadingDeletion.isNamespaceDeleted(pool, context.getClient()));
        findingsByUid.compute(
                uid,
                (same, before) -> listed.map(content -> new Finding(ofResources, content, now.plus(interval)))
                        .orElse(null));
        return listed.map(content -> new PoolContent(content, true)).orElse(PoolContent.atLeast(ofResources));
    }

    /** Empty unless the pool has responded for all its namespaces. */
    private Optional<Content> list(StoragePool pool, List<Table> resources) {
        Map<Tenancy, List<Table>> byTenancy = resources.stream().collect(Collectors.groupingBy(Tenancy::of));
        Content content = Content.Empty;
        for (Tenancy tenancy : Tenancy.allOf(pool)) {
            Optional<PoolAccess> access = tokens.access(pool, tenancy);
            if (!(access.map(nodes::tables).orElse(null) instanceof NodeResponse.Ok<List<TableState>> ok)) {
                return Optional.empty();
            }
            content = content.atLeast(PoolContent.ofCatalogue(ok.value(), byTenancy.getOrDefault(tenancy, List.of())));
        }
        return content == Content.Empty ? listKept(pool) : Optional.of(content);
    }

    private Optional<Content> listKept(StoragePool pool) {
        return tokens.access(pool)
                .flatMap(access -> nodes.keptOfAllAccounts(access).result())
                .map(kept -> kept.isEmpty() ? Content.Empty : Content.Tables);
    }
}
