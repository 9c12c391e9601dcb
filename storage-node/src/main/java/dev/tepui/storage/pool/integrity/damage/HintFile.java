package dev.tepui.storage.pool.integrity.damage;

import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.task.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A small file whose loss costs only repeated work: version 01 · content · CRC-32C. Failures are logged. */
public record HintFile(Path path) {

    private static final Logger LOG = LoggerFactory.getLogger(HintFile.class);
    private static final int VERSION = 1;

    /** Empty if the file is missing, damaged or of another version. */
    public <T> Optional<T> read(Function<BinaryReader, T> content) {
        if (Files.notExists(path)) {
            return Optional.empty();
        }
        try {
            BinaryReader in = BinaryReader.ofChecksummed(Files.readAllBytes(path));
            return in.getByte() == VERSION ? Optional.of(content.apply(in)) : Optional.empty();
        } catch (IOException | EncodingException e) {
            LOG.warn("ignoring an unreadable file file={} reason={}", path, FailureText.of(e));
            return Optional.empty();
        }
    }

    /** Returns whether the content is durable. */
    public boolean tryWrite(Consumer<BinaryWriter> content) {
        BinaryWriter out = new BinaryWriter(256).putByte(VERSION);
        content.accept(out);
        try {
            DurableFiles.replace(path, out.putChecksum().toByteArray());
            return true;
        } catch (IOException e) {
            LOG.warn("cannot write a file file={} reason={}", path, FailureText.of(e));
            return false;
        }
    }
}
