package dev.tepui.storage.simulation.workload;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.admin.TenantEntry;
import dev.tepui.storage.simulation.cluster.Client;
import dev.tepui.storage.simulation.cluster.SimulatedAccount;
import dev.tepui.storage.simulation.kernel.Situation;
import java.util.EnumMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The other accounts write, back up and restore a table with the name of the shared one. Tenants are suspended. */
final class Neighbours implements Workload {
    private final Scenario scenario;
    private final Map<SimulatedAccount, Ledger> ledgers = new EnumMap<>(SimulatedAccount.class);

    Neighbours(Scenario scenario) {
        this.scenario = scenario;
    }

    @Override
    public void run() {
        Stream.of(SimulatedAccount.values())
                .filter(account -> account != scenario.client.account())
                .map(account -> scenario.loop.main().spawn("neighbour", () -> run(account)))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private void run(SimulatedAccount account) {
        boolean isTenant = account != SimulatedAccount.OWNER;
        Client client = isTenant ? scenario.pool.admit(account) : scenario.pool.client();
        if (!ledgers.containsKey(account)) {
            new Tables(scenario.world, client).create(Scenario.TABLE);
            ledgers.put(account, new Ledger(scenario, client, Scenario.TABLE));
        }
        Ledger ledger = ledgers.get(account);
        scenario.repeat(() -> {
            ledger.addSome();
            if (isTenant && scenario.loop.chance(0.3)) {
                suspend(client);
            } else if (scenario.has(Feature.RESTORES_IN_PLACE) && scenario.loop.chance(0.3)) {
                Recovery recovery = new Recovery(scenario.world, client);
                recovery.restoreInPlace(Scenario.TABLE, "'backupArn': '" + recovery.backUp(Scenario.TABLE) + "'");
            }
        });
    }

    private void suspend(Client client) {
        TenantEntry entry = client.account().entry();
        scenario.pool.register(entry.in(TenantEntry.State.SUSPENDED));
        scenario.world.await(
                "the denial",
                () -> client.once("Scan", "{'TableName': '%s'}", Scenario.TABLE)
                        .error()
                        .equals("AccessDeniedException"));
        scenario.pool.register(entry);
        scenario.loop.reach(Situation.TENANT_SUSPENDED);
    }

    @Override
    public void check(SortedMap<String, JsonNode> items) {
        ledgers.values().forEach(Ledger::check);
    }
}
