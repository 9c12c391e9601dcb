package dev.tepui.storage.admin;

import dev.tepui.admin.TenantEntry;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Destinations;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.catalogue.Takeover;
import dev.tepui.storage.model.catalogue.Tenant;
import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Handles the routes with which the operator keeps the registry of tenants. */
public record TenantAdmin(Tables tables, Groups groups, boolean hasObjectStore) {
    private static final String PATH = "/v1/accounts";

    /** Adds its routes, and enables those of the tenants. */
    public void register(AdminRoutes routes, FenceAdmin fences) {
        routes.findTenantsIn(() -> tables.latest().thenApply(Catalogue::tenants));
        routes.addPoolRoute("GET " + PATH, request -> registry().thenApply(this::list));
        routes.addPoolRoute(
                "PUT " + PATH,
                request -> request.body(TenantEntry.class)
                        .thenCompose(entry -> write(
                                new Command.PutTenant(read(entry)),
                                fences.attempt(request.headers(), PATH + "/" + entry.account()))));
        routes.addPoolRoute(
                "DELETE " + PATH + "/(.*)",
                request -> write(
                        new Command.RemoveTenant(new Account(request.pathParameter())),
                        fences.attempt(request.headers(), request.path())));
    }

    /** The catalogue, once it has the tenants of the pool's predecessors. */
    private CompletionStage<Catalogue> registry() {
        return tables.latest().thenApply(catalogue -> {
            if (hasObjectStore && !Takeover.of(catalogue).isSearched()) {
                throw new Groups.UnavailableException("The pool has not read the tenants of its predecessors yet");
            }
            return catalogue;
        });
    }

    private CompletionStage<AdminResponse> write(Command command, Attempt attemptOrNull) {
        return registry()
                .thenCompose(known -> groups.write(Replica.CATALOGUE, command, attemptOrNull))
                .thenApply(reply ->
                        reply instanceof Reply.Rejected rejected ? AdminResponse.of(rejected) : AdminResponse.ok());
    }

    private AdminResponse list(Catalogue catalogue) {
        Takeover takeover = Takeover.of(catalogue);
        Map<Account, Integer> counts = Stream.concat(
                        catalogue.tables().values().stream()
                                .filter(table -> !catalogue.keeps(table))
                                .map(Table::name),
                        takeover.held().stream().map(held -> held.lineage().name()))
                .distinct()
                .collect(Collectors.toMap(Account::of, name -> 1, Integer::sum));
        Set<Account> withCopies = Stream.concat(
                        catalogue.allBackups().map(backup -> backup.table().account()),
                        Stream.concat(
                                catalogue.allTables().stream()
                                        .filter(catalogue::keeps)
                                        .map(Table::account),
                                catalogue.jobs().values().stream().map(Job::account)))
                .collect(Collectors.toSet());
        boolean awaitsBackups = hasObjectStore && !takeover.isTakenOver();
        List<TenantEntry.Holding> accounts = catalogue.tenants().all().stream()
                .map(tenant -> new TenantEntry.Holding(
                        describe(tenant),
                        counts.getOrDefault(tenant.account(), 0),
                        awaitsBackups || withCopies.contains(tenant.account())))
                .toList();
        return AdminResponse.json(200, new TenantEntry.Registry(accounts));
    }

    static TenantEntry.Limits describe(Tenant.Limits limits) {
        return new TenantEntry.Limits(limits.tables(), limits.bytes(), limits.reads(), limits.writes());
    }

    private static TenantEntry describe(Tenant tenant) {
        return new TenantEntry(
                tenant.account().id(),
                tenant.namespace(),
                tenant.uid(),
                TenantEntry.State.valueOf(tenant.state().name()),
                describe(tenant.limits()),
                tenant.destinations().patterns());
    }

    private static Tenant read(TenantEntry entry) {
        TenantEntry.Limits limits = entry.limits();
        if (entry.state() == null || limits == null || entry.destinations() == null) {
            throw new IllegalArgumentException("state, limits and destinations are required");
        }
        return new Tenant(
                new Account(AdminJson.required("account", entry.account())),
                AdminJson.required("namespace", entry.namespace()),
                AdminJson.required("uid", entry.uid()),
                Tenant.State.valueOf(entry.state().name()),
                new Tenant.Limits(limits.tables(), limits.bytes(), limits.reads(), limits.writes()),
                new Destinations(entry.destinations()));
    }
}
