package dev.tepui.storage.node;

import dev.tepui.admin.NodeStatus;
import dev.tepui.storage.feature.backup.file.ScratchSpace;
import dev.tepui.storage.group.consensus.Consensus;
import dev.tepui.storage.group.consensus.SyncDelays;
import dev.tepui.storage.group.encryption.EncryptedFiles;
import dev.tepui.storage.group.scrub.VerifiableFiles;
import dev.tepui.storage.group.store.Compactions;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.metrics.WritePathMetrics;
import dev.tepui.storage.pool.LocalVectors;
import dev.tepui.storage.pool.PoolMember;
import dev.tepui.storage.pool.request.protection.ResourcePressure;
import dev.tepui.storage.task.Scheduler;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntToLongFunction;
import java.util.function.LongSupplier;

/** A node's store and consensus engine, and the volume that holds their files. */
public interface Engines extends AutoCloseable {
    /** The sources of the engines' metrics. */
    record Statistics(
            LongSupplier logMemoryBytes, IntToLongFunction proposalsInFlight, WritePathMetrics.Sources writePath) {}

    /** Returns the store. */
    Store store();

    /** Returns the control of the store's compactions. */
    Compactions compactions();

    /** Returns the delays of the Raft log's syncs. */
    SyncDelays syncDelays();

    /** Returns the consensus engine. */
    Consensus consensus();

    /** Returns the data volume. */
    ResourcePressure.Volume volume();

    /** Returns the memory and the files for vector indexes. */
    LocalVectors.Storage vectors();

    /** Returns the temporary stores for sorting. Called once. */
    ScratchSpace.Factory openScratch();

    /** Returns the files that encryption at rest covers. */
    List<EncryptedFiles> encryptedFiles();

    /** Returns the files that the scrubber checks. */
    default List<VerifiableFiles> verifiableFiles() {
        return List.of();
    }

    /** Returns whether the store's index and filter blocks fit its cache, if that is known. Non-blocking. */
    default Optional<NodeStatus.IndexMemory> indexMemory() {
        return Optional.empty();
    }

    /** Returns the size of all files in the data directory, if that is known. Non-blocking. */
    default OptionalLong ownBytes() {
        return OptionalLong.empty();
    }

    /** Returns the members to which this one is connected without TLS. */
    List<String> plaintextPeers();

    /** Returns the sources of metrics. */
    Statistics statistics();

    /** Adapts the engines' own background work to a member, before any replica starts. */
    void start(PoolMember pool, Scheduler scheduler);

    @Override
    void close();
}
