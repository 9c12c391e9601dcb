package dev.tepui.storage.pool.damage;

import dev.tepui.storage.group.store.Damage.Extent;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.pool.damage.Incident.Stage;
import dev.tepui.storage.task.DirectoryTrees;
import dev.tepui.storage.task.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The directory {@code damaged}, which keeps unusable files until other members have verified their copies. Blocks. */
public record Quarantine(Incidents incidents) {

    private static final Logger LOG = LoggerFactory.getLogger(Quarantine.class);

    /** After a longer restart, the other copies may have been lost, so they are verified again. */
    private static final long VERIFIED_MILLIS = 120_000;

    /**
     * Removes what the previous process has found unusable or replaceable. Call it before anything is opened.
     *
     * @param allParts everything that makes the data directory that of a member
     */
    public void clearDamagedParts(Path store, Path keys, List<Path> allParts) throws IOException {
        List<Incident> unusable = incidents.in(Stage.UNUSABLE);
        Predicate<Incident> inStore =
                incident -> incident.isPresent() && incident.damage().isInStore();
        if (unusable.stream().anyMatch(incident -> incident.damage().extent() == Extent.DIRECTORY)) {
            setAside(allParts);
            incidents.advance(Incident::isPresent, Stage.SET_ASIDE);
        } else if (!unusable.isEmpty() || !incidents.in(Stage.REPLACEABLE).isEmpty()) {
            copyKeys(keys, setAside(List.of(store)));
            DurableFiles.createDirectories(store);
            boolean isVerified = unusable.isEmpty()
                    && incidents.in(Stage.REPLACEABLE).stream()
                            .allMatch(incident -> incidents.millisInStage(incident) < VERIFIED_MILLIS);
            incidents.advance(inStore, isVerified ? Stage.REBUILDING : Stage.SET_ASIDE);
            if (incidents.in(Stage.SET_ASIDE).isEmpty()) {
                delete();
            }
        }
    }

    /** The member destroys the keys for which its new store has no values. */
    private static void copyKeys(Path keys, Path folder) throws IOException {
        if (Files.exists(keys)) {
            Path copy = folder.resolve(keys.getFileName());
            DurableFiles.createDirectories(copy);
            try (Stream<Path> files = Files.list(keys)) {
                for (Path file : files.toList()) {
                    DurableFiles.write(copy.resolve(file.getFileName()), Files.readAllBytes(file));
                }
            }
        }
    }

    private Path setAside(List<Path> parts) throws IOException {
        Path folder = newFolder();
        DurableFiles.createDirectories(folder);
        for (Path part : parts) {
            if (Files.exists(part)) {
                DurableFiles.rename(part, folder.resolve(part.getFileName()));
            }
        }
        DurableFiles.syncDirectory(incidents.dataDirectory());
        LOG.warn("set damaged files aside directory={}", folder);
        return folder;
    }

    /** Returns a path for files that are set aside together. It does not exist yet. */
    public Path newFolder() {
        return IntStream.iterate(1, number -> number + 1)
                .mapToObj(number -> root().resolve(Integer.toString(number)))
                .filter(Files::notExists)
                .findFirst()
                .orElseThrow();
    }

    public void delete() {
        try {
            DirectoryTrees.delete(root());
        } catch (IOException e) {
            throw new StoreException("cannot delete " + root() + ": " + FailureText.of(e), e, true);
        }
    }

    private Path root() {
        return incidents.dataDirectory().resolve("damaged");
    }
}
