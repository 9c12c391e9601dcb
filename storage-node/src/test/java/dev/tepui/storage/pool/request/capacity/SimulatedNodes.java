package dev.tepui.storage.pool.request.capacity;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Tenants;
import dev.tepui.storage.model.scaling.Quotas;
import dev.tepui.storage.model.scaling.Units;
import dev.tepui.storage.model.table.SweepSettings;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.simulation.FakeNetwork;
import dev.tepui.storage.simulation.Faults;
import dev.tepui.storage.simulation.VirtualTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.random.RandomGenerator;

/** Nodes that run admission control on a simulated clock and network. One of them leads the catalogue. */
final class SimulatedNodes {
    final VirtualTime time = new VirtualTime();
    final RandomGenerator random;
    final List<Node> nodes = new ArrayList<>();
    Quotas quotas = Quotas.UNLIMITED;

    /** The number of reports sent to a coordinator over the network. */
    int messages;

    private final FakeNetwork network;
    private final Catalogue catalogue;
    private String leader;
    private long term;

    /** The first node leads the catalogue, which contains the given table. */
    SimulatedNodes(int count, Table table, Faults faults, RandomGenerator random) {
        this.random = random;
        network = new FakeNetwork(time, random, faults);
        catalogue = new Catalogue(1, Collections.unmodifiableSortedMap(new TreeMap<>(Map.of(table.name(), table))));
        for (int node = 0; node < count; node++) {
            nodes.add(new Node("n" + node + ":1"));
        }
        lead(0);
    }

    /** One simulated node. */
    final class Node {
        final CapacityCoordinatorClient keeping;
        final LocalTokenBuckets shares;
        private final String address;
        private Table known;
        private TableCapacity capacity;

        Node(String address) {
            this.address = address;
            keeping = new CapacityCoordinatorClient(
                    () -> leader, () -> address.equals(leader) ? term : 0, network.at(address), time, () -> catalogue);
            shares = new LocalTokenBuckets(
                    address, keeping, time, () -> new Catalogue.Settings(SweepSettings.STANDARD, quotas, Tenants.NONE));
            network.at(address).handle(message -> {
                messages++;
                return keeping.handle(message);
            });
        }

        /** Cached for as long as the definition is current. */
        private TableCapacity of(Table table) {
            if (table != known) {
                known = table;
                capacity = shares.of(table);
            }
            return capacity;
        }

        /** Returns whether a write is admitted, and if so charges the given units. */
        boolean write(Table table, double units) {
            if (of(table).throttled(null, Units.WRITE) != null) {
                return false;
            }
            capacity.take(null, Units.WRITE, units);
            return true;
        }
    }

    /** Makes the given node the catalogue leader. */
    void lead(int node) {
        leader = nodes.get(node).address;
        term++;
    }

    /** Stops the leader without electing a new one. */
    void killLeader() {
        network.stop(leader);
        leader = null;
    }

    /** The numbers of admitted and throttled requests. */
    record Outcome(int begun, int rejected) {}

    /** Sends one-unit requests at random times at the given rate, each to the node that {@code toNode} returns. */
    Outcome load(Table table, double perSecond, int seconds, IntSupplier toNode) {
        int begun = 0;
        int rejected = 0;
        double due = 0;
        for (int millis = 0; millis < seconds * 1_000; millis++) {
            due += random.nextDouble() * 2 * perSecond / 1_000;
            for (; due >= 1; due--) {
                if (nodes.get(toNode.getAsInt()).write(table, 1)) {
                    begun++;
                } else {
                    rejected++;
                }
            }
            time.pass(1);
        }
        return new Outcome(begun, rejected);
    }

    /** Returns a random node. */
    int any() {
        return random.nextInt(nodes.size());
    }
}
