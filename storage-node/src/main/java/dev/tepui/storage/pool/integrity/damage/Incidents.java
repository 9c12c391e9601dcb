package dev.tepui.storage.pool.integrity.damage;

import dev.tepui.storage.group.store.Damage;
import dev.tepui.storage.group.store.Damage.Extent;
import dev.tepui.storage.group.store.DamageReports;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.pool.integrity.damage.Incident.Stage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The damage that this member has found, in the file {@code damage} of its data directory. Safety never depends on that
 * file: damage is found again, and the store itself records which replicas lack their state. Thread-safe; reading does
 * not block.
 */
public final class Incidents implements DamageReports {

    private static final Logger LOG = LoggerFactory.getLogger(Incidents.class);
    private static final int REPAIRED_KEPT = 32;

    /** Beyond this many faults in the store, all of it is replaced. */
    private static final int PRESENT_MAX = 16;

    private static final int FAILING_DISK_REPAIRS = 3;
    private static final long FAILING_DISK_MILLIS = Duration.ofDays(30).toMillis();

    private final Path root;
    private final HintFile file;
    private final LongSupplier epochMillis;
    private volatile BooleanSupplier hasOtherCopies;
    private volatile List<Incident> all = List.of();
    private volatile Runnable listener = () -> {};
    private boolean isLoaded;

    /** @param hasOtherCopies whether the configuration has more than one zone */
    public Incidents(Path dataDirectory, LongSupplier epochMillis, boolean hasOtherCopies) {
        this.root = dataDirectory.toAbsolutePath();
        this.file = new HintFile(root.resolve("damage"));
        this.epochMillis = epochMillis;
        this.hasOtherCopies = () -> hasOtherCopies;
    }

    /** Replaces the configured number of zones with the pool's, which can change. */
    public void followZones(BooleanSupplier hasSeveralZones) {
        hasOtherCopies = hasSeveralZones;
    }

    /**
     * Reads the file when the directory is locked, unless an earlier attempt to start has done that. Returns whether it
     * is the first attempt. Each process finds out for itself whether files are unusable.
     */
    synchronized boolean tryLoad() {
        if (isLoaded) {
            return false;
        }
        isLoaded = true;
        all = file.read(in -> in.getList(each -> Incident.get(each, root))).orElse(List.of()).stream()
                .map(incident -> incident.stage() == Stage.UNUSABLE
                        ? incident.after(RepairTransition.PROCESS_RESTARTED, incident.changedAtMillis())
                        : incident)
                .toList();
        return true;
    }

    public Path dataDirectory() {
        return root;
    }

    public boolean hasOtherCopies() {
        return hasOtherCopies.getAsBoolean();
    }

    /** Sets the listener for changes, which runs before the report of a damage returns and must not block. */
    public void onChange(Runnable changed) {
        listener = changed;
    }

    public List<Incident> all() {
        return all;
    }

    public List<Incident> in(Stage stage) {
        return all.stream().filter(incident -> incident.stage() == stage).toList();
    }

    @Override
    public List<Damage> present() {
        return all.stream().filter(Incident::isPresent).map(Incident::damage).toList();
    }

    @Override
    public boolean hasSuspicions() {
        return !in(Stage.SUSPECTED).isEmpty();
    }

    @Override
    public synchronized void report(Damage damage, String reason) {
        boolean isRewritten = damage.extent() == Extent.FILE;
        boolean isKnown = all.stream()
                .filter(known -> isRewritten ? known.stage() != Stage.REPAIRED : known.isPresent())
                .anyMatch(known -> known.damage().isSameAs(damage));
        long inStore = damage.isInStore()
                ? present().stream().filter(Damage::isInStore).count()
                : 0;
        if (isKnown || inStore > PRESENT_MAX) {
            return;
        }
        if (damage.isReadError()) {
            LOG.warn(
                    "cannot read a file file={} foundBy={} reason={}",
                    damage.file(),
                    damage.finder().label(),
                    reason);
        } else {
            logVerdict(damage, reason);
        }
        if (!isRewritten || !damage.isReadError()) {
            Incident found = Incident.of(damage, epochMillis.getAsLong());
            trySave(Stream.concat(
                            all.stream(), Stream.of(inStore < PRESENT_MAX ? found : found.withExtent(Extent.STORE)))
                    .toList());
        }
    }

