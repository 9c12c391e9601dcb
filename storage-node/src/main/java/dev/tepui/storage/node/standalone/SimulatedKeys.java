package dev.tepui.storage.node.standalone;

import dev.tepui.storage.api.operation.table.TableEncryption;
import dev.tepui.storage.model.table.Table;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Stores the KMS keys that tables have requested, in one file for each table ID. Nothing is encrypted. */
record SimulatedKeys(Path directory) implements TableEncryption.Simulation {
    @Override
    public String keyOf(Table table) {
        try {
            return Files.readString(directory.resolve(table.id()));
        } catch (NoSuchFileException none) {
            return null;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + directory, e);
        }
    }

    @Override
    public void set(Table table, String keyOrNull) {
        try {
            if (keyOrNull == null) {
                Files.deleteIfExists(directory.resolve(table.id()));
            } else {
                Files.writeString(Files.createDirectories(directory).resolve(table.id()), keyOrNull);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + directory, e);
        }
    }
}
