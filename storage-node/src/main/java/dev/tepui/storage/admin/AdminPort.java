package dev.tepui.storage.admin;

import dev.tepui.storage.pool.PoolMember;
import dev.tepui.storage.pool.control.catalogue.Backups;
import dev.tepui.storage.pool.control.catalogue.FencingTokens;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.task.Scheduler;
import dev.tepui.storage.wire.json.TableDefinitionJson;

/** The routes and the status sections of the admin port. It has those of the core, and features add theirs. */
public final class AdminPort {
    private final AdminRoutes routes = new AdminRoutes();
    private final StatusReport status;
    private final FenceAdmin fences;
    private final TableStates states;

    /** {@code region} is the one in ARNs. */
    public AdminPort(
            StatusReport status,
            PoolMember pool,
            Backups backups,
            TableDefinitionJson definitions,
            String region,
            Scheduler scheduler) {
        this.status = status;
        Tables tables = pool.tables();
        Groups groups = pool.router();
        fences = new FenceAdmin(
                tables, new FencingTokens(tables, groups), scheduler.machine().random());
        states =
                new TableStates(groups, region, pool.clock(), tables::current, pool::isVectorBackfillPaused, scheduler);
        routes.awaitVersion(pool.placements().supportedVersion()::isDone);
        fences.register(routes);
        new KeptAdmin(tables, groups, states, pool.clock(), fences).register(routes);
        new TenantAdmin(tables, groups, backups.hasObjectStore()).register(routes, fences);
        new MemberAdmin(status, pool.membership(), pool.leadership()).register(routes);
        new RecoveryAdmin(pool.recovery(), pool.poisonEntries(), pool.placements()).register(routes, status);
        new DifferenceAdmin(pool.locals(), pool::replicas).register(routes);
        new PlacementAdmin(tables, groups, pool.placements()).register(routes, fences);
        new TableAdmin(tables, backups, states, definitions).register(routes, fences);
    }

    public AdminRoutes routes() {
        return routes;
    }

    public StatusReport status() {
        return status;
    }

    /** Guards the routes that change the catalogue against a former operator. */
    public FenceAdmin fences() {
        return fences;
    }

    public TableStates tableStates() {
        return states;
    }
}
