package dev.tepui.storage.node;

import dev.tepui.storage.admin.EncryptionState;
import dev.tepui.storage.background.maintenance.FileEncryptionTask;
import dev.tepui.storage.group.consensus.Messenger;
import dev.tepui.storage.group.encryption.EncryptedFiles;
import dev.tepui.storage.group.encryption.KeyRing;
import dev.tepui.storage.group.encryption.KeyService;
import dev.tepui.storage.group.encryption.PoolKeyException;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.objectstore.ObjectStores;
import dev.tepui.storage.objectstore.encrypted.EncryptedStores;
import dev.tepui.storage.objectstore.encrypted.ObjectKeys;
import dev.tepui.storage.pool.PoolMember;
import dev.tepui.storage.pool.member.membership.NodeDirectory;
import dev.tepui.storage.pool.member.message.MessageDispatcher;
import dev.tepui.storage.pool.member.message.MessageKind;
import dev.tepui.storage.task.PeriodicTask;
import dev.tepui.storage.task.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages encryption at rest on a node. It encrypts existing files, follows key rotations, and reports to other members
 * whether this node has keys. While some members have none, the data that they read stays unencrypted.
 */
final class FileEncryption implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(FileEncryption.class);

    /**
     * Long, because a running member may be busy and must not be sent data that it cannot read. A member that is down
     * is detected sooner.
     */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final Duration RETRY = Duration.ofSeconds(2);
    private static final long REFRESH_MILLIS = 2_000;
    private static final long FAILED_STEP_RETRY_MILLIS = 60_000;
    private static final long STOP_SECONDS = 1;

    /** A member's response to whether it has keys. */
    private enum Response {
        YES,
        NO,
        NONE
    }

    private final KeyRing ring;
    private volatile FileEncryptionTask files = new FileEncryptionTask(List.of());
    private final List<PeriodicTask> tasks = new CopyOnWriteArrayList<>();
    private ExecutorService thread;
    private volatile ObjectKeys objectKeys;
    private volatile boolean allHaveKeys;

    private FileEncryption(KeyRing ring) {
        this.ring = ring;
    }

    /**
     * Opens the keys. Waits while the key service is unreachable, because a process that exited would be restarted with
     * ever longer backoff. Other members serve in the meantime.
     *
     * @throws PoolKeyException see {@link KeyRing#open}
     */
    static FileEncryption open(NodeDirectory directory, EncryptionSettings settings) {
        KeyService service = settings.service();
        String reported = null;
        while (true) {
            try {
                return new FileEncryption(KeyRing.open(directory.keys(), settings.directory(), service)
                        .orElse(null));
            } catch (PoolKeyException unavailable) {
                if (!unavailable.isTransient() || Thread.currentThread().isInterrupted()) {
                    throw unavailable;
                }
                if (!unavailable.getMessage().equals(reported)) {
                    reported = unavailable.getMessage();
                    LOG.warn("waiting for the pool's encryption keys reason={}", reported);
                }
                LockSupport.parkNanos(RETRY.toNanos());
            }
        }
    }

    /** Returns the key ring, or null if encryption is disabled. */
    KeyRing ring() {
        return ring;
    }

    /** Whether encryption is enabled. */
    boolean isEnabled() {
        return ring != null;
    }

    /** Returns the encryption status, or null if encryption is disabled. */
    EncryptionState state() {
        if (ring == null) {
            return null;
        }
        KeyRing.State keys = ring.state();
        boolean all = objectKeys == null || objectKeys.areUpToDate();
        return new EncryptionState(all ? keys : keys.withoutRemovable(), files.percent());
    }

    /** Returns the object stores, with the pool's own store encrypted if encryption is enabled. */
    ObjectStores protect(ObjectStores stores, PoolMember pool) {
        if (ring == null || stores.ofPool() == null) {
            return stores;
        }
        objectKeys = new ObjectKeys(stores.ofPool(), ring, pool.membership()::poolId, pool.placements()::poolVersion);
        return new EncryptedStores(stores, objectKeys);
    }

    /** Starts the background tasks. */
    void start(PoolMember pool, List<EncryptedFiles> encrypted, Scheduler scheduler) {
        if (ring == null) {
            return;
        }
        thread = scheduler.machine().newPool("encryption", 2, Integer.MAX_VALUE);
        ring.setReaderCheck(() -> allHaveKeys(pool));
        files = new FileEncryptionTask(encrypted);
        tasks.add(task("file-encryption", FileEncryptionTask.STEP_MILLIS, scheduler, files::step)
                .withRetryDelay(FAILED_STEP_RETRY_MILLIS));
        tasks.add(task("key-refresh", REFRESH_MILLIS, scheduler, ring::refresh));
        if (objectKeys != null) {
            tasks.add(task("backup-key-refresh", REFRESH_MILLIS, scheduler, objectKeys::refresh));
        }
        tasks.forEach(PeriodicTask::startNow);
    }

    private PeriodicTask task(String name, long periodMillis, Scheduler scheduler, Runnable work) {
        return new PeriodicTask(name, periodMillis, scheduler, () -> CompletableFuture.runAsync(work, thread));
    }

    /** Blocks until all requests complete. A member that does not respond is not reading data at present. */
    private boolean allHaveKeys(PoolMember pool) {
        if (!allHaveKeys) {
            Messenger messenger = pool.consensus().messenger();
            List<CompletableFuture<Response>> responses = pool.placements().get().allMembers().stream()
                    .filter(member -> !member.equals(pool.self()))
                    .map(member -> hasKeys(member, messenger))
                    .toList();
            Set<Response> reported =
                    responses.stream().map(CompletableFuture::join).collect(Collectors.toSet());
            allHaveKeys = !reported.contains(Response.NO) && !reported.contains(Response.NONE);
            return !reported.contains(Response.NO);
        }
        return true;
    }

    private static CompletableFuture<Response> hasKeys(MemberList.Member member, Messenger messenger) {
        return messenger
                .send(member.address(), MessageKind.HAS_KEYS.withoutBody(), TIMEOUT)
                .thenApply(response -> response.length == 1 && response[0] == 1 ? Response.YES : Response.NO)
                .exceptionally(silent -> Response.NONE)
                .toCompletableFuture();
    }

    /** Registers the handler of other members' requests for whether this one has keys. */
    void registerHandlers(MessageDispatcher messages) {
        messages.registerWithoutBody(this::handle, MessageKind.HAS_KEYS);
    }

    /** Responds to a message of another member; never blocks, never fails. */
    CompletionStage<byte[]> handle() {
        return CompletableFuture.completedFuture(new byte[] {(byte) (ring == null ? 0 : 1)});
    }

    /** Waits for the write in progress. */
    @Override
    public void close() {
        if (thread == null) {
            return;
        }
        tasks.forEach(PeriodicTask::close);
        thread.shutdown();
        try {
            if (!thread.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS)) {
                LOG.info("file encryption is still in progress and will resume after the next start");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
