package dev.tepui.storage.group.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.table.ContinuousBackupsSpecification;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableArchive;
import dev.tepui.storage.model.table.TableChange;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that tables, backups and jobs stay consistent with each other under any sequence of commands. */
class BackupsPropertyTest {
    private static final int STEPS = 1_000;
    private static final Job.Failure FAILURE = new Job.Failure("Some", "reason");

    private final MemoryStore store = new MemoryStore();
    private final Machines group = new Machines(new GroupStateMachine(Shard.CATALOGUE, store));
    private Random random;
    private int time = 1_000;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldKeepTablesBackupsAndJobsConsistent(long seed) {
        random = new Random(seed);
        Set<Object> seen = new HashSet<>();
        for (int step = 0; step < STEPS; step++) {
            Command command = next();
            group.apply(command);
            time++;
            Catalogue now = group.machine.catalogue();
            String after = "seed " + seed + ", step " + step + ", after " + command;
            assertThat(new GroupStateMachine(Shard.CATALOGUE, store).catalogue())
                    .as(after)
                    .isEqualTo(now);
            now.tables().values().forEach(table -> {
                assertThat(archives(table)).as(after).isEqualTo(expectedArchives(now, table));
                seen.add(table.status());
            });
            checkBackups(now, after);
            checkJobs(now, after);
            now.jobs().values().forEach(job -> seen.add(job.status()));
        }
        assertThat(seen)
                .as("what has been met")
                .contains((Object[]) Table.Status.values())
                .contains((Object[]) Job.Status.values());
    }

    private static Set<String> archives(Table table) {
        return table.consumers().archives().wanted().stream()
                .map(TableArchive::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Set<String> expectedArchives(Catalogue now, Table table) {
        Set<String> expected = new TreeSet<>();
        if (table.continuousBackups().enabled()) {
            expected.add(table.continuousBackups().archive());
        }
        now.backups().values().stream()
                .filter(backup -> backup.status() == Backup.Status.CREATING
                        && backup.table().id().equals(table.id()))
                .forEach(backup -> expected.add(backup.archive().name()));
        return expected;
    }

    private static void checkBackups(Catalogue now, String after) {
        List<String> owners = now.backups().values().stream()
                .map(Backup::resource)
                .filter(Objects::nonNull)
                .toList();
        assertThat(owners).as(after).doesNotHaveDuplicates();
    }

    private static void checkJobs(Catalogue now, String after) {
        List<Job> running = now.jobs().values().stream()
                .filter(job -> job.status() == Job.Status.RUNNING)
                .toList();
        List<String> read = running.stream()
                .map(job -> ((Job.Restore) job.work()).backup())
                .filter(Objects::nonNull)
                .toList();
        assertThat(read).as(after).doesNotHaveDuplicates();
        assertThat(now.backups().keySet()).as(after).containsAll(read);
        now.tables().values().stream()
                .filter(table -> table.status() == Table.Status.LOADING)
                .forEach(table -> assertThat(running).as(after).contains(now.loadingJob(table)));
    }

    private String any(String kind) {
        return kind + random.nextInt(4);
    }

    private Command next() {
        String name = any("table");
        Table table = group.machine.catalogue().get(name);
        String id = "id-" + time;
        Command.DeclareTable declare =
                new Command.DeclareTable(Machines.definition(name, false), null, "owner-" + name, id, time);
        Job job = job();
        if (table == null) {
            String backup = random.nextBoolean() ? any("b") : null;
            Archive archive = new Archive("pool", "some", "archive", 2);
            Job.Restore restore = new Job.Restore(0, archive, 5_000, "arn", backup, 0);
            return random.nextInt(3) == 0
                    ? declare
                    : new Command.BeginJob(
                            new Job(
                                    id,
                                    restore,
                                    2,
                                    Collections.emptySortedSet(),
                                    Job.Status.RUNNING,
                                    time,
                                    0,
                                    Job.Counts.NONE,
                                    null),
                            declare);
        }
        return switch (random.nextInt(12)) {
            case 0, 1 -> beginBackup(table);
            case 2 -> new Command.FinishBackup(any("b"), time, 1, 1, List.of());
            case 3 -> new Command.RemoveBackup(any("b"));
            case 4 -> new Command.BeginDeleteTable(name, null);
            case 5 -> new Command.RemoveTable(table.number());
            case 6 -> new Command.RestartBackups(table.number(), time);
            case 7 ->
                new Command.ChangeTable(
                        name, TableChange.of(new ContinuousBackupsSpecification(random.nextBoolean(), null)), time);
            case 8 ->
                new Command.SettleConsumers(table.number(), table.consumers().version());
            case 9, 10 -> new Command.FinishPart(job == null ? "none" : job.id(), random.nextInt(2), Job.Counts.NONE);
            default ->
                new Command.FinishJob(job == null ? "none" : job.id(), random.nextBoolean() ? null : FAILURE, time);
        };
    }

    private Command beginBackup(Table table) {
        String id = any("b");
        Archive archive = new Archive("pool", table.id(), "backup-" + id + "-" + time, 2);
        return new Command.BeginBackup(
                id, "name", table.name(), archive, random.nextBoolean() ? any("owner") : null, time);
    }

    private Job job() {
        List<Job> running = group.machine.catalogue().jobs().values().stream()
                .filter(job -> job.status() == Job.Status.RUNNING)
                .toList();
        return running.isEmpty() ? null : running.get(random.nextInt(running.size()));
    }
}
