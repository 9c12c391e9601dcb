package dev.tepui.operator.observe;

import dev.tepui.admin.BackupState;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.nodeclient.NodeClient;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.nodeclient.PoolAccess;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Caches the backup list of each pool. A pool returns all its backups at once and may have thousands, while each Backup
 * resource needs only one entry. Thread-safe.
 */
public final class BackupListCache {
    private record CachedList(String tenant, Instant at, NodeResponse<List<BackupState>> answer) {}

    private final NodeClient nodes;
    private final Clock clock;
    private final Map<Tenancy, CachedList> reads = new ConcurrentHashMap<>();

    public BackupListCache(NodeClient nodes, Clock clock) {
        this.nodes = nodes;
        this.clock = clock;
    }

    /** @param maxAge the maximum age of a cached list; zero to query the pool now */
    public NodeResponse<List<BackupState>> of(Tenancy tenancy, PoolAccess access, Duration maxAge) {
        CachedList known = reads.get(tenancy);
        if (known != null
                && Objects.equals(known.tenant(), access.tenant())
                && known.at().plus(maxAge).isAfter(clock.instant())) {
            return known.answer();
        }
        Instant begin = clock.instant();
        NodeResponse<List<BackupState>> response = nodes.backups(access);
        if (response instanceof NodeResponse.Ok<List<BackupState>>) {
            reads.put(tenancy, new CachedList(access.tenant(), begin, response));
        }
        return response;
    }
}
