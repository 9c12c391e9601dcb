package dev.tepui.storage.pool.integrity.poison;

import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.EncodingException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file that names the entries that a replica is applying, so that the next process finds them if this one ends
 * meanwhile. It is not synced: it only has to survive the process, and a lost marker costs one more crash.
 */
record CrashMarker(Path file) {

    private static final Logger LOG = LoggerFactory.getLogger(CrashMarker.class);
    private static final int VERSION = 1;

    /**
     * Committed entries that may have ended a process.
     *
     * @param isIsolated whether the first of them was already suspected, and has been tried alone
     */
    record Suspects(long firstIndex, StateMachine.Position last, boolean isIsolated) {

        static Suspects of(List<StateMachine.Entry> entries) {
            StateMachine.Entry last = entries.getLast();
            return new Suspects(
                    entries.getFirst().index(), new StateMachine.Position(last.index(), last.term()), false);
        }
    }

    /** Never fails, because a replica must be able to apply deletions on a full disk. */
    void write(Suspects suspects) {
        BinaryWriter out = new BinaryWriter(32)
                .putByte(VERSION)
                .putLong(suspects.firstIndex())
                .putLong(suspects.last().index())
                .putLong(suspects.last().term())
                .putBoolean(suspects.isIsolated());
        try {
            Files.createDirectories(file.getParent());
            Files.write(file, out.putChecksum().toByteArray());
        } catch (IOException e) {
            LOG.warn("cannot write a crash marker file={} reason={}", file, FailureText.of(e));
        }
    }

    Optional<Suspects> read() {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            BinaryReader in = BinaryReader.ofChecksummed(Files.readAllBytes(file));
            return in.getByte() == VERSION
                    ? Optional.of(new Suspects(
                            in.getLong(), new StateMachine.Position(in.getLong(), in.getLong()), in.getBoolean()))
                    : Optional.empty();
        } catch (IOException | EncodingException e) {
            LOG.warn("ignoring an unreadable crash marker file={} reason={}", file, FailureText.of(e));
            return Optional.empty();
        }
    }

    void clear() {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            LOG.warn("cannot delete a crash marker file={} reason={}", file, FailureText.of(e));
        }
    }
}
