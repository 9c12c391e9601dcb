package dev.tepui.e2e.chaos;

import dev.tepui.e2e.damage.DiskFaultMatrix;
import dev.tepui.e2e.damage.DiskFaultRound;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;

/** Adds a random table and its bursts to each round of the matrix of disk faults. */
record BurstsDuringDiskFaults(JsonClient client, Journal journal) implements DiskFaultMatrix.Player {
    private static final Duration BURST_LIMIT = Duration.ofSeconds(5);

    /** The load and four bursts fit between 85% of a volume and its reserve. */
    private static final long BURST_MAX_BYTES = 3 << 20;

    /** No member is excluded, because requests that must succeed are sent only before and after the fault. */
    private record AllMembers(List<URI> healthyMembers, Path bucket) implements Endpoints {
        @Override
        public List<URI> runningMembers() {
            return healthyMembers;
        }

        @Override
        public URI affectedMember() {
            return healthyMembers.getFirst();
        }
    }

    @Override
    public void play(DiskFaultRound faults) throws Exception {
        Round round = Round.small(faults.seed(), BURST_MAX_BYTES);
        journal.add(round.table() + " " + round.items());
        Endpoints members =
                new AllMembers(faults.members(), faults.objectStore().resolve(Endpoints.BUCKET));
        TableWorkload workload = new TableWorkload(round, members, client, journal);
        workload.createTable();
        workload.load(BURST_LIMIT);

        faults.beginFault();
        // Requests that hang must not prolong the fault.
        FutureTask<Void> bursts = new FutureTask<>(() -> {
            for (Burst burst : round.duringFault()) {
                workload.send(burst, BURST_LIMIT);
            }
            return null;
        });
        Thread.ofVirtual().start(bursts);
        faults.endFault();
        faults.assertRecovered();

        bursts.get();
        workload.send(round.duringRecovery(), BURST_LIMIT);
        workload.finish();
    }
}
