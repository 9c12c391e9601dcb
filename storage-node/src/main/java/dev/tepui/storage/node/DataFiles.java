package dev.tepui.storage.node;

import dev.tepui.admin.NodeStatus;
import dev.tepui.storage.feature.backup.file.ScratchSpace;
import dev.tepui.storage.group.consensus.Consensus;
import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.group.consensus.SyncDelays;
import dev.tepui.storage.group.consensus.raft.RaftConsensus;
import dev.tepui.storage.group.consensus.raft.jraft.RaftSettings;
import dev.tepui.storage.group.consensus.raft.log.LogSalvage;
import dev.tepui.storage.group.consensus.raft.snapshot.SnapshotLimits;
import dev.tepui.storage.group.consensus.raft.transport.PoolIdentity;
import dev.tepui.storage.group.encryption.EncryptedFiles;
import dev.tepui.storage.group.encryption.KeyRing;
import dev.tepui.storage.group.scrub.SmallFiles;
import dev.tepui.storage.group.scrub.VerifiableFiles;
import dev.tepui.storage.group.statemachine.state.AppliedPosition;
import dev.tepui.storage.group.store.Compactions;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.rocksdb.RocksLibrary;
import dev.tepui.storage.group.store.rocksdb.RocksStore;
import dev.tepui.storage.group.store.rocksdb.StoreLimits;
import dev.tepui.storage.group.vector.HnswFiles;
import dev.tepui.storage.group.vector.VectorMemory;
import dev.tepui.storage.metrics.WritePathMetrics;
import dev.tepui.storage.mounted.tls.NodeTls;
import dev.tepui.storage.pool.LocalVectors;
import dev.tepui.storage.pool.PoolMember;
import dev.tepui.storage.pool.integrity.damage.Incident;
import dev.tepui.storage.pool.integrity.damage.Incidents;
import dev.tepui.storage.pool.integrity.damage.Quarantine;
import dev.tepui.storage.pool.integrity.damage.RepairTransition;
import dev.tepui.storage.pool.member.membership.NodeDirectory;
import dev.tepui.storage.pool.request.admission.BackgroundBudget;
import dev.tepui.storage.pool.request.admission.Work;
import dev.tepui.storage.pool.request.placement.Placements;
import dev.tepui.storage.pool.request.protection.Disk;
import dev.tepui.storage.pool.request.protection.ResourcePressure;
import dev.tepui.storage.task.Pacer;
import dev.tepui.storage.task.PeriodicTask;
import dev.tepui.storage.task.Scheduler;
import dev.tepui.storage.task.ThreadCounts;
import java.io.File;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.rocksdb.Statistics;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The real {@link Engines}: RocksDB and JRaft in a node's data directory. */
final class DataFiles implements Engines {
    private static final Logger LOG = LoggerFactory.getLogger(DataFiles.class);

    private final Configuration configuration;
    private final NodeDirectory directory;
    private final KeyRing ring;
    private final MemoryBudget memory;
    private final NodeTls tls;
    private final ShutdownSequence closing = new ShutdownSequence();
    private final RocksStore store;
    private final IndexMemoryMeter indexMemory;
    private final OwnFilesMeter ownFiles;
    private final RaftConsensus consensus;

    DataFiles(Configuration configuration, NodeDirectory directory, KeyRing ring, Placements placements, NodeTls tls) {
        this.tls = tls;
        this.configuration = configuration;
        this.directory = directory;
        this.ring = ring;
        this.memory = MemoryBudget.ofThisProcess(
                configuration.memoryBytes(), RaftConsensus.LOG_MEMORY_BYTES, configuration.vectorMemoryPercent());
        store = closing.add(openStore());
        indexMemory = new IndexMemoryMeter(memory, store::indexBytes);
        ownFiles = new OwnFilesMeter(configuration.dataDirectory());
        try {
            consensus = closing.add(openConsensus(placements));
            consensus.purge().keepWhile(group -> placements.get().isSplitting(group));
        } catch (RuntimeException failure) {
            closing.closeAll();
            throw failure;
        }
    }

    private RocksStore openStore() {
        memory.warning().ifPresent(reason -> LOG.warn("the memory limit is too low; increase it reason={}", reason));
        long reserveBytes = Disk.reserveBytes(
                configuration.dataDirectory().toFile().getTotalSpace(), configuration.diskReserveBytes());
        RocksLibrary.loadWithoutLeftovers();
        return RocksStore.open(
                directory.store(),
                new StoreLimits(
                        memory.storeCacheBytes(),
                        memory.writeBufferBytes(),
                        0,
                        reserveBytes,
                        ThreadCounts.ofThisProcess().compactions()),
                ring,
                directory.incidents());
    }

    private RaftConsensus openConsensus(Placements placements) {
        RaftSettings settings = RaftSettings.of(
                        directory.raft(),
                        configuration.address(),
                        configuration.self().host(),
                        configuration.ports().raft())
                .encryptedWith(ring);
        salvageLogIfDamaged(settings);
        try {
            return new RaftConsensus(
                    settings,
                    new PoolIdentity(configuration.pool(), directory::poolId, tls.members()),
                    directory.incidents());
        } catch (IllegalStateException notListening) {
            throw new PortException(notListening.getMessage() + " (Raft port)");
        }
    }

