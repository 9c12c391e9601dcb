package dev.tepui.storage.mounted;

import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.model.item.Digests;
import dev.tepui.storage.task.PeriodicTask;
import dev.tepui.storage.task.Scheduler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A value that is parsed from a set of files in one directory and reloaded when their content changes. Kubernetes
 * replaces mounted files while the node runs, so they are polled. While the files are invalid, the last valid value
 * stays in use, and a persistent failure is logged once. One thread polls; any thread may read.
 *
 * @param <T> the parsed value; its {@code toString} is logged, so it must not contain secrets
 */
public final class MountedFiles<T> implements Supplier<T> {
    private static final Logger LOG = LoggerFactory.getLogger(MountedFiles.class);
    private static final long POLL_MILLIS = 1_000;

    /** Parses the files. */
    @FunctionalInterface
    public interface Parser<T> {
        /**
         * Returns the parsed value. If the files are invalid, throws with a human-readable message that contains no
         * secret.
         *
         * @param files the contents by file name; missing files are omitted, see {@link MountedFiles#content}
         * @param latest the value currently in use; null on the first load
         */
        T read(Map<String, byte[]> files, T latest) throws Exception;
    }

    private record InUse<T>(T value, Map<String, String> hashes) {}

    private final String variable;
    private final Path directory;
    private final Path location;
    private final List<String> names;
    private final Parser<T> reading;
    private volatile InUse<T> inUse;
    private volatile String failure;
    private String lastPollError;

    /**
     * Loads the files for the first time, so that a node does not start with invalid files.
     *
     * @param variable the environment variable that names the directory, for messages
     * @throws IllegalArgumentException if the files are invalid; it has no cause, because the cause's message could
     *     contain a secret
     */
    public MountedFiles(String variable, Path directory, List<String> names, Parser<T> reading) {
        this.variable = variable;
        this.directory = directory;
        this.location = names.size() == 1 ? directory.resolve(names.getFirst()) : directory;
        this.names = names;
        this.reading = reading;
        try {
            Map<String, byte[]> files = files();
            inUse = new InUse<>(reading.read(files, null), hashes(files));
        } catch (Exception unusable) {
            throw new IllegalArgumentException(
                    variable + ": " + location + " cannot be used: " + FailureText.of(unusable));
        }
    }

    /** Loads a single file, whose path is set in {@code variable}. */
    public static <T> MountedFiles<T> of(String variable, Path file, Parser<T> reading) {
        Path absolute = file.toAbsolutePath();
        return new MountedFiles<>(
                variable, absolute.getParent(), List.of(absolute.getFileName().toString()), reading);
    }

    /** Returns the content of a required file. */
    public static byte[] content(Map<String, byte[]> files, String name) {
        byte[] content = files.get(name);
        if (content == null) {
            throw new IllegalArgumentException("the file " + name + " is missing");
        }
        return content;
    }

    /** Returns the value in use. Non-blocking. */
    @Override
    public T get() {
        return inUse.value();
    }

    /** Returns the hexadecimal SHA-256 of a file as it was loaded, or null if the file was missing. */
    public String hash(String name) {
        return inUse.hashes().get(name);
    }

    /** Returns why the current files could not be loaded, or null if they are in use. */
    public String failure() {
        return failure;
    }

    /** Starts polling for changes every second, on the scheduler's thread. */
    public void watch(Scheduler scheduler) {
        String name = variable.toLowerCase(Locale.ROOT).replace("tepui_", "").replace('_', '-');
        PeriodicTask.of("reload-" + name, POLL_MILLIS, scheduler, this::poll).start();
    }

    /** Reloads the files if they have changed. Never throws. */
    public void poll() {
        String found = null;
        try {
            Map<String, byte[]> files = files();
            Map<String, String> hashes = hashes(files);
            if (!hashes.equals(inUse.hashes())) {
                inUse = new InUse<>(reading.read(files, inUse.value()), hashes);
                LOG.info(
                        "reloaded the mounted files variable={} file={} content={}", variable, location, inUse.value());
            }
        } catch (Exception unusable) {
            found = FailureText.of(unusable);
        }
        // The files are replaced atomically, but that can happen between two of our reads. Only an error seen twice in
        // a row is a failure.
        boolean lasts = found != null && found.equals(lastPollError);
        if (lasts && !found.equals(failure)) {
            LOG.warn(
                    "cannot reload the mounted files; the previous ones stay in use variable={} file={} reason={}",
                    variable,
                    location,
                    found);
        }
        failure = lasts ? found : null;
        lastPollError = found;
    }

    private Map<String, byte[]> files() throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        for (String name : names) {
            Path file = directory.resolve(name);
            try {
                files.put(name, Files.readAllBytes(file));
            } catch (NoSuchFileException absent) {
                LOG.trace("a mounted file is absent file={}", file);
            } catch (IOException unreadable) {
                throw new IOException("cannot read " + file + ": " + FailureText.of(unreadable), unreadable);
            }
        }
        return files;
    }

    private static Map<String, String> hashes(Map<String, byte[]> files) {
        MessageDigest digest = Digests.sha256();
        Map<String, String> hashes = new TreeMap<>();
        files.forEach((name, content) -> hashes.put(name, HexFormat.of().formatHex(digest.digest(content))));
        return hashes;
    }
}
