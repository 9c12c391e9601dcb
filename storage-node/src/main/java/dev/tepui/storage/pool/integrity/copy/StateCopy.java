package dev.tepui.storage.pool.integrity.copy;

import dev.tepui.storage.group.consensus.Messenger;
import dev.tepui.storage.group.consensus.StateExport;
import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.group.store.CopySpace;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.pool.member.message.MessageDispatcher;
import dev.tepui.storage.pool.member.message.MessageKind;
import dev.tepui.storage.task.DirectoryTrees;
import dev.tepui.storage.task.DurableFiles;
import dev.tepui.storage.task.GrowingTimeout;
import dev.tepui.storage.task.OperationalException;
import dev.tepui.storage.task.Scheduler;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;

/**
 * Copies a group's exported state from another member. Raft cannot send this snapshot, because the group may have no
 * quorum without its stopped replicas.
 */
public final class StateCopy implements AutoCloseable {

    private static final int CHUNK_BYTES = 1 << 20;

    private static final long ROOM_POLL_MILLIS = 500;

    /** This member's replicas, whether they run or not. */
    public interface Source {
        Optional<StateMachine> stateMachine(int group);

        /** The directory under which copies are staged. */
        Path directory();
    }

    /** An export with the time of its last request. */
    private record Session(StateExport export, long usedMillis) {}

    /** Any request may wait for another member's export. */
    private final GrowingTimeout timeout = new GrowingTimeout();

    private final Source replicas;
    private final CopySpace space;
    private final Scheduler scheduler;

    /** The export in each directory. Accessed by the exporter. */
    private final Map<Path, Session> sessions = new HashMap<>();

    private final Messenger messenger;
    private final MemberList.Member self;
    private final ExecutorService exporter;
    private final ExecutorService downloader;

    public StateCopy(
            MemberList.Member self, Messenger messenger, Scheduler scheduler, Source replicas, CopySpace space) {
        this.replicas = replicas;
        this.space = space;
        this.scheduler = scheduler;
        this.messenger = messenger;
        this.self = self;
        exporter = scheduler.machine().newPool("state-export", 1, Integer.MAX_VALUE);
        downloader = scheduler.machine().newPool("state-download", 1, Integer.MAX_VALUE);
        deleteLeftovers();
    }

    @Override
    public void close() {
        exporter.shutdownNow();
        downloader.shutdownNow();
    }

    public void registerHandlers(MessageDispatcher messages) {
        messages.register(
                message -> CompletableFuture.supplyAsync(() -> respond(message), exporter),
                MessageKind.STATE_EXPORT,
                MessageKind.STATE_CHUNK,
                MessageKind.STATE_RELEASE);
    }

