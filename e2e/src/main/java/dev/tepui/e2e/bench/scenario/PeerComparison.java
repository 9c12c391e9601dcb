package dev.tepui.e2e.bench.scenario;

import dev.tepui.e2e.bench.load.Dataset;
import dev.tepui.e2e.bench.load.EtcdRequests;
import dev.tepui.e2e.bench.load.Load;
import dev.tepui.e2e.bench.load.Requests;
import dev.tepui.e2e.bench.load.Workload;
import dev.tepui.e2e.bench.report.Figure;
import dev.tepui.e2e.bench.report.PeerReport;
import dev.tepui.e2e.bench.report.PeerResults;
import dev.tepui.e2e.bench.run.Size;
import dev.tepui.e2e.bench.system.DatasetLoader;
import dev.tepui.e2e.bench.system.EtcdCluster;
import dev.tepui.e2e.bench.system.Measurement;
import dev.tepui.e2e.bench.system.ReplicatedTarget;
import dev.tepui.e2e.bench.system.SecurityLevel;
import dev.tepui.e2e.bench.system.Target;
import dev.tepui.e2e.bench.system.Targets;
import dev.tepui.e2e.bench.system.Variant;
import dev.tepui.e2e.process.MissingToolException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Compares three members with etcd and with variants of Tepui in an {@link AlternatingRun}. It then compares one member
 * with dynalite, and measures a secure pool for docs/sizing.md.
 */
public final class PeerComparison {
    /**
     * The longest warm-ups, as multiples of the duration of a measurement. A workload needs longer the more code the
     * JIT has to compile for it.
     */
    private static final int BRIEF = 2;

    private static final int SHORT = 4;
    private static final int READS = 6;
    private static final int TRANSACTIONS = 8;
    private static final int SECURE_WRITES = 20;

    /** The length of etcd's warm-up curve. It has no JIT compiler. */
    private static final int ETCD_WINDOWS = 1;

    private final Targets targets;
    private final Size size;
    private final Dataset customers;
    private final Workload put;
    private final Workload getStrong;
    private final long windows;
    private final PeerReport report;
    private final List<Exception> failures = new ArrayList<>();

    private final List<Contender> contenders = new ArrayList<>();

    public PeerComparison(Targets targets, Size size) {
        this.targets = targets;
        this.size = size;
        this.customers = Dataset.customers(size.items().getFirst()).named("peer-customers");
        this.put = Workload.put(customers);
        this.getStrong = Workload.getStrong(customers);
        this.windows = size.warmUp().atMost().dividedBy(size.warmUp().window());
        this.report = new PeerReport(size);
    }

    /**
     * The results as Markdown. A peer that is not installed is skipped with a note. If a system fails, the others are
     * still measured, and the incomplete report is printed before the failure is thrown.
     */
    public String run() throws IOException {
        try {
            attempt(EtcdCluster.NAME, this::startEtcd);
            attempt(Targets.THREE_MEMBERS, () -> startPool(targets.variant(""), report.tepui));
            for (Variant variant : targets.variants()) {
                attempt(variant.name(), () -> startPool(variant, report.addVariant(variant.name())));
            }
            attempt("the alternating run", () -> new AlternatingRun(contenders, size).run());
            if (size.subject() == Size.Subject.PEERS) {
                attempt("the latency curve", this::measureLatencyCurve);
                attempt("the secure pool", this::measureSecurePool);
            }
            while (!contenders.isEmpty()) {
                attempt("a rolling restart", () -> restartAndClose(contenders.removeFirst()));
            }
        } finally {
            contenders.forEach(Contender::close);
        }
        if (size.subject() == Size.Subject.PEERS) {
            attempt(Targets.ONE_MEMBER, () -> measureSingleProcess(targets.singleMember(), report.oneMember, SHORT));
            attempt(Targets.DYNALITE, () -> measureSingleProcess(targets.dynalite(), report.dynalite, BRIEF));
        }
        if (!failures.isEmpty()) {
            System.out.println(report.markdown());
            IOException incomplete = new IOException("the comparison is incomplete", failures.getFirst());
            failures.stream().skip(1).forEach(incomplete::addSuppressed);
            throw incomplete;
        }
        return report.markdown();
    }

    @FunctionalInterface
    private interface Step {
        void run() throws IOException;
    }

    private void attempt(String system, Step step) {
        try {
            step.run();
        } catch (MissingToolException e) {
            report.addNote("Skipped " + system + ": " + e.getMessage());
        } catch (IOException | RuntimeException e) {
            report.addNote("The measurement of " + system + " failed: " + e.getMessage());
            failures.add(e);
        }
    }

