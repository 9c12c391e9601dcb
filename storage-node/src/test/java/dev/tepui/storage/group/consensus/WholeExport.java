package dev.tepui.storage.group.consensus;

import dev.tepui.storage.group.store.ExportedFile;
import dev.tepui.storage.group.store.Store;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Writes all files of an export, as its receiver has them in the end. */
public final class WholeExport {
    private WholeExport() {}

    /** Returns the position of the export. */
    public static StateMachine.Position write(StateMachine state, Path directory) {
        try (StateExport export = state.export()) {
            Path staging = Files.createDirectories(directory.resolve("staging"));
            for (String name : export.names()) {
                Files.move(export.stage(name, staging), directory.resolve(name));
            }
            Files.delete(staging);
            return export.position();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the names of the files. */
    public static List<String> write(Store store, Store.Snapshot view, List<Store.Range> ranges, Path directory) {
        Map<String, ExportedFile> files = store.exportRanges(view, ranges);
        try {
            for (Map.Entry<String, ExportedFile> file : files.entrySet()) {
                file.getValue().writeTo(directory.resolve(file.getKey()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return List.copyOf(files.keySet());
    }
}
