package dev.tepui.storage.feature.undo;

import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.objectstore.ObjectStore;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The reports of jobs in the pool's object store, which encrypts them if the pool is encrypted. They are under
 * {@code pools/<pool>/changes/<job>/}: one for each part, and pages that list the skipped items. Every attempt at a
 * part writes the same files. Methods block.
 */
record ChangeReports(ObjectStore store, Supplier<String> pool) {
    private static final String SKIPPED = "/skipped/";

    private String allJobs() {
        return "pools/" + pool.get() + "/changes/";
    }

    void put(String job, int part, ChangeReport report) {
        store.putOnce(allJobs() + job + "/" + part, report.encode());
    }

    /** Returns the sum of the reports of a completed job. */
    ChangeReport of(Job job) {
        return IntStream.range(0, job.parts())
                .mapToObj(part -> read(allJobs() + job.id() + "/" + part))
                .reduce(ChangeReport::plus)
                .orElseThrow();
    }

    void putSkipped(String job, int part, long page, List<Bytes> positions) {
        List<ChangeReport.Sample> keys = positions.stream()
                .sorted()
                .map(position -> new ChangeReport.Sample(position, 0, null, null))
                .toList();
        store.putOnce(
                allJobs() + job + SKIPPED + String.format(Locale.ROOT, "%04d-%010d", part, page),
                new ChangeReport(Map.of(), keys).encode());
    }

    /** Returns the names of a job's pages of skipped items. */
    NavigableSet<String> skippedPages(String job) {
        return namesUnder(allJobs() + job + SKIPPED);
    }

    List<Bytes> skipped(String job, String page) {
        return read(allJobs() + job + SKIPPED + page).samples().stream()
                .map(ChangeReport.Sample::position)
                .toList();
    }

    /** Deletes the reports of all jobs but those that {@code known} supplies after the listing. */
    void retain(Supplier<Set<String>> known) {
        Set<String> names = namesUnder(allJobs());
        Set<String> jobs = known.get();
        store.tryDeleteAll(names.stream()
                .filter(name -> !jobs.contains(name.replaceFirst("/.*", "")))
                .map(name -> allJobs() + name)
                .toList());
    }

    private NavigableSet<String> namesUnder(String prefix) {
        NavigableSet<String> names = new TreeSet<>();
        store.list(prefix, entry -> names.add(entry.name().substring(prefix.length())));
        return names;
    }

    private ChangeReport read(String name) {
        return ChangeReport.decode(store.read(name));
    }
}
