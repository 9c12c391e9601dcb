package dev.tepui.storage.feature.backup.archiving;

import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.BulkPut;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.ChangeJob;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableArchive;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Determines which archives a pool still references. Pure. */
final class ArchiveReferences {
    private ArchiveReferences() {}

    /**
     * Returns the paths of the pool's archives that a table, a backup or a running job references.
     *
     * @param pool the ID of the catalogue's pool
     * @param layout the hash ranges of its groups
     */
    static Set<String> of(Catalogue catalogue, String pool, GroupLayout layout) {
        Stream<Archive> tables = catalogue.allTables().stream()
                .flatMap(table -> names(table).map(name -> new Archive(pool, table.id(), name, layout)));
        Stream<Archive> backups = catalogue
                .allBackups()
                .filter(backup -> backup.status() != Backup.Status.FAILED)
                .map(Backup::archive);
        Stream<Archive> jobs = catalogue.jobs().values().stream()
                .filter(job -> job.status() == Job.Status.RUNNING)
                .map(job -> archive(job.work()))
                .filter(Objects::nonNull);
        return Stream.of(tables, backups, jobs)
                .flatMap(archives -> archives)
                .filter(archive -> archive.pool().equals(pool))
                .map(Archive::path)
                .collect(Collectors.toSet());
    }

    private static Stream<String> names(Table table) {
        Set<String> names = table.consumers().archives().all().stream()
                .map(TableArchive::name)
                .collect(Collectors.toCollection(HashSet::new));
        if (table.continuousBackups().enabled()) {
            names.add(table.continuousBackups().archive());
        }
        return names.stream();
    }

    /** The archive that a job reads; null when it reads none. */
    static Archive archive(Job.Work work) {
        return switch (work) {
            case Job.Restore restore -> restore.archive();
            case ChangeJob changes -> changes.archive();
            case Job.Export export -> export.archive();
            case Job.Import none -> null;
            case BulkPut none -> null;
        };
    }

    private static boolean isOf(Job.Work work, Archive archive) {
        Archive read = archive(work);
        return read != null && read.isSameAs(archive);
    }

    /**
     * Returns the archive's earliest recovery point that a backup or running job uses, in epoch milliseconds;
     * {@code Long.MAX_VALUE} if there is none.
     */
    static long earliestRecoveryPointInUse(Catalogue catalogue, Archive archive) {
        long jobs = catalogue.jobs().values().stream()
                .filter(job -> job.status() == Job.Status.RUNNING && isOf(job.work(), archive))
                .mapToLong(job -> earliestRecoveryPoint(job.work()))
                .min()
                .orElse(Long.MAX_VALUE);
        long backups = catalogue
                .allBackups()
                .filter(backup -> backup.archive().isSameAs(archive))
                .mapToLong(Backup::firstMillis)
                .min()
                .orElse(Long.MAX_VALUE);
        return Math.min(jobs, backups);
    }

    private static long earliestRecoveryPoint(Job.Work work) {
        return switch (work) {
            case Job.Restore restore -> restore.atMillis();
            case ChangeJob changes -> changes.fromMillis();
            case Job.Export export -> export.fromMillis() > 0 ? export.fromMillis() : export.toMillis();
            case Job.Import none -> Long.MAX_VALUE;
            case BulkPut none -> Long.MAX_VALUE;
        };
    }
}
