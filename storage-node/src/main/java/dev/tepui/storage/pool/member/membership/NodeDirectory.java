package dev.tepui.storage.pool.member.membership;

import dev.tepui.storage.group.scrub.SmallFiles;
import dev.tepui.storage.group.store.Damage;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.pool.integrity.damage.Incident;
import dev.tepui.storage.pool.integrity.damage.Incidents;
import dev.tepui.storage.pool.integrity.damage.Quarantine;
import dev.tepui.storage.pool.integrity.damage.RepairTransition;
import dev.tepui.storage.pool.member.membership.DataDirectoryException.Kind;
import dev.tepui.storage.task.DirectoryTrees;
import dev.tepui.storage.task.DurableFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.MalformedInputException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A node's data directory, locked by this process. On disk, never change:
 *
 * <pre>
 * lock     held while a process runs; its content means nothing
 * node     who the node is and what it has joined, see {@link NodeRecord}; replaced by rename
 * recovery after a forced recovery, see {@link RecoveryRecord}; replaced by rename
 * store/   the store's files
 * raft/    the Raft log and snapshots
 * keys/    with what a member encrypts its files, if it does
 * scratch/ what is being sorted; emptied at each start
 * attempts/ the parts of jobs that the process is running; may be deleted
 * poison/  log entries that have failed to apply
 * damage   the damage that has been found; may be deleted
 * damaged/ unusable files, until other members have verified their copies
 * scrub    the progress of the scrubber; may be deleted
 * hnsw/    saved HNSW indexes; may be deleted
 * rights   what roles in Kubernetes have allowed last; may be deleted
 * </pre>
 *
 * <p>Thread-safe.
 */
public final class NodeDirectory implements AutoCloseable {
    /** The default group count of earlier versions, which did not record the count. */
    private static final int LEGACY_GROUP_COUNT = 12;

    private final Path root;
    private final FileChannel lockFile;
    private final Incidents incidents;
    private volatile NodeRecord node;
    private volatile RecoveryRecord recovery = RecoveryRecord.NONE;

    private NodeDirectory(Path root, FileChannel lockFile, Incidents incidents) {
        this.incidents = incidents;
        this.root = root;
        this.lockFile = lockFile;
    }

    /**
     * Creates or opens the directory for a node.
     *
     * @throws DataDirectoryException if it cannot or must not be used; nothing has been changed in that case
     */
    public static NodeDirectory open(Path root, String pool, String node) {
        return open(root, pool, node, new Incidents(root, () -> 0, false));
    }

    /** The same, but sets damaged contents aside if other members have copies. */
    public static NodeDirectory open(Path root, String pool, String node, Incidents incidents) {
        NodeDirectory directory = new NodeDirectory(root, lock(root), incidents);
        try {

            directory.node = directory.readOrSetAside(pool, node);
            // Saved for a new node too, before anything else writes here, because data without this file is rejected.
            directory.save(directory.node);
            return directory;
        } catch (RuntimeException rejected) {
            directory.close();
            throw rejected;
        }
    }

    private NodeRecord readOrSetAside(String pool, String name) {
        Path reading = root.resolve("recovery");
        try {
            readRecovery();
            reading = root.resolve("node");
            return read(pool, name);
        } catch (DataDirectoryException e) {
            if (e.kind() != Kind.DAMAGED) {
                throw e;
            }
            if (!incidents.hasOtherCopies()) {
                throw new DataDirectoryException(
                        Kind.DAMAGED,
                        e.getMessage()
                                + ". No other member has a copy, so restore the volume or the tables from a backup",
                        e);
            }
            incidents.reportUnusable(
                    new Damage(Damage.Extent.DIRECTORY, Damage.Finder.STARTUP, reading), e.getMessage());
            readRecovery();
            return read(pool, name);
        }
    }