    /** Deletes the files of an earlier process. */
    private void deleteLeftovers() {
        try {
            DirectoryTrees.delete(root());
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Downloads a state that includes an entry, and passes its directory to {@code importer}, which may block. */
    public CompletableFuture<Void> fetch(int group, long index, MemberList.Member source, Consumer<Path> importer) {
        return CompletableFuture.runAsync(() -> fetchNow(group, index, source, importer), downloader);
    }

    private void fetchNow(int group, long index, MemberList.Member source, Consumer<Path> importer) {
        Path directory = root().resolve("download");
        try {
            try {
                Files.createDirectories(directory);
                byte[] listing = send(
                        source, request(MessageKind.STATE_EXPORT).putInt(group).putLong(index));
                for (String name : new BinaryReader(listing).getList(BinaryReader::getString)) {
                    download(source, name, child(directory, name));
                }
                importer.accept(directory);
                timeout.reset();
            } finally {
                DirectoryTrees.delete(directory);
                send(source, request(MessageKind.STATE_RELEASE));
            }
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private void download(MemberList.Member source, String name, Path file) throws IOException {
        try (FileChannel out = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            byte[] chunk;
            do {
                awaitRoom();
                byte[] response = send(
                        source, request(MessageKind.STATE_CHUNK).putString(name).putLong(out.position()));
                chunk = BinaryReader.ofChecksummed(response).getBytes();
                DurableFiles.write(out, chunk);
            } while (chunk.length == CHUNK_BYTES);
        }
    }

    /** Compactions may be freeing the space of the previous state. */
    private void awaitRoom() {
        for (long waited = 0;
                !space.allowsMore() && waited < StateExport.IDLE_MAX_MILLIS / 2;
                waited += ROOM_POLL_MILLIS) {
            scheduler.after(ROOM_POLL_MILLIS).join();
        }
        requireRoom();
    }

    private void requireRoom() {
        if (!space.allowsMore()) {
            throw new OperationalException("the volume has too little free space for the copy of a group; expand it");
        }
    }

    private BinaryWriter request(MessageKind kind) {
        return new BinaryWriter(256).putByte(kind.code()).putString(self.host());
    }

    private byte[] send(MemberList.Member source, BinaryWriter request) {
        try {
            return messenger
                    .send(source.address(), request.toByteArray(), timeout.get())
                    .toCompletableFuture()
                    .join();
        } catch (CompletionException e) {
            timeout.recordFailure();
            throw e;
        }
    }

    private byte[] respond(byte[] message) {
        BinaryReader in = new BinaryReader(message, 1);
        Path directory = child(root(), "for-" + in.getString());
        MessageKind kind = MessageKind.of(message);
        try {
            if (kind == MessageKind.STATE_CHUNK) {
                return chunk(directory, in.getString(), in.getLong());
            }
            release(directory);
            return kind == MessageKind.STATE_EXPORT ? export(in.getInt(), in.getLong(), directory) : new byte[0];
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private byte[] export(int group, long index, Path directory) throws IOException {
        StateMachine state = replicas.stateMachine(group).orElse(null);
        // After the flush, no crash can make this member agree to reject the entry.
        if (state != null && state.flush().index() >= index) {
            StateExport export = state.export();
            sessions.put(directory, new Session(export, scheduler.nowMillis()));
            releaseWhenIdle(directory, export);
            if (export.position().index() >= index) {
                Files.createDirectories(directory);
                return new BinaryWriter(256).putStrings(export.names()).toByteArray();
            }
        }
        throw new OperationalException("the member has no state that includes entry " + index);
    }

    private void releaseWhenIdle(Path directory, StateExport export) {
        scheduler
                .after(StateExport.IDLE_MAX_MILLIS)
                .thenRunAsync(
                        () -> {
                            Session session = sessions.get(directory);
                            if (session == null || session.export() != export) {
                                return;
                            }
                            if (scheduler.nowMillis() - session.usedMillis() < StateExport.IDLE_MAX_MILLIS) {
                                releaseWhenIdle(directory, export);
                            } else {
                                release(directory);
                            }
                        },
                        exporter);
    }

    private void release(Path directory) {
        Session session = sessions.remove(directory);
        if (session != null) {
            session.export().close();
        }
        try {
            DirectoryTrees.delete(directory);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private byte[] chunk(Path directory, String name, long offset) throws IOException {
        Session session = sessions.get(directory);
        if (session == null) {
            throw new OperationalException("the export has ended");
        }
        requireRoom();
        try (InputStream in = Files.newInputStream(session.export().stage(name, directory))) {
            in.skipNBytes(offset);
            byte[] chunk = in.readNBytes(CHUNK_BYTES);
            sessions.put(directory, new Session(session.export(), scheduler.nowMillis()));
            return new BinaryWriter(chunk.length + 16)
                    .putBytes(chunk)
                    .putChecksum()
                    .toByteArray();
        }
    }

    /** The name comes from another member. */
    private static Path child(Path directory, String name) {
        if (name.contains("/") || name.startsWith(".")) {
            throw new IllegalArgumentException("not a file name: " + name);
        }
        return directory.resolve(name);
    }

    private Path root() {
        return replicas.directory().resolve("copies");
    }

    private StoreException failure(IOException e) {
        return new StoreException("cannot use " + root() + ": " + FailureText.of(e), e);
    }
}
