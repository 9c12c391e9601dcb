package dev.tepui.storage.group.statemachine.item;

import dev.tepui.storage.group.statemachine.state.ApplyContext;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.EncodingException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * The records of one part of a bulk put that a group has written, so that none takes effect twice. Only those after the
 * part's last checkpoint are listed. Both groups of a split inherit the list. One instance applies one entry.
 *
 * <p>The value is: version 01 · count varint · (job · checkpoint varint · count varint · distance to the previous
 * position varint …) …
 */
final class WrittenRecords {
    private static final int VERSION = 1;
    private static final int KEY_KIND = 'b';
    /** A stalled attempt can outlive its job, so the table's previous job is remembered too. */
    private static final int JOBS_MAX = 2;

    /** All records before {@code checkpoint} have an outcome. */
    private record Progress(long checkpoint, NavigableSet<Long> written) {}

    private final byte[] tableKey;
    private final byte[] key;
    /** By job, the oldest first. */
    private final Map<String, Progress> jobs;

    private final Progress progress;

    WrittenRecords(int group, int table, Command.BulkOrigin origin, ApplyContext step) {
        tableKey = tableKey(group, table);
        key = new BinaryWriter(13).putRaw(tableKey).putInt(origin.part()).toByteArray();
        jobs = decode(step.before().get(Family.TRANSACTIONS, key));
        Progress known = jobs.getOrDefault(origin.job(), new Progress(0, new TreeSet<>()));
        long checkpoint = Math.max(known.checkpoint(), origin.checkpoint());
        progress = new Progress(checkpoint, known.written().tailSet(checkpoint, true));
        jobs.put(origin.job(), progress);
        if (jobs.size() > JOBS_MAX) {
            jobs.remove(jobs.keySet().iterator().next());
        }
    }

    /** The prefix of a table's lists. It has a value of its own if there are any. */
    private static byte[] tableKey(int group, int table) {
        return new BinaryWriter(9).putInt(group).putByte(KEY_KIND).putInt(table).toByteArray();
    }

    boolean contains(long position) {
        return position < progress.checkpoint() || progress.written().contains(position);
    }

    void add(long position) {
        progress.written().add(position);
    }

    void save(ApplyContext step) {
        BinaryWriter out = new BinaryWriter(256).putByte(VERSION).putVarint(jobs.size());
        jobs.forEach((job, known) -> {
            out.putString(job)
                    .putVarint(known.checkpoint())
                    .putVarint(known.written().size());
            long previous = known.checkpoint();
            for (long position : known.written()) {
                out.putVarint(position - previous);
                previous = position;
            }
        });
        step.writes().put(Family.TRANSACTIONS, key, out.toByteArray());
        step.writes().put(Family.TRANSACTIONS, tableKey, new byte[] {VERSION});
    }

    private static Map<String, Progress> decode(byte[] valueOrNull) {
        Map<String, Progress> jobs = new LinkedHashMap<>();
        if (valueOrNull == null) {
            return jobs;
        }
        BinaryReader in = new BinaryReader(valueOrNull);
        int version = in.getByte();
        if (version != VERSION) {
            throw new EncodingException("written records of unknown version " + version);
        }
        for (long left = in.getVarint(); left > 0; left--) {
            String job = in.getString();
            Progress known = new Progress(in.getVarint(), new TreeSet<>());
            long position = known.checkpoint();
            for (long records = in.getVarint(); records > 0; records--) {
                position += in.getVarint();
                known.written().add(position);
            }
            jobs.put(job, known);
        }
        return jobs;
    }

    /** Deletes the lists of a table. A range tombstone slows down later reads, so most tables get none. */
    static void drop(int group, int table, ApplyContext step) {
        if (step.before().get(Family.TRANSACTIONS, tableKey(group, table)) != null) {
            step.writes().deleteRange(Family.TRANSACTIONS, tableKey(group, table), tableKey(group, table + 1));
        }
    }
}
