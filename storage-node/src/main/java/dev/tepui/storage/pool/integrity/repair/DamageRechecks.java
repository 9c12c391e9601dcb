package dev.tepui.storage.pool.integrity.repair;

import dev.tepui.storage.group.consensus.Consensus;
import dev.tepui.storage.group.store.Damage;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.pool.integrity.damage.Incident;
import dev.tepui.storage.pool.integrity.damage.Incidents;
import dev.tepui.storage.task.Scheduler;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the data of open incidents again, on a thread of its own, and records the results. Thread-safe. */
final class DamageRechecks implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DamageRechecks.class);

    /** Each check reads a whole file, so the pauses grow with the age of the incident. */
    private static final long PAUSE_MIN_MILLIS = 1_000;

    private static final long READ_ERROR_PAUSE_MAX_MILLIS = 60_000;
    private static final long CORRUPTION_PAUSE_MILLIS = 600_000;

    /** @param hasWithdrawnLog whether one of the withdrawn incidents was in the Raft log */
    record Result(boolean hasWithdrawn, boolean hasWithdrawnLog) {}

    private final Store store;
    private final Consensus consensus;
    private final Incidents incidents;
    private final Scheduler scheduler;
    private final ExecutorService thread;

    /** When each file of an open incident was last read. Accessed by the thread. */
    private final Map<Path, Long> checkedMillis = new HashMap<>();

    DamageRechecks(Store store, Consensus consensus, Incidents incidents, Scheduler scheduler) {
        this.store = store;
        this.consensus = consensus;
        this.incidents = incidents;
        this.scheduler = scheduler;
        thread = scheduler.machine().newPool("damage-recheck", 1, Integer.MAX_VALUE);
    }

    CompletionStage<Result> runDue() {
        return CompletableFuture.supplyAsync(
                () -> {
                    List<Incident> open = incidents.all().stream()
                            .filter(incident -> incident.stage().isOpenToReview())
                            .toList();
                    checkedMillis
                            .keySet()
                            .retainAll(open.stream()
                                    .map(incident -> incident.damage().file())
                                    .collect(Collectors.toCollection(HashSet::new)));
                    return check(open.stream().filter(this::isDue).toList());
                },
                thread);
    }

    CompletionStage<Result> run(List<Incident> some) {
        return CompletableFuture.supplyAsync(() -> check(some), thread);
    }

    private boolean isDue(Incident incident) {
        long ageMillis = scheduler.machine().epochMillis() - incident.foundAtMillis();
        long periodMillis = incident.damage().isReadError()
                ? Math.clamp(ageMillis / 4, PAUSE_MIN_MILLIS, READ_ERROR_PAUSE_MAX_MILLIS)
                : CORRUPTION_PAUSE_MILLIS;
        Long last = checkedMillis.get(incident.damage().file());
        return last == null || scheduler.nowMillis() - last >= periodMillis;
    }

    /** A check that fails for another reason, such as a lack of descriptors, changes nothing and is repeated. */
    private Result check(List<Incident> some) {
        List<Incident> withdrawn = new ArrayList<>();
        try {
            for (Incident incident : some) {
                Damage damage = incident.damage();
                if (incidents.tryWithdraw(damage, read(damage))) {
                    withdrawn.add(incident);
                }
                checkedMillis.put(damage.file(), scheduler.nowMillis());
            }
        } catch (StoreException e) {
            if (withdrawn.isEmpty()) {
                throw e;
            }
            LOG.warn("cannot check damaged data again; retrying reason={}", FailureText.of(e));
        }
        store.resumeCompactions();
        return new Result(!withdrawn.isEmpty(), withdrawn.stream().anyMatch(Incident::isInLog));
    }

    /** This process has read the member's own records and keys, or it would not have started. */
    private Optional<Damage> read(Damage damage) {
        if (damage.extent() == Damage.Extent.DIRECTORY) {
            return Optional.empty();
        }
        return damage.isInStore() ? store.recheck(damage) : consensus.recheck(damage);
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
