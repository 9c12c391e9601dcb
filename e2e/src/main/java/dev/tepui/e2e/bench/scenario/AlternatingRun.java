package dev.tepui.e2e.bench.scenario;

import dev.tepui.e2e.bench.load.Load;
import dev.tepui.e2e.bench.report.Figure;
import dev.tepui.e2e.bench.report.PeerResults;
import dev.tepui.e2e.bench.run.Size;
import dev.tepui.e2e.bench.system.IdleUsage;
import dev.tepui.e2e.bench.system.Measurement;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * Measures several systems in alternating turns of a few seconds, so that a change in the machine's speed affects all
 * alike. Each figure is the median of its turns.
 */
public final class AlternatingRun {

    public static final int SHORT_TURNS = 41;

    /** The paced load, as a share of the first system's peak rate. */
    private static final double STEADY_SHARE = 1.0 / 3;

    /** A slower system gets at most this share of its own peak rate, so that its run ends. */
    private static final double STEADY_SHARE_MAX = 0.7;

    private final List<Contender> contenders;
    private final Size size;
    private final int connections;

    /** The first contender is the reference for the paced load. */
    public AlternatingRun(List<Contender> contenders, Size size) {
        this.contenders = contenders;
        this.size = size;
        this.connections = size.connections().getLast();
    }

    public void run() throws IOException {
        Contender.runTogether(contenders, this::measureRates);
        for (int round = 0; round < Measurement.ROUNDS; round++) {
            for (Contender contender : contenders) {
                contender.takeTurn(() -> measureRound(contender));
            }
        }
        for (Contender contender : contenders) {
            contender.takeTurn(() -> measureIdleUsage(contender));
            PeerResults results = contender.results();
            double plateau = results.get(Figure.WRITES).orElseThrow();
            results.put(Figure.FIRST_WINDOW, 100 * results.curve().getFirst() / plateau);
        }
    }

    private Void measureRates() throws IOException {
        Duration length = size.shortTurn();
        for (int turn = 0; turn < size.turns(SHORT_TURNS); turn++) {
            for (Contender contender : contenders) {
                PeerResults results = contender.results();
                results.put(
                        contender.measure(contender.client().put(), Load.closed(connections, length)),
                        Figure.WRITES,
                        Figure.WRITE_CPU);
                results.put(contender.measureOneConnection(length), Figure.LONE_WRITES, Figure.LONE_WRITE_CPU);
                results.put(
                        contender.measure(contender.client().getStrong(), Load.closed(connections, length)),
                        Figure.STRONG_READS,
                        Figure.STRONG_READ_CPU);
            }
        }
        return null;
    }

    private Void measureRound(Contender contender) throws IOException {
        Contender.Client client = contender.client();
        PeerResults results = contender.results();
        Load saturation = Load.closed(connections, size.measured());
        // New leaders and connections are slow at first.
        contender.measure(client.put(), Load.closed(connections, size.measured().dividedBy(2)));
        double reference = contenders.getFirst().results().get(Figure.WRITES).orElseThrow();
        double rate = Math.min(
                STEADY_SHARE * reference,
                STEADY_SHARE_MAX * results.get(Figure.WRITES).orElseThrow());
        Measurement steady = contender.measure(client.put(), Load.paced(connections, size.steady(), rate));
        results.put(Figure.STEADY_RATE, steady.perSecond());
        results.put(Figure.STEADY_P50, steady.p50Millis());
        results.put(Figure.STEADY_P99, steady.p99Millis());

        if (client.transact() != null) {
            Measurement writes = contender.measure(client.put(), saturation);
            Measurement transactions = contender.measure(client.transact(), saturation);
            results.put(Figure.TRANSACTIONS, transactions.perSecond());
            results.put(Figure.TRANSACTION_CPU, transactions.cpuMicrosPerRequest() / writes.cpuMicrosPerRequest());
        }
        return null;
    }

    private Void measureIdleUsage(Contender contender) throws IOException {
        IdleUsage idle = IdleUsage.of(contender.target(), size.steady());
        contender.results().put(Figure.IDLE_CPU, idle.cpuPercent());
        contender.results().put(Figure.IDLE_THREADS, idle.threads());
        contender.results().put(Figure.LOADED_MIB, idle.residentKib() / 1024.0);
        return null;
    }
}
