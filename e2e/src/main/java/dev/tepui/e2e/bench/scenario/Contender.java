package dev.tepui.e2e.bench.scenario;

import dev.tepui.e2e.bench.load.Load;
import dev.tepui.e2e.bench.load.LoadGenerator;
import dev.tepui.e2e.bench.load.Requests;
import dev.tepui.e2e.bench.load.SequentialConnection;
import dev.tepui.e2e.bench.report.PeerResults;
import dev.tepui.e2e.bench.system.Measurement;
import dev.tepui.e2e.bench.system.ReplicatedTarget;
import dev.tepui.e2e.bench.system.Target;
import dev.tepui.testing.ChildProcess;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/**
 * A replicated system that takes turns with others. Its processes are paused (SIGSTOP) outside its turns, so that it
 * uses no CPU while another is measured.
 */
public final class Contender implements AutoCloseable {
    private static final Duration RECOVERS_WITHIN = Duration.ofMinutes(1);

    private final ReplicatedTarget cluster;
    private final Client client;
    private final Duration settling;
    private final PeerResults results;
    private final Map<Requests, LoadGenerator> generators = new HashMap<>();

    /**
     * The requests of a contender.
     *
     * @param transact null if the system is not measured with transactions
     */
    public record Client(Requests put, Requests getStrong, Requests transact) {}

    /** Work for one turn. */
    @FunctionalInterface
    public interface Turn<T> {
        T run() throws IOException;
    }

    /**
     * Takes over a running system and pauses it.
     *
     * @param settling the time after a pause in which elections and leadership transfers end
     */
    public Contender(ReplicatedTarget cluster, Client client, Duration settling, PeerResults results) {
        this.cluster = cluster;
        this.client = client;
        this.settling = settling;
        this.results = results;
        target().processes().forEach(ChildProcess::pause);
    }

    public Target target() {
        return cluster.target();
    }

    public Client client() {
        return client;
    }

    public PeerResults results() {
        return results;
    }

    /** Resumes the system, waits until every member accepts writes, does the work and pauses the system again. */
    public <T> T takeTurn(Turn<T> work) throws IOException {
        try {
            resume();
            return work.run();
        } finally {
            target().processes().forEach(ChildProcess::pause);
        }
    }

    /**
     * Resumes several systems for turns that are too short to pause in between. A pause causes elections, and the
     * machine's speed changes within seconds. The idle systems use a few percent of a CPU meanwhile.
     */
    public static <T> T runTogether(List<Contender> systems, Turn<T> turns) throws IOException {
        return systems.isEmpty()
                ? turns.run()
                : systems.getFirst().takeTurn(() -> runTogether(systems.subList(1, systems.size()), turns));
    }

    private void resume() {
        target().processes().forEach(ChildProcess::resume);
        LockSupport.parkNanos(settling.toNanos());
        target().addresses().forEach(this::awaitWrite);
    }

    private void awaitWrite(InetSocketAddress address) {
        AtomicReference<IOException> lastFailure = new AtomicReference<>();
        try {
            target().processes()
                    .getFirst()
                    .awaitUntil(
                            address + " accepts a write", () -> acceptsWrite(address, lastFailure), RECOVERS_WITHIN);
        } catch (IllegalStateException notMet) {
            throw new IllegalStateException(notMet.getMessage(), lastFailure.get());
        }
    }

    private boolean acceptsWrite(InetSocketAddress address, AtomicReference<IOException> lastFailure) {
        try (SequentialConnection connection =
                new SequentialConnection(address, client.put().connect(address))) {
            connection.send(client.put().request(0));
            return true;
        } catch (IOException leaderless) {
            lastFailure.set(leaderless);
            return false;
        }
    }

    /** Measures a load during a turn. It continues the sequence of the earlier measurements of these requests. */
    public Measurement measure(Requests requests, Load load) throws IOException {
        LoadGenerator generator =
                generators.computeIfAbsent(requests, key -> new LoadGenerator(target()::addresses, key, 0));
        return Measurement.of(target(), requests, generator, load);
    }

    /** Measures writes on one connection, which goes to each member for an equal share of the time. */
    Measurement measureOneConnection(Duration duration) throws IOException {
        Load share = Load.closed(1, duration.dividedBy(target().addresses().size()));
        Measurement sum = null;
        for (InetSocketAddress address : target().addresses()) {
            Measurement part =
                    Measurement.of(target(), client.put(), new LoadGenerator(address, client.put(), 0), share);
            sum = sum == null ? part : sum.plus(part);
        }
        return sum;
    }

    /** Resumes the system for good, for the measurements that replace its processes. */
    public ReplicatedTarget release() {
        resume();
        return cluster;
    }

    @Override
    public void close() {
        target().processes().stream().filter(ChildProcess::isAlive).forEach(ChildProcess::resume);
        cluster.close();
    }
}
