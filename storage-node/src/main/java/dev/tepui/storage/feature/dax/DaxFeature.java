package dev.tepui.storage.feature.dax;

import dev.tepui.storage.api.connection.ApiServerConfig;
import dev.tepui.storage.api.http.ApiServer;
import dev.tepui.storage.feature.Core;
import dev.tepui.storage.feature.dax.cache.ResponseCache;
import dev.tepui.storage.feature.dax.client.DaxEndpoints;
import dev.tepui.storage.feature.dax.method.NameResolver;
import dev.tepui.storage.feature.dax.server.CatalogueAttributeLists;
import dev.tepui.storage.feature.dax.server.CatalogueKeySchemas;
import dev.tepui.storage.feature.dax.server.DaxServer;
import dev.tepui.storage.pool.PoolMember;

/**
 * The DAX protocol. Its requests become the core's ordinary operations. With a cache, every member keeps encoded
 * responses, and polls the leaders for written keys.
 *
 * <p>Hooks: the API's dispatcher and access control, and metrics.
 */
public final class DaxFeature {
    private DaxFeature() {}

    /** Returns what the DAX port serves. {@code caching} is null if DAX clients have no cache. */
    public static DaxServer.Parts register(Core core, ApiServerConfig config, ResponseCache.Settings caching) {
        PoolMember pool = core.pool();
        ApiServer.Parts api = core.api().server();
        ResponseCache cache = null;
        if (caching != null) {
            cache = new ResponseCache(
                    caching,
                    core.operations().tables(),
                    pool.router()::writtenSince,
                    core.api().scheduler());
            core.closing().accept(cache);
            core.metrics().registry().register(new CacheMetrics(cache));
        }
        return new DaxServer.Parts(
                config,
                api.dispatcher(),
                api.access(),
                api.observer(),
                api.budget(),
                new NameResolver(
                        new CatalogueKeySchemas(pool.tables()),
                        new CatalogueAttributeLists(pool.tables(), pool.groups())),
                new DaxEndpoints(
                        () -> pool.placements().get().allMembers(),
                        pool.self(),
                        core.api().scheduler()),
                cache);
    }
}
