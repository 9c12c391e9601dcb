package dev.tepui.e2e.bench.system;

import dev.tepui.e2e.process.ProcessUsage;
import dev.tepui.testing.ChildProcess;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;

/**
 * A running system that the benchmark measures.
 *
 * @param addresses the addresses at which its members accept requests
 * @param startUp the time from process start to the first successful response
 * @param stop the action that stops it
 */
public record Target(
        String name, List<InetSocketAddress> addresses, List<ChildProcess> processes, Duration startUp, Runnable stop)
        implements AutoCloseable {
    /** Returns the address that receives the load. */
    public InetSocketAddress address() {
        return addresses.getFirst();
    }

    /** Returns the total resource usage of its processes. */
    public ProcessUsage usage() {
        return processes.stream()
                .map(ProcessUsage::of)
                .reduce(ProcessUsage::plus)
                .orElseThrow();
    }

    /** Returns a view whose {@code close} does not stop the target. */
    Target nonClosing() {
        return new Target(name, addresses, processes, startUp, () -> {});
    }

    /** Returns a view of the same processes on another port, whose {@code close} does not stop them. */
    public Target at(int port) {
        List<InetSocketAddress> others = addresses.stream()
                .map(address -> new InetSocketAddress(address.getAddress(), port))
                .toList();
        return new Target(name, others, processes, startUp, () -> {});
    }

    @Override
    public void close() {
        stop.run();
    }
}