    private void startEtcd() throws IOException {
        Path binary = EtcdCluster.binary();
        report.addNote(EtcdCluster.version(binary));
        ReplicatedTarget cluster = targets.etcd(binary);
        Contender.Client client = new Contender.Client(EtcdRequests.put(customers), EtcdRequests.get(customers), null);
        warmUp(cluster, client, report.etcd, run -> {
            run.measureWritesFromStart(client.put(), Math.min(windows, ETCD_WINDOWS));
            run.fill(client.put(), client.getStrong());
        });
    }

    private void startPool(Variant variant, PeerResults results) throws IOException {
        ReplicatedTarget pool = targets.restartableTepui(variant);
        Workload transact = Workload.transact(customers);
        Contender.Client client = new Contender.Client(put, getStrong, transact);
        warmUp(pool, client, results, run -> {
            new DatasetLoader(pool.target()).create(customers);
            run.measureWritesFromStart(put, windows);
            run.fill(put, getStrong);
            run.saturate(getStrong, READS);
            run.saturate(transact, TRANSACTIONS);
        });
    }

    @FunctionalInterface
    private interface Preparation {
        void run(PeerRun run) throws IOException;
    }

    /** Prepares a system and adds it to the contenders, or stops it if that fails. */
    private void warmUp(ReplicatedTarget cluster, Contender.Client client, PeerResults results, Preparation preparation)
            throws IOException {
        try {
            preparation.run(new PeerRun(cluster.target(), size, results));
        } catch (IOException | RuntimeException failure) {
            cluster.close();
            throw failure;
        }
        contenders.add(new Contender(cluster, client, size.measured(), results));
    }

    private void restartAndClose(Contender contender) throws IOException {
        try (contender) {
            PeerRun run = new PeerRun(contender.target(), size, contender.results());
            run.measureRollingRestart(contender.release(), contender.client().put());
            run.readBack(contender.client().getStrong());
        }
    }

    private Optional<Contender> running(PeerResults system) {
        return contenders.stream()
                .filter(contender -> contender.results() == system)
                .findFirst();
    }

    /** The report already has a note if either system is not running. */
    private void measureLatencyCurve() throws IOException {
        Optional<Contender> tepui = running(report.tepui);
        Optional<Contender> etcd = running(report.etcd);
        if (tepui.isPresent() && etcd.isPresent()) {
            report.setLatencyCurve(LatencyCurve.measure(tepui.get(), etcd.get(), size));
        }
    }

    private void measureSecurePool() throws IOException {
        Dataset orders = Dataset.orders(size.items().getFirst()).named("peer-orders");
        Contender plain = running(report.tepui).orElseThrow(() -> new IOException("the plain pool is not running"));
        Workload get = Workload.getEventual(customers);
        plain.takeTurn(() -> new PeerRun(plain.target(), size, report.tepui).saturate(get, READS));
        Target pool = targets.tepui(SecurityLevel.TLS);
        Contender.Client client = new Contender.Client(put, getStrong, null);
        warmUp(new ReplicatedTarget(pool, null), client, report.tepui, run -> {
            DatasetLoader loader = new DatasetLoader(pool);
            for (Dataset data : List.of(customers, orders)) {
                loader.create(data);
                loader.fill(data, 0);
            }
            report.addSizing(run.saturate(client.put(), SECURE_WRITES));
            report.addSizing(run.saturate(client.getStrong(), READS));
            report.addSizing(run.saturate(get, READS));
            report.addSizing(run.saturate(Workload.batchGet(customers), SHORT));
            report.addSizing(run.saturate(Workload.query(orders), SHORT));
        });
        try (Contender secure = contenders.removeLast()) {
            for (int round = 0; round < Measurement.ROUNDS; round++) {
                List<Double> plainRates = measureRates(plain, get, client.put());
                List<Double> secureRates = measureRates(secure, get, client.put());
                report.tepui.put(Figure.SECURE_READS, secureRates.getFirst() / plainRates.getFirst());
                report.tepui.put(Figure.SECURE_WRITES, secureRates.getLast() / plainRates.getLast());
            }
        }
    }

    private List<Double> measureRates(Contender pool, Requests reads, Requests writes) throws IOException {
        Load saturation = Load.closed(size.connections().getLast(), size.measured());
        return pool.takeTurn(() -> List.of(
                pool.measure(reads, saturation).perSecond(),
                pool.measure(writes, saturation).perSecond()));
    }

    private void measureSingleProcess(Target target, PeerResults results, int warmUp) throws IOException {
        try (target) {
            new DatasetLoader(target).create(customers);
            PeerRun run = new PeerRun(target, size, results);
            run.measureWrites(put, warmUp);
            run.measureStrongReads(put, getStrong, warmUp);
        }
    }
}
