package dev.tepui.storage.simulation.cluster;

import dev.tepui.storage.feature.backup.file.MemoryScratch;
import dev.tepui.storage.feature.backup.file.ScratchSpace;
import dev.tepui.storage.group.consensus.Consensus;
import dev.tepui.storage.group.consensus.DiskHealth;
import dev.tepui.storage.group.consensus.LatencyHistogram;
import dev.tepui.storage.group.consensus.SyncDelays;
import dev.tepui.storage.group.encryption.EncryptedFiles;
import dev.tepui.storage.group.scrub.VerifiableFiles;
import dev.tepui.storage.group.store.Compactions;
import dev.tepui.storage.group.store.WriteStalls;
import dev.tepui.storage.metrics.WritePathMetrics;
import dev.tepui.storage.node.Engines;
import dev.tepui.storage.pool.LocalVectors;
import dev.tepui.storage.pool.PoolMember;
import dev.tepui.storage.pool.request.protection.ResourcePressure;
import dev.tepui.storage.task.Scheduler;
import java.util.List;
import java.util.Map;

/** An in-memory store that has no compactions, and the simulated consensus engine. */
record SimulatedEngines(
        DamageableStore store, Consensus consensus, ResourcePressure.Volume volume, LocalVectors.Storage vectors)
        implements Engines, Compactions {

    @Override
    public Compactions compactions() {
        return this;
    }

    @Override
    public SyncDelays syncDelays() {
        return new SyncDelays();
    }

    @Override
    public ScratchSpace.Factory openScratch() {
        return MemoryScratch::new;
    }

    @Override
    public List<EncryptedFiles> encryptedFiles() {
        return List.of();
    }

    @Override
    public List<VerifiableFiles> verifiableFiles() {
        return List.of(store);
    }

    @Override
    public List<String> plaintextPeers() {
        return List.of();
    }

    @Override
    public Statistics statistics() {
        return new Statistics(
                () -> 0,
                group -> 0,
                new WritePathMetrics.Sources(
                        new LatencyHistogram(),
                        new LatencyHistogram(),
                        Map::of,
                        () -> new WriteStalls(0, false, 0),
                        () -> DiskHealth.HEALTHY));
    }

    @Override
    public void start(PoolMember pool, Scheduler scheduler) {
        // These engines have no background work to pace.
    }

    @Override
    public Backlog backlog() {
        return Backlog.NONE;
    }

    @Override
    public long transferredBytes() {
        return 0;
    }

    @Override
    public void limit(long bytesPerSecond) {
        // Nothing is written in the background.
    }

    @Override
    public void close() {
        consensus.close();
        store.flush();
    }
}
