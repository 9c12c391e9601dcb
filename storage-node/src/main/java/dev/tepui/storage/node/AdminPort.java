package dev.tepui.storage.node;

import dev.tepui.storage.node.admin.AdminRoutes;
import dev.tepui.storage.node.admin.AdminServer;
import dev.tepui.storage.node.admin.AdminToken;
import dev.tepui.storage.node.admin.BackupAdmin;
import dev.tepui.storage.node.admin.DifferenceAdmin;
import dev.tepui.storage.node.admin.FenceAdmin;
import dev.tepui.storage.node.admin.KeptAdmin;
import dev.tepui.storage.node.admin.MemberAdmin;
import dev.tepui.storage.node.admin.PlacementAdmin;
import dev.tepui.storage.node.admin.RecoveryAdmin;
import dev.tepui.storage.node.admin.StatusReport;
import dev.tepui.storage.node.admin.TableAdmin;
import dev.tepui.storage.node.admin.TableStates;
import dev.tepui.storage.node.admin.TakeoverAdmin;
import dev.tepui.storage.node.admin.TenantAdmin;
import dev.tepui.storage.node.tls.TlsState;
import dev.tepui.storage.pool.PoolMember;
import dev.tepui.storage.pool.catalogue.Backups;
import dev.tepui.storage.pool.catalogue.FencingTokens;
import dev.tepui.storage.pool.catalogue.TableHoldGate;
import dev.tepui.storage.pool.catalogue.Tables;
import dev.tepui.storage.pool.membership.Readiness;
import dev.tepui.storage.pool.membership.ServiceReadiness;
import dev.tepui.storage.pool.placement.Groups;
import dev.tepui.storage.task.Scheduler;
import dev.tepui.storage.wire.json.TableDefinitionJson;
import java.util.function.Supplier;

/** Assembles the admin port from the routes and status sections of the node's subsystems. */
final class AdminPort {
    private final Configuration configuration;
    private final PoolMember pool;
    private final AdminServer.Identity identity;
    private final AdminRoutes routes = new AdminRoutes();
    private final StatusReport status;

    AdminPort(Configuration configuration, PoolMember pool, Supplier<Readiness> readiness) {
        this.configuration = configuration;
        this.pool = pool;
        identity = new AdminServer.Identity(
                configuration.node(),
                configuration.self().host(),
                configuration.self().zone(),
                configuration.pool(),
                Node.version());
        status = new StatusReport(identity, pool.membership()::poolId, readiness, pool::replicas);
    }

    AdminRoutes routes() {
        return routes;
    }

    StatusReport status() {
        return status;
    }

    /** Adds the routes for this member and for the pool's placement, tables and backups. */
    void addPoolRoutes(Backups backups, TableDefinitionJson definitions, Scheduler scheduler) {
        Tables tables = pool.tables();
        Groups groups = pool.router();
        FenceAdmin fences = new FenceAdmin(
                tables, new FencingTokens(tables, groups), scheduler.machine().random());
        TableStates states = new TableStates(new TableStates.Parts(
                groups,
                configuration.region(),
                pool.clock(),
                tables::current,
                backups::unavailableReason,
                pool::isVectorBackfillPaused,
                scheduler));
        fences.register(routes);
        new KeptAdmin(tables, groups, states, pool.clock(), fences).register(routes);
        new TenantAdmin(tables, groups, backups.hasObjectStore()).register(routes, fences);
        new TakeoverAdmin(new TableHoldGate(tables, groups, backups.hasObjectStore()), configuration.region())
                .register(routes, fences);
        new MemberAdmin(status, pool.membership(), pool.leadership()).register(routes);
        new RecoveryAdmin(pool.recovery(), pool.poisonEntries(), pool.placements()).register(routes, status);
        new DifferenceAdmin(pool.locals(), pool::replicas).register(routes);
        new PlacementAdmin(tables, groups, pool.placements(), pool.placements()::poolVersion).register(routes, fences);
        new TableAdmin(tables, backups, states, definitions).register(routes, fences);
        new BackupAdmin(tables, groups, backups, configuration.region()).register(routes, fences);
    }

    /** Returns what the admin port serves. */
    Endpoints.Admin endpoint(AdminToken token, Supplier<TlsState> tlsState, ServiceReadiness service) {
        return new Endpoints.Admin(
                routes, new AdminServer.Guard(identity, token, pool.membership()::poolId, tlsState), service);
    }
}
