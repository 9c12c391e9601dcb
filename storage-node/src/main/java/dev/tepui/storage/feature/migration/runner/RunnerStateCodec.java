package dev.tepui.storage.feature.migration.runner;

import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.migration.MigrationCheckpoint;
import java.util.List;

/**
 * Encodes a {@link RunnerState}. It is stored in the catalogue's group, so a new layout needs a new version.
 *
 * <pre>
 * state         version 01 · source ID? · stream position? · copy? · unverified · gap · verification? ·
 *               unapplied writes varint; version 02 · the same · count varint · their records …;
 *               version 03 · as 02 · late changes
 * late changes  last arrival varint · read until varint · unapplied varint · count varint · their records …
 * copy          export? · segments
 * verification  token? · segments · segment · differences varint; in version 03 also (segment · sums)?
 * segments      count varint · segment …
 * segment       cursor? · items varint · done
 * </pre>
 */
final class RunnerStateCodec {
    private static final int VERSION = 1;
    /** From pool version 14. */
    private static final int WITH_SUMS_AND_LATE_CHANGES = 3;

    private RunnerStateCodec() {}

    /** The sums only save reads, so they yield to the positions of very many shards. */
    static Bytes encode(RunnerState state) {
        Bytes all = write(state);
        return all.array().length <= MigrationCheckpoint.POSITION_MAX_BYTES ? all : write(state.withoutSums());
    }

    private static Bytes write(RunnerState state) {
        BinaryWriter out = new BinaryWriter(256).putByte(WITH_SUMS_AND_LATE_CHANGES);
        out.putOptionalString(state.sourceId()).putOptional(state.stream());
        out.putBoolean(state.copy() != null);
        if (state.copy() != null) {
            put(out.putOptionalString(state.copy().export()), state.copy().segments());
        }
        RunnerState.Verification verification = state.verification();
        out.putBoolean(state.unverified()).putBoolean(state.gap()).putBoolean(verification != null);
        if (verification != null) {
            put(out, verification);
        }
        put(out, state.unapplied());
        LateChanges late = state.late();
        put(out.putVarint(late.arrivedMillis()).putVarint(late.readMillis()), late.unapplied());
        return new Bytes(out.toByteArray());
    }

    /** Decodes a position; null is the start. */
    static RunnerState decode(Bytes positionOrNull) {
        if (positionOrNull == null) {
            return RunnerState.START;
        }
        BinaryReader in = new BinaryReader(positionOrNull.array());
        int version = in.getByte();
        if (version < VERSION || version > WITH_SUMS_AND_LATE_CHANGES) {
            throw new EncodingException("unknown version of a migration checkpoint: " + version);
        }
        RunnerState state = new RunnerState(
                in.getOptionalString(),
                in.getOptional(),
                in.getBoolean() ? new RunnerState.Copy(in.getOptionalString(), segments(in)) : null,
                in.getBoolean(),
                in.getBoolean(),
                in.getBoolean() ? verification(in, version) : null,
                unapplied(in, version),
                version == WITH_SUMS_AND_LATE_CHANGES
                        ? new LateChanges(in.getVarint(), in.getVarint(), unapplied(in, version))
                        : LateChanges.NONE);
        in.expectEnd();
        return state;
    }

    private static RunnerState.Verification verification(BinaryReader in, int version) {
        String token = in.getOptionalString();
        List<Segment> source = segments(in);
        Segment target = segment(in);
        long differences = in.getVarint();
        return version == WITH_SUMS_AND_LATE_CHANGES && in.getBoolean()
                ? new RunnerState.Verification(token, source, target, differences, segment(in), KeySums.get(in))
                : new RunnerState.Verification(token, source, target, differences);
    }

    private static RunnerState.Unapplied unapplied(BinaryReader in, int version) {
        long count = in.getVarint();
        List<String> records = version == VERSION ? List.of() : in.getList(BinaryReader::getString);
        // Up to pool version 15, members stored the items' keys as JSON instead, which must not be shown.
        return new RunnerState.Unapplied(
                count,
                records.stream().filter(address -> !address.startsWith("{")).toList());
    }

    private static void put(BinaryWriter out, RunnerState.Verification verification) {
        put(out.putOptionalString(verification.token()), verification.source());
        put(out, verification.target());
        out.putVarint(verification.differences()).putBoolean(verification.sums() != null);
        if (verification.sums() != null) {
            put(out, verification.summed());
            verification.sums().put(out);
        }
    }

    private static void put(BinaryWriter out, RunnerState.Unapplied unapplied) {
        out.putVarint(unapplied.count()).putStrings(unapplied.records());
    }

    private static void put(BinaryWriter out, List<Segment> segments) {
        out.putList(segments, segment -> put(out, segment));
    }

    private static void put(BinaryWriter out, Segment segment) {
        out.putOptional(segment.cursor()).putVarint(segment.items()).putBoolean(segment.done());
    }

    private static List<Segment> segments(BinaryReader in) {
        return in.getList(RunnerStateCodec::segment);
    }

    private static Segment segment(BinaryReader in) {
        return new Segment(in.getOptional(), in.getVarint(), in.getBoolean());
    }
}