    private void salvageLogIfDamaged(RaftSettings settings) {
        Incidents incidents = directory.incidents();
        Quarantine quarantine = new Quarantine(incidents);
        IntFunction<StateMachine.Position> applied = group -> AppliedPosition.of(store, group);
        Predicate<Incident> inLog = incident -> incident.stage() == Incident.Stage.CONFIRMED && incident.isInLog();
        LogSalvage salvage = new LogSalvage(settings, applied);
        if (incidents.all().stream().anyMatch(inLog)) {
            if (salvage.tryReplace(
                    () -> quarantine.folderForLog(salvage.hasReadErrors()), incidents.hasOtherCopies())) {
                incidents.advance(inLog, RepairTransition.FILES_SET_ASIDE);
            }
        } else if (quarantine.unreadableLog().isPresent()) {
            directory.recordRestoredLogs(
                    salvage.restoreFrom(quarantine.unreadableLog().get(), quarantine::newFolder));
            if (!salvage.hasReadErrors()) {
                quarantine.retireLog();
            }
        }
    }

    @Override
    public List<VerifiableFiles> verifiableFiles() {
        return List.of(
                store.verifiableFiles(),
                consensus.verifiableFiles(),
                SmallFiles.of(configuration.dataDirectory(), () -> {
                    directory.verifyFiles();
                    if (ring != null) {
                        ring.verifyFiles(directory.incidents());
                    }
                }));
    }

    @Override
    public Store store() {
        return store;
    }

    @Override
    public Compactions compactions() {
        return store.compactions();
    }

    @Override
    public SyncDelays syncDelays() {
        return consensus.syncDelays();
    }

    @Override
    public Consensus consensus() {
        return consensus;
    }

    @Override
    public ResourcePressure.Volume volume() {
        File data = configuration.dataDirectory().toFile();
        return new ResourcePressure.Volume(data::getTotalSpace, data::getUsableSpace, configuration.diskReserveBytes());
    }

    @Override
    public LocalVectors.Storage vectors() {
        return new LocalVectors.Storage(new VectorMemory(memory.vectorBytes()), new HnswFiles(directory.hnsw(), ring));
    }

    @Override
    public ScratchSpace.Factory openScratch() {
        return new ScratchDirectory(directory.scratch(), configuration.diskReserveBytes(), ring != null);
    }

    @Override
    public List<EncryptedFiles> encryptedFiles() {
        return List.of(store.encryptedFiles(), consensus.encryptedLog());
    }

    @Override
    public Optional<NodeStatus.IndexMemory> indexMemory() {
        return indexMemory.latest();
    }

    @Override
    public OptionalLong ownBytes() {
        return ownFiles.latest();
    }

    @Override
    public List<String> plaintextPeers() {
        return consensus.plaintextPeers();
    }

    @Override
    public Statistics statistics() {
        return new Statistics(
                consensus::logMemoryBytes,
                consensus::proposalsInFlight,
                new WritePathMetrics.Sources(
                        consensus.logSyncLatency(),
                        consensus.commitLatency(),
                        consensus::leaderChanges,
                        store::writeStalls,
                        consensus::diskHealth));
    }

    @Override
    public void start(PoolMember pool, Scheduler scheduler) {
        BackgroundBudget budget = pool.router().admission().budget();
        // What an export pins grows until it ends, so it hurries on a volume that is low.
        BooleanSupplier isLow = () -> pool.resourcePressure().disk().low();
        Supplier<Pacer> pacers = () -> budget.pacer(Work.SNAPSHOT).unless(isLow);
        store.paceTransfers(pacers);
        consensus.limitSnapshots(new SnapshotLimits(pacers, volume().copySpace(), store::verifyEarly));
        scheduler.register(consensus.purge().monitor());
        scheduler.register(
                closing.add(consensus.monitorDisk(store.databaseDirectory())).task());
        consensus.purge().pauseWhile(new Quarantine(directory.incidents())::hasUnreadableStore);
        consensus.purge().purgeEarlyWhile(isLow);
        tls.watch(scheduler, consensus::renewConnections);
        for (PeriodicTask measuring : List.of(indexMemory.task(scheduler), ownFiles.task(scheduler))) {
            closing.add(measuring::close);
            measuring.startNow();
        }
        NativeHeapTrimmer.task(memory.totalBytes(), scheduler).ifPresent(trimming -> {
            closing.add(trimming::close);
            trimming.start();
        });
    }

    @Override
    public void close() {
        closing.closeAll();
    }

    /**
     * Compares the store's index and filter blocks with the cache. It polls, because the store may wait for the disk.
     */
    private static final class IndexMemoryMeter {
        private static final long PERIOD_MILLIS = 60_000;

        private final MemoryBudget memory;
        private final LongSupplier indexBytes;
        private volatile NodeStatus.IndexMemory latest;

        IndexMemoryMeter(MemoryBudget memory, LongSupplier indexBytes) {
            this.memory = memory;
            this.indexBytes = indexBytes;
        }

        PeriodicTask task(Scheduler scheduler) {
            Executor thread = scheduler.machine().waitingThreads("index-meter");
            return new PeriodicTask(
                    "index-measuring",
                    PERIOD_MILLIS,
                    scheduler,
                    () -> CompletableFuture.runAsync(this::measure, thread));
        }

        private void measure() {
            long bytes = indexBytes.getAsLong();
            latest = new NodeStatus.IndexMemory(bytes, memory.indexCapacityBytes(), memory.totalForIndexes(bytes));
        }

        /** Empty until the first measurement. */
        Optional<NodeStatus.IndexMemory> latest() {
            return Optional.ofNullable(latest);
        }
    }
}
