package dev.tepui.storage.node;

import dev.tepui.storage.group.encryption.KeyRing;
import dev.tepui.storage.mounted.tls.NodeTls;
import dev.tepui.storage.pool.member.load.CpuUsage;
import dev.tepui.storage.pool.member.membership.NodeDirectory;
import dev.tepui.storage.pool.request.placement.Placements;
import dev.tepui.storage.task.Machine;
import dev.tepui.storage.task.Timing;

/**
 * Everything outside its own memory and data directory that a {@link Node} uses. {@link ProcessAdapters} are the real
 * ones, and the simulation has deterministic twins. The node closes what it opens, and then the adapters.
 */
public interface Adapters extends AutoCloseable {
    /** Returns the monotonic clock and the timer. */
    Timing timer();

    /** Returns the wall clock, the randomness and the threads. */
    Machine machine();

    /** Returns the CPU limit and usage. */
    CpuUsage cpus();

    /** Opens the store and the consensus engine. {@code ring} is null if files are not encrypted. */
    Engines openEngines(NodeDirectory directory, KeyRing ring, Placements placements, NodeTls tls);

    /** Opens the network, without connecting or listening. */
    Network openNetwork(NodeTls tls);

    @Override
    void close();
}
