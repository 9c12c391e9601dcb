package dev.tepui.storage.group.consensus.raft;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tepui.storage.group.consensus.Consensus.Bootstrap;
import dev.tepui.storage.group.consensus.StateExport;
import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.group.consensus.raft.jraft.RaftThreads;
import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.WriteBatch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * A key-value state machine for tests. A command is {@code key=value}, and its reply is the previous value. It keeps
 * the contract as the real one does: one batch holds the change and the applied position, and a marker identifies an
 * unfinished import.
 *
 * <p>{@code /=1 VOTER,VOTER,…} splits the group, and group 1 gets the keys from "m" on. The reply is the position of
 * the split.
 */
public final class RegisterMachine implements StateMachine {
    private static final byte[] FIRST = {0};
    private static final byte[] LAST = {(byte) 0xFF};

    private static final String SPLIT = "/";
    private static final String BOOTSTRAP = "founding/";

    private final Store store;
    private final int group;
    private final String prefix;
    private volatile Position applied;
    /** Applying waits for this, as for a read that hangs. */
    volatile CompletableFuture<Void> disk = CompletableFuture.completedFuture(null);

    volatile String skippedCommand;
    volatile RuntimeException failWith;
    public volatile RuntimeException failExportWith;
    public volatile boolean hasFailedExport;
    volatile boolean replayable = true;
    volatile int imports;

    /** The number of entries that it was given, including those that it had already applied. */
    volatile int offeredEntries;

    /** The commands received from leaders, whether applied or not. */
    final Queue<String> arrived = new ConcurrentLinkedQueue<>();

    /** The size of the largest command that was applied in the Raft loop. */
    public volatile int largestBytesInLoop;

    /** The applied position when it became the leader. */
    volatile Position ledFrom;

    public RegisterMachine(Store store, int group) {
        this.store = store;
        this.group = group;
        this.prefix = group + "/";
        byte[] stored = store.get(Family.META, bytes(prefix + "applied"));
        applied = stored == null ? new Position(0, 0) : parse(new String(stored, UTF_8));
    }

    public String read(String key) {
        byte[] value = store.get(Family.ITEMS, bytes(prefix + key));
        return value == null ? null : new String(value, UTF_8);
    }

    Map<String, String> content() {
        Map<String, String> result = new TreeMap<>();
        try (Cursor cursor = store.scan(Family.ITEMS, FIRST, LAST, true)) {
            while (cursor.next()) {
                String key = new String(cursor.key(), UTF_8);
                if (key.startsWith(prefix)) {
                    result.put(key.substring(prefix.length()), new String(cursor.value(), UTF_8));
                }
            }
        }
        return result;
    }

    @Override
    public void arrived(Arrival arrival) {
        arrival.commands().stream()
                .filter(command -> command.length > 0)
                .forEach(command -> arrived.add(new String(command, UTF_8)));
    }

    @Override
    public void lead(long term) {
        ledFrom = applied;
    }

    @Override
    public List<byte[]> apply(List<Entry> entries) {
        if (failWith != null) {
            throw failWith;
        }
        disk.join();
        offeredEntries += entries.size();
        if (new String(entries.getFirst().command(), UTF_8).equals(skippedCommand)) {
            return List.of(SKIPPED);
        }
        List<byte[]> replies = new ArrayList<>();
        for (Entry entry : entries) {
            if (entry.index() <= applied.index()) {
                replies.add(new byte[0]);
                continue;
            }
            if (RaftThreads.STEPS.isCurrent()) {
                largestBytesInLoop = Math.max(largestBytesInLoop, entry.command().length);
            }
            String[] words = new String(entry.command(), UTF_8).split("=", 2);
            String previous = read(words[0]);
            WriteBatch batch = new WriteBatch();
            if (words[0].equals(SPLIT)) {
                split(batch, words[1], entry.index());
                previous = String.valueOf(entry.index());
            } else {
                batch.put(Family.ITEMS, bytes(prefix + words[0]), bytes(words[1]));
            }
            Position position = new Position(entry.index(), entry.term());
            batch.put(Family.META, bytes(prefix + "applied"), bytes(position.index() + " " + position.term()));
            store.write(batch);
            applied = position;
            replies.add(bytes(previous == null ? "" : previous));
        }
        return replies;
    }

    private void split(WriteBatch batch, String how, long index) {
        String[] words = how.split(" ");
        String child = words[0] + "/";
        content().forEach((key, value) -> {
            if (key.compareTo("m") >= 0) {
                batch.delete(Family.ITEMS, bytes(prefix + key));
                batch.put(Family.ITEMS, bytes(child + key), bytes(value));
            }
        });
        batch.put(Family.META, bytes(child + "applied"), bytes(index + " " + Bootstrap.TERM));
        batch.put(Family.META, bytes(BOOTSTRAP + words[0]), bytes(group + " " + index + " " + words[1]));
    }

    /**
     * Returns the pending bootstrap that the parent's replica has stored for a new group; null if there is none or it
     * is done.
     */
    static Bootstrap bootstrap(Store store, int group) {
        byte[] value = store.get(Family.META, bytes(BOOTSTRAP + group));
        if (value == null) {
            return null;
        }
        String[] words = new String(value, UTF_8).split(" ");
        return new Bootstrap(group, Integer.parseInt(words[0]), Long.parseLong(words[1]), List.of(words[2].split(",")));
    }

    /** Deletes the pending bootstrap once the new group's replica no longer needs it. */
    static void bootstrapped(Store store, int group) {
        WriteBatch batch = new WriteBatch();
        batch.delete(Family.META, bytes(BOOTSTRAP + group));
        store.write(batch);
    }

    @Override
    public boolean canBeReplayed() {
        return replayable;
    }

    @Override
    public Position applied() {
        return applied;
    }

    @Override
    public Position flush() {
        Position position = applied;
        store.flush();
        return position;
    }

    @Override
    public StateExport export() {
        if (failExportWith != null) {
            hasFailedExport = true;
            throw failExportWith;
        }
        Position position;
        StringBuilder text = new StringBuilder();
        synchronized (store) {
            position = applied;
            content()
                    .forEach((key, value) ->
                            text.append(key).append('=').append(value).append('\n'));
        }
        return new StateExport(
                position,
                Map.of(
                        "content",
                        file -> Files.writeString(file, text),
                        "applied",
                        file -> Files.writeString(file, position.index() + " " + position.term())),
                () -> {});
    }

    @Override
    public Position importFrom(Path directory) {
        try {
            imports++;
            WriteBatch batch = new WriteBatch();
            content().keySet().forEach(key -> batch.delete(Family.ITEMS, bytes(prefix + key)));
            for (String line : Files.readAllLines(directory.resolve("content"))) {
                String[] words = line.split("=", 2);
                batch.put(Family.ITEMS, bytes(prefix + words[0]), bytes(words[1]));
            }
            String position = Files.readString(directory.resolve("applied"));
            batch.put(Family.META, bytes(prefix + "applied"), bytes(position));
            store.write(batch);
            store.flush();
            applied = parse(position);
            return applied;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Position parse(String text) {
        String[] words = text.split(" ");
        return new Position(Long.parseLong(words[0]), Long.parseLong(words[1]));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
