package dev.tepui.operator.observe;

import dev.tepui.admin.BackupState;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.nodeclient.NodeClient;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.nodeclient.PoolAccess;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Caches the backup list of each pool. A pool returns all its backups at once and may have thousands, while each Backup
 * resource needs only one entry. Thread-safe.
 */
public final class BackupListCache {
    private record CachedList(Instant at, NodeResponse<List<BackupState>> answer) {}

    private final NodeClient nodes;
    private final Clock clock;
    private final Map<PoolNames, CachedList> reads = new ConcurrentHashMap<>();

    public BackupListCache(NodeClient nodes, Clock clock) {
        this.nodes = nodes;
        this.clock = clock;
    }

    /** @param maxAge the maximum age of a cached list; zero to query the pool now */
    public NodeResponse<List<BackupState>> of(PoolNames pool, PoolAccess access, Duration maxAge) {
        CachedList known = reads.get(pool);
        if (known != null && known.at().plus(maxAge).isAfter(clock.instant())) {
            return known.answer();
        }
        Instant begin = clock.instant();
        NodeResponse<List<BackupState>> response = nodes.backups(access);
        if (response instanceof NodeResponse.Ok<List<BackupState>>) {
            reads.put(pool, new CachedList(begin, response));
        }
        return response;
    }
}
