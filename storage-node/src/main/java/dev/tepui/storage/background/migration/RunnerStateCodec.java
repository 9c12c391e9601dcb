package dev.tepui.storage.background.migration;

import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.model.item.Bytes;
import java.util.List;

/**
 * Encodes a {@link RunnerState}. It is stored in the catalogue's group, so a new layout needs a new version.
 *
 * <pre>
 * state         version 01 · source ID? · stream position? · copy? · unverified · gap · verification? ·
 *               unapplied writes varint; version 02 · the same · count varint · their keys …
 * copy          export? · segments
 * verification  token? · segments · segment · differences varint
 * segments      count varint · segment …
 * segment       cursor? · items varint · done
 * </pre>
 */
final class RunnerStateCodec {
    private static final int VERSION = 1;
    /** From pool version 13. */
    private static final int WITH_KEYS = 2;

    private RunnerStateCodec() {}

    static Bytes encode(RunnerState state) {
        List<String> keys = state.unapplied().keys();
        BinaryWriter out = new BinaryWriter(256).putByte(keys.isEmpty() ? VERSION : WITH_KEYS);
        out.putOptionalString(state.sourceId()).putOptional(state.stream());
        out.putBoolean(state.copy() != null);
        if (state.copy() != null) {
            put(out.putOptionalString(state.copy().export()), state.copy().segments());
        }
        RunnerState.Verification verification = state.verification();
        out.putBoolean(state.unverified()).putBoolean(state.gap()).putBoolean(verification != null);
        if (verification != null) {
            put(out.putOptionalString(verification.token()), verification.source());
            put(out, verification.target());
            out.putVarint(verification.differences());
        }
        out.putVarint(state.unapplied().count());
        if (!keys.isEmpty()) {
            out.putStrings(keys);
        }
        return new Bytes(out.toByteArray());
    }

    /** Decodes a position; null is the start. */
    static RunnerState decode(Bytes positionOrNull) {
        if (positionOrNull == null) {
            return RunnerState.START;
        }
        BinaryReader in = new BinaryReader(positionOrNull.array());
        int version = in.getByte();
        if (version != VERSION && version != WITH_KEYS) {
            throw new EncodingException("unknown version of a migration checkpoint: " + version);
        }
        RunnerState state = new RunnerState(
                in.getOptionalString(),
                in.getOptional(),
                in.getBoolean() ? new RunnerState.Copy(in.getOptionalString(), segments(in)) : null,
                in.getBoolean(),
                in.getBoolean(),
                in.getBoolean()
                        ? new RunnerState.Verification(
                                in.getOptionalString(), segments(in), segment(in), in.getVarint())
                        : null,
                new RunnerState.Unapplied(
                        in.getVarint(), version == VERSION ? List.of() : in.getList(BinaryReader::getString)));
        in.expectEnd();
        return state;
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
