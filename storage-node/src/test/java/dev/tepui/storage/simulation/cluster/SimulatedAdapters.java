package dev.tepui.storage.simulation.cluster;

import dev.tepui.storage.admin.AdminToken;
import dev.tepui.storage.feature.migration.source.SourceSettings;
import dev.tepui.storage.feature.migration.source.SourceTable;
import dev.tepui.storage.feature.sink.consumer.Poster;
import dev.tepui.storage.group.encryption.KeyRing;
import dev.tepui.storage.group.vector.HnswFiles;
import dev.tepui.storage.group.vector.VectorMemory;
import dev.tepui.storage.model.catalogue.RemoteArchive;
import dev.tepui.storage.model.identity.ExternalCredentials;
import dev.tepui.storage.mounted.tls.NodeTls;
import dev.tepui.storage.node.Adapters;
import dev.tepui.storage.node.Endpoints;
import dev.tepui.storage.node.Engines;
import dev.tepui.storage.node.Listeners;
import dev.tepui.storage.node.Network;
import dev.tepui.storage.objectstore.ObjectStores;
import dev.tepui.storage.pool.LocalVectors;
import dev.tepui.storage.pool.control.provisioning.OperatorConnection;
import dev.tepui.storage.pool.control.region.RegionLink;
import dev.tepui.storage.pool.integrity.damage.Quarantine;
import dev.tepui.storage.pool.member.load.CpuUsage;
import dev.tepui.storage.pool.member.membership.NodeDirectory;
import dev.tepui.storage.pool.request.placement.Placements;
import dev.tepui.storage.pool.request.placement.PoolTime;
import dev.tepui.storage.pool.request.protection.ResourcePressure;
import dev.tepui.storage.simulation.kernel.SimulatedProcess;
import dev.tepui.storage.simulation.kernel.Situation;
import dev.tepui.storage.task.Machine;
import dev.tepui.storage.task.Scheduler;
import dev.tepui.storage.task.Timing;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.function.LongSupplier;

/** The adapters of one process of a simulated member. */
final class SimulatedAdapters implements Adapters, Network {
    private static final long VECTOR_BYTES = 64 << 20;

    private final World world;
    private final SimulatedMember member;
    private final SimulatedProcess process;
    private NodeDirectory directory;
    private SimulatedListeners ports;

    SimulatedAdapters(World world, SimulatedMember member, SimulatedProcess process) {
        this.world = world;
        this.member = member;
        this.process = process;
    }

    /** Returns null while the node is being opened. */
    SimulatedListeners ports() {
        return ports;
    }

    /** Ends the process at once. The operating system then releases its lock. */
    void kill() {
        process.kill();
        if (directory != null) {
            directory.close();
        }
    }

    @Override
    public Engines openEngines(NodeDirectory opened, KeyRing ring, Placements placements, NodeTls tls) {
        directory = opened;
        SimulatedVolume.StoreFiles files;
        try {
            files = member.volume().open(directory.store());
            // A data directory without this counts as damaged.
            Files.createDirectories(directory.raft());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        ResourcePressure.Volume space = member.volume().space();
        Quarantine quarantine = new Quarantine(directory.incidents());
        if (quarantine.hasUnreadableStore()) {
            world.loop.reach(Situation.STORE_SET_ASIDE);
        }
        return new SimulatedEngines(
                new DamageableStore(files.content, files.badFile, directory.incidents()),
                member.pool()
                        .groups()
                        .open(
                                process,
                                member.address(),
                                space.copySpace(),
                                group -> quarantine.hasUnreadableStore()
                                        || placements.get().isSplitting(group)),
                space,
                new LocalVectors.Storage(new VectorMemory(VECTOR_BYTES), new HnswFiles(directory.hnsw(), null)));
    }

    @Override
    public Timing timer() {
        return process;
    }

    @Override
    public Machine machine() {
        return process;
    }

    @Override
    public CpuUsage cpus() {
        return new CpuUsage(process::processors, () -> 0, () -> -1, () -> -1);
    }

    @Override
    public Network openNetwork(NodeTls tls) {
        return this;
    }

    @Override
    public ObjectStores openObjectStores() {
        return world.buckets.connect(member.pool().region());
    }

    @Override
    public ObjectStores openArchive(RemoteArchive archive) {
        throw new UnsupportedOperationException("clones are not simulated");
    }

    @Override
    public Poster poster() {
        return world.receiver.connect(world.links, process);
    }

    @Override
    public SourceTable openSource(SourceSettings settings, ExternalCredentials credentials, LongSupplier epochMillis) {
        return world.source;
    }

    @Override
    public OperatorConnection connectToOperator(AdminToken token) {
        return null;
    }

    @Override
    public RegionLink connectToRegions(Scheduler scheduler, PoolTime poolTime) {
        return world.regions.size() == 1
                ? RegionLink.NONE
                : new SimulatedRegionLink(world, member, scheduler, poolTime::millis);
    }

    @Override
    public Listeners listen(Endpoints endpoints) {
        ports = new SimulatedListeners(endpoints);
        return ports;
    }

    @Override
    public void close() {
        // The member kills the process when the node has been closed.
    }
}
