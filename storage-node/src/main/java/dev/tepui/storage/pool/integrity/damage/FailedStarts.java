package dev.tepui.storage.pool.integrity.damage;

import dev.tepui.storage.group.store.Damage;
import dev.tepui.storage.group.store.Damage.Extent;
import dev.tepui.storage.group.store.DamageException;
import java.util.EnumMap;
import java.util.Map;

/**
 * Decides how a process continues when it cannot open its files:
 *
 * <ol>
 *   <li>It retries a read error until that counts as damage.
 *   <li>It records the damage and retries. The next attempt tolerates damaged table files, or salvages the Raft log.
 *   <li>If other members may have copies, it declares the files unusable, and the next attempt sets them aside.
 *   <li>It exits, but keeps retrying a read error, which may still end.
 * </ol>
 */
public final class FailedStarts {
    private final Incidents incidents;
    private final Map<Extent, Integer> verdicts = new EnumMap<>(Extent.class);
    private final Map<Extent, Long> firstErrorMillis = new EnumMap<>(Extent.class);

    public FailedStarts(Incidents incidents) {
        this.incidents = incidents;
    }

    /** Records a failed attempt, and returns whether another one may succeed. */
    public boolean tryRecover(DamageException failure, long nowMillis) {
        Damage damage = failure.damage();
        Extent part = damage.isInStore() ? Extent.STORE : damage.extent();
        if (damage.isReadError()
                && nowMillis - firstErrorMillis.computeIfAbsent(part, first -> nowMillis)
                        < Incident.PERSISTENT_MILLIS) {
            return true;
        }
        int verdict = verdicts.merge(part, 1, Integer::sum);
        if (verdict == 1 && (incidents.hasOtherCopies() || part == Extent.LOG || damage.isReadError())) {
            incidents.confirm(damage, failure.getMessage());
            return true;
        }
        // An unreadable store may have come back since the last verdict.
        boolean canSetAside = damage.isReadError() ? !new Quarantine(incidents).hasUnreadableStore() : verdict == 2;
        if (canSetAside && incidents.hasOtherCopies() && part != Extent.LOG) {
            incidents.reportUnusable(damage, failure.getMessage());
            return true;
        }
        return damage.isReadError();
    }
}
