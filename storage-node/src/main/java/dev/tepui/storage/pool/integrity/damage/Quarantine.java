package dev.tepui.storage.pool.integrity.damage;

import dev.tepui.storage.group.store.Damage;
import dev.tepui.storage.group.store.Damage.Extent;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.pool.integrity.damage.Incident.Stage;
import dev.tepui.storage.task.DirectoryTrees;
import dev.tepui.storage.task.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directory {@code damaged}, which keeps unusable files until other members have verified their copies. Files that
 * may be intact are in its folder {@code unreadable}, and every start tries them again. Blocks.
 */
public record Quarantine(Incidents incidents) {
    private static final Logger LOG = LoggerFactory.getLogger(Quarantine.class);

    /** After a longer restart, the other copies may have been lost, so they are verified again. */
    private static final long VERIFIED_MILLIS = 120_000;

    private static final int READ_BYTES = 1 << 20;

    /**
     * Brings back an unreadable store, and removes what is unusable or replaceable. Call it before anything is opened.
     *
     * @param allParts everything that makes the data directory that of a member
     */
    public void prepare(Path store, Path keys, List<Path> allParts) throws IOException {
        boolean isFirstAttempt = incidents.tryLoad();
        if (hasUnreadableStore() && (isFirstAttempt || isReadableAgain())) {
            bringBack(store, keys);
        }
        List<Incident> unusable = incidents.in(Stage.UNUSABLE);
        List<Incident> replaceable = incidents.in(Stage.REPLACEABLE);
        if (unusable.stream().anyMatch(incident -> incident.damage().extent() == Extent.DIRECTORY)) {
            abandonUnreadable();
            setAside(allParts, newFolder());
            incidents.advance(Incident::isPresent, RepairTransition.FILES_SET_ASIDE);
        } else if (!unusable.isEmpty() || !replaceable.isEmpty()) {
            boolean isVerified = unusable.isEmpty()
                    && replaceable.stream().allMatch(incident -> incidents.millisInStage(incident) < VERIFIED_MILLIS);
            boolean mayBeIntact = unusable.isEmpty()
                    || unusable.stream().anyMatch(incident -> incident.damage().isReadError());
            Path folder = !isVerified && mayBeIntact && !hasUnreadableStore() ? unreadable() : newFolder();
            // The member destroys the keys for which its new store has no values.
            copyFiles(keys, folder.resolve(keys.getFileName()));
            setAside(List.of(store), folder);
            DurableFiles.createDirectories(store);
            incidents.advance(
                    incident -> incident.isPresent() && incident.damage().isInStore(),
                    isVerified ? RepairTransition.DATA_DISCARDED : RepairTransition.FILES_SET_ASIDE);
            if (incidents.in(Stage.SET_ASIDE).isEmpty()) {
                delete();
            }
        } else if (isFirstAttempt && incidents.in(Stage.SET_ASIDE).isEmpty() && Files.exists(root())) {
            // The incidents were unreadable. Without one, the files would keep the space of their replacement for ever.
            Damage unknown = new Damage(Extent.DIRECTORY, Damage.Finder.STARTUP, root());
            incidents.report(unknown, "an earlier process has set files aside");
            incidents.advance(
                    incident -> incident.isPresent() && incident.damage().isSameAs(unknown),
                    RepairTransition.FILES_SET_ASIDE);
        }
    }

    /** The interim store has only what the Raft log or another member has too, because no log was purged meanwhile. */
    private void bringBack(Path store, Path keys) throws IOException {
        DirectoryTrees.delete(store);
        copyFiles(unreadable().resolve(keys.getFileName()), keys);
        DurableFiles.rename(unreadable().resolve(store.getFileName()), store);
        DirectoryTrees.delete(unreadable().resolve(keys.getFileName()));
        for (Path directory : List.of(unreadable(), root())) {
            if (DirectoryTrees.list(directory).isEmpty()) {
                Files.delete(directory);
            }
        }
        LOG.warn("trying the store that was set aside again directory={}", store);
        incidents.advance(
                incident ->
                        incident.stage() == Stage.SET_ASIDE && incident.damage().isInStore(),
                RepairTransition.STORE_BROUGHT_BACK);
    }

    private static void copyFiles(Path from, Path to) throws IOException {
        for (Path file : DirectoryTrees.list(from)) {
            DurableFiles.createDirectories(to);
            DurableFiles.replace(to.resolve(file.getFileName()), Files.readAllBytes(file));
        }
    }

    private void setAside(List<Path> parts, Path folder) throws IOException {
        DurableFiles.createDirectories(folder);
        for (Path part : parts) {
            if (!Files.notExists(part)) {
                DurableFiles.rename(part, folder.resolve(part.getFileName()));
            }
        }
        DurableFiles.syncDirectory(incidents.dataDirectory());
        LOG.warn("set damaged files aside directory={}", folder);
    }

    /** Whether the next start exchanges the store for one that has been set aside. */
    public boolean hasUnreadableStore() {
        return !Files.notExists(unreadable().resolve("store"));
    }

    /** The Raft log that has been set aside, if it may yield further groups. */
    public Optional<Path> unreadableLog() {
        return Optional.of(unreadable().resolve("log")).filter(log -> !Files.notExists(log));
    }

    /** Returns the folder for a Raft log that has been salvaged. */
    public Path folderForLog(boolean hasReadErrors) {
        return hasReadErrors && unreadableLog().isEmpty() ? unreadable() : newFolder();
    }

    /** Ends the attempts on the unreadable log, which has yielded all that it has. */
    public void retireLog() {
        try {
            setAside(unreadableLog().stream().toList(), newFolder());
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Whether the files that have kept the unreadable store or log from being used can be read now. */
    public boolean isReadableAgain() {
        try {
            List<Path> files = new ArrayList<>(DirectoryTrees.list(unreadable().resolve("log")));
            incidents.in(Stage.SET_ASIDE).stream()
                    .map(incident -> incident.fileIn(incidents.dataDirectory()))
                    .filter(Objects::nonNull)
                    .map(unreadable()::resolve)
                    .filter(Files::isRegularFile)
                    .forEach(files::add);
            for (Path file : files) {
                read(file);
            }
            return true;
        } catch (IOException e) {
            LOG.debug("the files that were set aside are still unreadable", e);
            return false;
        }
    }

    private static void read(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            ByteBuffer buffer = ByteBuffer.allocate(READ_BYTES);
            long position = 0;
            while (channel.read(buffer.clear(), position) >= 0) {
                position += buffer.position();
            }
        }
    }

    /** Returns a path for files that are set aside together. It does not exist yet. */
    public Path newFolder() {
        return IntStream.iterate(1, number -> number + 1)
                .mapToObj(number -> root().resolve(Integer.toString(number)))
                .filter(folder -> !Files.exists(folder))
                .findFirst()
                .orElseThrow();
    }

    /** Makes sure that no start uses the unreadable files, in one step. */
    public void abandonUnreadable() throws IOException {
        if (!Files.notExists(unreadable())) {
            DurableFiles.rename(unreadable(), newFolder());
        }
    }

    public void delete() {
        try {
            abandonUnreadable();
            DirectoryTrees.delete(root());
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private StoreException failure(IOException e) {
        return new StoreException("cannot change " + root() + ": " + FailureText.of(e), e, true);
    }

    private Path unreadable() {
        return root().resolve("unreadable");
    }

    private Path root() {
        return incidents.dataDirectory().resolve("damaged");
    }
}
