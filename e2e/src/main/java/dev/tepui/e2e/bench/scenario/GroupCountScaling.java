package dev.tepui.e2e.bench.scenario;

import dev.tepui.e2e.bench.load.Dataset;
import dev.tepui.e2e.bench.load.Load;
import dev.tepui.e2e.bench.load.Workload;
import dev.tepui.e2e.bench.report.TurnResults;
import dev.tepui.e2e.bench.run.Size;
import dev.tepui.e2e.bench.system.DatasetLoader;
import dev.tepui.e2e.bench.system.Measurement;
import dev.tepui.e2e.bench.system.Partitions;
import dev.tepui.e2e.bench.system.ReplicatedTarget;
import dev.tepui.e2e.bench.system.Target;
import dev.tepui.e2e.bench.system.Targets;
import dev.tepui.e2e.bench.system.Variant;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Benchmarks writes to one, three and all of a pool's twelve groups. One pool serves all three loads, so they run the
 * same compiled code. Tepui and its {@link Variant}s take turns.
 */
public final class GroupCountScaling {
    private static final List<Integer> BUSY_GROUPS = List.of(1, 3, 12);

    private record Pool(String name, Contender turns, Partitions partitions) {}

    private final Size size;
    private final Dataset data;
    private final TurnResults results = new TurnResults();

    public GroupCountScaling(Size size) {
        this.size = size;
        long items = size.items().getFirst();
        data = new Dataset(
                "groups", (int) items, items, Dataset.customers(items).payload());
    }

    /** Returns the results as Markdown. */
    public String run(Targets targets) throws IOException {
        List<Pool> pools = new ArrayList<>();
        try {
            for (Variant variant : targets.thisBuildAndVariants()) {
                pools.add(prepare(
                        variant.title(),
                        targets.restartableTepui(
                                targets.variant("TEPUI_GROUPS=" + BUSY_GROUPS.getLast() + "," + variant.name()))));
            }
            return Contender.runTogether(pools.stream().map(Pool::turns).toList(), () -> alternate(pools));
        } finally {
            pools.forEach(pool -> pool.turns().close());
        }
    }

    private Pool prepare(String name, ReplicatedTarget pool) throws IOException {
        Target target = pool.target();
        try {
            new DatasetLoader(target).create(data);
            Workload anywhere =
                    puts(Partitions.unrelated(), Partitions.unrelated().groups());
            size.warmUp()
                    .warm(
                            target,
                            target.addresses(),
                            anywhere,
                            size.connections().getLast());
            Partitions partitions = Partitions.ofPool(target, anywhere::request);
            return new Pool(
                    name,
                    new Contender(pool, new Contender.Client(anywhere, null, null), size.measured(), null),
                    partitions);
        } catch (IOException | RuntimeException e) {
            pool.close();
            throw e;
        }
    }

    private Workload puts(Partitions partitions, int groups) {
        return Workload.forOperation(
                Workload.PUT,
                n -> "{\"TableName\":\"" + data.table() + "\",\"Item\":"
                        + data.item("\"pk\":{\"S\":\"" + partitions.of(n % groups) + "\"},\"sk\":{\"S\":\""
                                + n % data.items() + "\"}")
                        + "}");
    }

    private String alternate(List<Pool> pools) throws IOException {
        for (int turn = 0; turn < size.turns(AlternatingRun.SHORT_TURNS); turn++) {
            for (Pool pool : pools) {
                measure(pool);
            }
        }
        return results.markdown();
    }

    private void measure(Pool pool) throws IOException {
        for (int groups : BUSY_GROUPS) {
            Measurement writes = pool.turns()
                    .measure(
                            puts(pool.partitions(), groups),
                            Load.closed(size.connections().getLast(), size.shortTurn()));
            results.add("Writes/s, busy groups: " + groups, pool.name(), writes.perSecond());
            results.add("CPU µs per write, busy groups: " + groups, pool.name(), writes.cpuMicrosPerRequest());
        }
    }
}