    private static FileChannel lock(Path root) {
        FileChannel file = null;
        try {
            Files.createDirectories(root);
            file = FileChannel.open(root.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            FileLock lock = file.tryLock();
            if (lock != null) {
                return file;
            }
        } catch (OverlappingFileLockException heldHere) {
            closeQuietly(file);
        } catch (IOException e) {
            closeQuietly(file);
            throw new DataDirectoryException(
                    Kind.UNUSABLE, "the data directory " + root + " cannot be written: " + FailureText.of(e), e);
        }
        closeQuietly(file);
        throw new DataDirectoryException(Kind.LOCKED, "the data directory " + root + " is in use by another process");
    }

    /** Empties the directory of a fenced member. The record goes last, so that a crash repeats the deletion. */
    private void readRecovery() {
        Path file = root.resolve("recovery");
        List<Path> parts = List.of(store(), raft(), keys(), attempts(), poison(), hnsw(), root.resolve("node"));
        try {
            Quarantine quarantine = new Quarantine(incidents);
            quarantine.prepare(
                    store(),
                    keys(),
                    Stream.concat(parts.stream(), Stream.of(file)).toList());
            RecoveryRecord found =
                    Files.notExists(file) ? RecoveryRecord.NONE : RecoveryRecord.decode(Files.readAllBytes(file));
            if (!found.isFenced()) {
                recovery = found;
                return;
            }
            quarantine.abandonUnreadable();
            for (Path part : parts) {
                DirectoryTrees.delete(part);
            }
            DurableFiles.syncDirectory(root);
            incidents.advance(Incident::isPresent, RepairTransition.DATA_DISCARDED);
            Files.delete(file);
        } catch (IOException e) {
            throw new DataDirectoryException(
                    Kind.UNUSABLE, "the data directory " + root + " cannot be used: " + FailureText.of(e), e);
        }
    }

    private NodeRecord read(String pool, String name) {
        Path file = root.resolve("node");
        try {
            if (Files.notExists(file)) {
                if (Files.exists(store()) || Files.exists(raft())) {
                    throw new DataDirectoryException(
                            Kind.DAMAGED,
                            "the data directory " + root + " holds data but no file 'node'. Without that file, the"
                                    + " member cannot use the data safely");
                }
                return NodeRecord.unformed(pool, name);
            }
            NodeRecord found = NodeRecord.decode(Files.readString(file));
            if (!found.pool().equals(pool) || !found.node().equals(name)) {
                throw new DataDirectoryException(
                        Kind.FOREIGN,
                        "the data directory " + root + " belongs to member '" + found.node() + "' of pool '"
                                + found.pool() + "', but this is member '" + name + "' of pool '" + pool + "'");
            }
            boolean holdsData = !found.joined().isEmpty() || !found.arriving().isEmpty();
            if (holdsData && (Files.notExists(store()) || Files.notExists(raft()))) {
                throw new DataDirectoryException(
                        Kind.DAMAGED, "a part of the data directory " + root + " is missing ('store' or 'raft')");
            }
            return found;
        } catch (MalformedInputException e) {
            throw new DataDirectoryException(Kind.DAMAGED, "the file 'node' in " + root + " is damaged", e);
        } catch (IOException e) {
            throw new DataDirectoryException(
                    Kind.UNUSABLE, "the data directory " + root + " cannot be read: " + FailureText.of(e), e);
        }
    }

    /** Returns the file with the progress of the scrubber. */
    public Path scrub() {
        return root.resolve("scrub");
    }

    public Incidents incidents() {
        return incidents;
    }

    /** Rewrites the files that differ from the records in memory. Blocks. */
    public synchronized void verifyFiles() {
        SmallFiles.verify(root.resolve("node"), node.encode().getBytes(StandardCharsets.UTF_8), incidents);
        if (!recovery.equals(RecoveryRecord.NONE)) {
            SmallFiles.verify(root.resolve("recovery"), recovery.encode(), incidents);
        }
    }

    /** Returns the directory for temporary files that need not survive a restart. */
    public Path scratch() {
        return root.resolve("scratch");
    }

    /** Returns the directory in which the process records the job parts that it is running. */
    public Path attempts() {
        return root.resolve("attempts");
    }

    /** Returns the directory that records log entries that have failed to apply. */
    public Path poison() {
        return root.resolve("poison");
    }

    /** Returns the directory that caches HNSW indexes. */
    public Path hnsw() {
        return root.resolve("hnsw");
    }

    /** Returns the file that caches the permissions granted by Kubernetes roles. */
    public Path rights() {
        return root.resolve("rights");
    }

    /** Returns the store's directory. */
    public Path store() {
        return root.resolve("store");
    }

    /** Returns the directory of the keys that encrypt the node's files. */
    public Path keys() {
        return root.resolve("keys");
    }

    /** Returns the consensus engine's directory. */
    public Path raft() {
        return root.resolve("raft");
    }

    /** Returns the node's persistent record. Non-blocking. */
    public NodeRecord node() {
        return node;
    }

    /**
     * Returns the pool's initial group count.
     *
     * @param configured the value to use while none is recorded. It is ignored if the node holds higher-numbered
     *     groups, which means that an earlier version bootstrapped the pool with its default count
     */
    public int groups(int configured) {
        NodeRecord known = node();
        if (known.groups() > 0) {
            return known.groups();
        }
        return known.holdsAbove(configured - 1) ? LEGACY_GROUP_COUNT : configured;
    }

    /** Returns the pool ID; empty before the node is bootstrapped. */
    public String poolId() {
        NodeRecord known = node();
        return known.formed() ? known.poolId() : "";
    }

    /**
     * Replaces the node's record; durable on return. Blocks.
     *
     * @throws DataDirectoryException if the write fails; the previous record stays valid
     */
    synchronized void save(NodeRecord changed) {
        replace("node", changed.encode().getBytes(StandardCharsets.UTF_8));
        node = changed;
    }

    /** Records that the replicas of these groups have their Raft logs again. Call it before any replica starts. */
    public void recordRestoredLogs(Set<Integer> groups) {
        save(node().withJoined(groups));
    }

    RecoveryRecord recovery() {
        return recovery;
    }

    /** As {@link #save(NodeRecord)}. */
    synchronized void save(RecoveryRecord changed) {
        replace("recovery", changed.encode());
        recovery = changed;
    }

    private void replace(String name, byte[] content) {
        try {
            DurableFiles.replace(root.resolve(name), content);
        } catch (IOException e) {
            throw new DataDirectoryException(
                    Kind.UNUSABLE, "cannot write to the data directory " + root + ": " + FailureText.of(e), e);
        }
    }

    /** Releases the lock. Idempotent. */
    @Override
    public void close() {
        closeQuietly(lockFile);
    }

    private static void closeQuietly(FileChannel file) {
        if (file == null) {
            return;
        }
        try {
            file.close();
        } catch (IOException ignored) {
            // Nothing was written to the file, and the lock is released at the latest when the process exits.
            return;
        }
    }
}