    private static void logVerdict(Damage damage, String reason) {
        LOG.error(
                "found damaged data file={} foundBy={} reason={}",
                damage.file(),
                damage.finder().label(),
                reason);
    }

    /** Records what a second read of damaged data has found. Returns whether the incident is withdrawn. */
    public synchronized boolean tryWithdraw(Damage checked, Optional<Damage> found) {
        List<Incident> after = new ArrayList<>();
        for (Incident before : all) {
            Optional<Incident> now = before.damage().isSameAs(checked)
                    ? before.afterRecheck(found, epochMillis.getAsLong())
                    : Optional.of(before);
            now.ifPresent(after::add);
            if (now.isEmpty()) {
                LOG.info("a file reads correctly again file={}", checked.file());
            } else if (now.get().stage() != before.stage()) {
                logVerdict(checked, "the error persists");
            }
        }
        boolean isWithdrawn = after.size() < all.size();
        if (!after.equals(all)) {
            trySave(after);
        }
        return isWithdrawn;
    }

    /** Records damage that keeps the member from starting, and all that it suspects, as confirmed. */
    synchronized void confirm(Damage damage, String reason) {
        report(damage, reason);
        advance(incident -> incident.stage() == Stage.SUSPECTED, RepairTransition.ERROR_PERSISTED);
    }

    /** The same if the member cannot start with the files at all. Its next attempt then does without them. */
    public synchronized void reportUnusable(Damage damage, String reason) {
        confirm(damage, reason);
        Predicate<Incident> affected = known -> known.stage() == Stage.CONFIRMED
                && (known.damage().isSameAs(damage) || known.damage().isInStore());
        // This failure decides whether the files may come back.
        Extent extent = damage.isInStore() ? Extent.STORE : damage.extent();
        change(
                affected,
                known -> known.withDamage(known.damage().withExtent(extent).withCause(damage.cause())));
        advance(affected, RepairTransition.START_FAILED);
    }

    /** Applies a transition to the selected incidents. Throws if that is not legal or not durable. */
    public void advance(Predicate<Incident> selected, RepairTransition transition) {
        long now = epochMillis.getAsLong();
        change(selected, incident -> incident.after(transition, now));
    }

    /** Changes the selected incidents. Throws if that is not durable. */
    public synchronized void change(Predicate<Incident> selected, UnaryOperator<Incident> change) {
        List<Incident> before = all;
        List<Incident> after = before.stream()
                .map(incident -> selected.test(incident) ? change.apply(incident) : incident)
                .toList();
        if (!after.equals(before) && !trySave(after)) {
            all = before;
            listener.run();
            throw new StoreException("cannot write " + file.path(), null, true);
        }
    }

    /** Does not touch the disk for a suspicion, because the disk is probably failing just then. */
    private boolean trySave(List<Incident> changed) {
        List<Incident> kept = new ArrayList<>(changed);
        changed.reversed().stream()
                .filter(incident -> incident.stage() == Stage.REPAIRED)
                .skip(REPAIRED_KEPT)
                .forEach(kept::remove);
        List<Incident> before = reported();
        all = List.copyOf(kept);
        listener.run();
        return reported().equals(before)
                || file.tryWrite(out -> out.putList(reported(), incident -> incident.put(out, root)));
    }

    /** Whether damage is confirmed that other members can repair. */
    public boolean isRepairPending() {
        return hasOtherCopies() && reported().stream().anyMatch(Incident::isPresent);
    }

    /** All incidents but the suspicions. */
    public List<Incident> reported() {
        return all.stream()
                .filter(incident -> incident.stage() != Stage.SUSPECTED)
                .toList();
    }

    long millisInStage(Incident incident) {
        return epochMillis.getAsLong() - incident.changedAtMillis();
    }

    /** Whether files have needed several separate repairs recently. */
    public boolean isDiskFailing() {
        long since = epochMillis.getAsLong() - FAILING_DISK_MILLIS;
        long repairs = reported().stream()
                .filter(incident -> incident.damage().file() != null && incident.foundAtMillis() >= since)
                .mapToLong(incident -> incident.stage() == Stage.REPAIRED ? incident.changedAtMillis() : 0)
                .distinct()
                .count();
        return repairs >= FAILING_DISK_REPAIRS;
    }
}
