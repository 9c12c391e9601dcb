package dev.tepui.storage.background.job;

import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.task.FailureReason;
import dev.tepui.storage.task.OperationalException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records on the member's volume which parts of jobs this process is running, as one empty file for each attempt. A
 * file that the next process finds means that the member crashed during that attempt. Only the member itself can know
 * that: to the others, a crash looks like a leader change.
 *
 * <p>The files are not synced. They survive the death of the process, and a power failure is not a job's fault.
 * Thread-safe.
 */
public final class AttemptJournal {
    private static final Logger LOG = LoggerFactory.getLogger(AttemptJournal.class);
    private static final Pattern NAME = Pattern.compile("(?<job>.+)_(?<part>\\d{1,9})_(?<attempt>[0-9a-f-]{36})");

    /** An attempt at a part of a job. */
    record Entry(String job, Job.Attempt attempt) {}

    private final Path directory;
    private final Set<Entry> running = ConcurrentHashMap.newKeySet();
    private final Set<Entry> crashed = ConcurrentHashMap.newKeySet();

    /** Reads what the previous process has left in the directory, which need not exist. */
    public AttemptJournal(Path directory) {
        this.directory = directory;
        for (String name : Objects.requireNonNullElse(directory.toFile().list(), new String[0])) {
            Matcher match = NAME.matcher(name);
            if (match.matches()) {
                Job.Attempt attempt = new Job.Attempt(Integer.parseInt(match.group("part")), match.group("attempt"));
                crashed.add(new Entry(match.group("job"), attempt));
            }
        }
    }

    /** The attempts during which earlier processes died, until {@link #remove} is called for them. */
    List<Entry> crashed() {
        return List.copyOf(crashed);
    }

    /** Records an attempt before it begins. */
    Entry add(String job, int part, UUID attempt) {
        Entry entry = new Entry(job, new Job.Attempt(part, attempt.toString()));
        try {
            Files.createDirectories(directory);
            Files.createFile(file(entry));
        } catch (IOException failure) {
            throw new OperationalException(
                    "cannot record a job attempt in " + directory + ": " + FailureReason.of(failure), failure);
        }
        running.add(entry);
        return entry;
    }

    /** Removes an attempt that has ended, or a crash that has been reported. */
    void remove(Entry entry) {
        running.remove(entry);
        crashed.remove(entry);
        try {
            Files.deleteIfExists(file(entry));
        } catch (IOException failure) {
            LOG.warn(
                    "cannot delete the record of an attempt, which will count as a crash file={}",
                    file(entry),
                    failure);
        }
    }

    /** Removes the attempts in progress: an orderly shutdown is no crash. */
    void removeRunning() {
        running.forEach(this::remove);
    }

    private Path file(Entry entry) {
        return directory.resolve(entry.job() + "_" + entry.attempt().part() + "_"
                + entry.attempt().id());
    }
}
