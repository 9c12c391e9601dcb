package dev.tepui.storage.group.consensus.raft.log;

import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.model.code.CodeTable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records which writes of the log store are known to be durable, so that a loss of synced data can be detected. RocksDB
 * treats the first corruption in its log as the end, so only an external record can show that there was more. It has
 * its own timer because {@code PeriodicTask} belongs to a higher layer, must not block on a sync, and does not wait for
 * a run in progress when it is closed.
 *
 * <p>The file is updated after each write, but synced only every second. After a power failure it may be a second old,
 * but it never claims too much. It is {@link #complete} as long as the machine has not rebooted, and after a clean
 * shutdown. File {@code SYNCED}, records of 32 bytes, numbers big-endian, on disk, never change:
 *
 * <pre>
 * first      version 1 (4) · 1 after a clean shutdown, else 0 (4) · the machine's boot ID (16) · 0 (4) · CRC-32C (4)
 * others     group (4) · {@link State} (4) · RocksDB's sequence number (8) · last index (8) · 0 (4) · CRC-32C (4)
 * </pre>
 */
public final class SyncedPositions implements AutoCloseable {
    /** The state of a group's record. The ordinals are on disk. */
    private enum State {
        FREE,
        HELD,
        /** The group has lost synced data. It keeps this state until it is removed. */
        LOST
    }

    /**
     * A group's durable position.
     *
     * @param sequence RocksDB's sequence number of the group's last change, or a slightly later one
     * @param lastIndex the last index of its log
     */
    record Position(int group, State state, long sequence, long lastIndex) {
        boolean lost() {
            return state == State.LOST;
        }
    }

    private static final Logger LOG = LoggerFactory.getLogger(SyncedPositions.class);

    private static final CodeTable<State> STATES = CodeTable.of(State.class, constant -> switch (constant) {
        case FREE -> 0;
        case HELD -> 1;
        case LOST -> 2;
    });

    private static final int VERSION = 1;
    private static final int RECORD_BYTES = 32;
    private static final long SYNC_MILLIS = 1_000;

    private final Path path;
    private final UUID boot;

    /** Not a channel, because a channel is closed for all threads when one of its users is interrupted. */
    private final RandomAccessFile file;

    private final Map<Integer, Position> positions = new TreeMap<>();
    private final Map<Integer, Integer> records = new TreeMap<>();
    private final Deque<Integer> free = new ArrayDeque<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("raft-synced").factory());
    private int recordCount = 1;
    private boolean complete;
    private boolean unsynced;

    private SyncedPositions(Path path, UUID boot) throws IOException {
        this.path = path;
        this.boot = boot;
        ByteBuffer content = ByteBuffer.wrap(Files.notExists(path) ? new byte[0] : Files.readAllBytes(path));
        read(content);
        file = new RandomAccessFile(path.toFile(), "rw");
    }

    /** Reads a log store's file. Nothing is written before the first call of another method. */
    static SyncedPositions open(Path path, UUID boot) throws IOException {
        return new SyncedPositions(path, boot);
    }

    /** Returns the machine's boot ID. Unsynced writes of a process survive as long as it does not change. */
    public static UUID currentBootId() {
        try {
            return UUID.fromString(
                    Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip());
        } catch (IOException | IllegalArgumentException unknown) {
            LOG.debug("cannot read the machine's boot ID", unknown);
            return UUID.randomUUID();
        }
    }

    private void read(ByteBuffer content) {
        complete = content.remaining() >= RECORD_BYTES && content.remaining() % RECORD_BYTES == 0;
        if (content.remaining() >= RECORD_BYTES) {
            ByteBuffer first = content.slice(0, RECORD_BYTES);
            boolean whole = hasValidChecksum(first);
            if (whole && first.getInt(0) != VERSION) {
                throw new StoreException(
                        path + " has version " + first.getInt(0) + ", but this release reads version " + VERSION
                                + ". Run the release that wrote it.",
                        null);
            }
            boolean orderlyEnd = first.getInt(4) == 1;
            complete &= whole && (orderlyEnd || new UUID(first.getLong(8), first.getLong(16)).equals(boot));
        }
        for (; (recordCount + 1) * RECORD_BYTES <= content.remaining(); recordCount++) {
            ByteBuffer record = content.slice(recordCount * RECORD_BYTES, RECORD_BYTES);
            State state = STATES.find(record.getInt(4));
            if (!hasValidChecksum(record) || state == null) {
                LOG.warn("a record of synced positions is damaged file={} record={}", path, recordCount);
                complete = false;
                free.add(recordCount);
            } else if (state == State.FREE) {
                free.add(recordCount);
            } else {
                int group = record.getInt(0);
                positions.put(group, new Position(group, state, record.getLong(8), record.getLong(16)));
                records.put(group, recordCount);
            }
        }
    }

    private static boolean hasValidChecksum(ByteBuffer record) {
        return record.getInt(RECORD_BYTES - 4) == checksum(record);
    }

    private static int checksum(ByteBuffer record) {
        CRC32C crc = new CRC32C();
        crc.update(record.duplicate().position(0).limit(RECORD_BYTES - 4));
        return (int) crc.getValue();
    }

    /** Returns whether the file records every synced write. */
    synchronized boolean complete() {
        return complete;
    }

    /**
     * Returns RocksDB's sequence number of the last change known to be durable, among groups that are not marked as
     * lost.
     */
    synchronized long sequence() {
        return positions.values().stream()
                .filter(position -> !position.lost())
                .mapToLong(Position::sequence)
                .max()
                .orElse(0);
    }

    synchronized Collection<Position> positions() {
        return List.copyOf(positions.values());
    }

    /** Null when nothing is known of the group. */
    synchronized Position of(int group) {
        return positions.get(group);
    }

    /** Starts recording this process's writes. Durable on return. */
    synchronized void begin() throws IOException {
        writeFirst(false);
        file.getFD().sync();
        timer.scheduleWithFixedDelay(this::sync, SYNC_MILLIS, SYNC_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void writeFirst(boolean orderlyEnd) throws IOException {
        ByteBuffer first = ByteBuffer.allocate(RECORD_BYTES)
                .putInt(VERSION)
                .putInt(orderlyEnd ? 1 : 0)
                .putLong(boot.getMostSignificantBits())
                .putLong(boot.getLeastSignificantBits());
        write(0, first);
    }

    /**
     * Records that a change of a group is durable.
     *
     * @param lastIndex the last index of its log; negative if unchanged
     */
    synchronized void note(int group, long sequence, long lastIndex) throws IOException {
        Position before = positions.get(group);
        long index = lastIndex >= 0 || before == null ? Math.max(0, lastIndex) : before.lastIndex();
        State state = before == null ? State.HELD : before.state();
        long latest = before == null ? sequence : Math.max(before.sequence(), sequence);
        put(new Position(group, state, latest, index));
        unsynced = true;
    }

    /** Marks a group as having lost data. Durable on return. */
    synchronized void markLost(int group, long sequence, long lastIndex) throws IOException {
        put(new Position(group, State.LOST, sequence, lastIndex));
        file.getFD().sync();
    }

    /** Removes a group's record. Durable on return. */
    synchronized void remove(int group) throws IOException {
        if (positions.containsKey(group)) {
            put(new Position(group, State.FREE, 0, 0));
            positions.remove(group);
            free.add(records.remove(group));
            file.getFD().sync();
        }
    }

    private void put(Position position) throws IOException {
        Integer record = records.get(position.group());
        if (record == null) {
            record = free.isEmpty() ? recordCount++ : free.poll();
            records.put(position.group(), record);
        }
        positions.put(position.group(), position);
        write(
                record,
                ByteBuffer.allocate(RECORD_BYTES)
                        .putInt(position.group())
                        .putInt(STATES.code(position.state()))
                        .putLong(position.sequence())
                        .putLong(position.lastIndex()));
    }

    private void write(int record, ByteBuffer content) throws IOException {
        content.putInt(RECORD_BYTES - 4, checksum(content));
        file.seek((long) record * RECORD_BYTES);
        file.write(content.array());
    }

    private void sync() {
        try {
            synchronized (this) {
                if (!unsynced) {
                    return;
                }
                unsynced = false;
            }
            file.getFD().sync();
        } catch (IOException e) {
            LOG.warn("cannot sync the synced positions to disk file={}", path, e);
        }
    }

    /** Releases a file that has only been read. Its positions stay available. */
    void closeUnchanged() throws IOException {
        timer.close();
        file.close();
    }

    /** Records a clean shutdown. Call it after the log store has been closed. */
    @Override
    public void close() {
        timer.close();
        try (file) {
            synchronized (this) {
                writeFirst(true);
            }
            file.getFD().sync();
        } catch (IOException e) {
            LOG.warn("cannot record the clean shutdown file={}", path, e);
        }
    }
}
