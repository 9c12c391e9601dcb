package dev.tepui.storage.pool.member.membership;

import dev.tepui.storage.group.consensus.ForwardingStateMachine;
import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.group.store.DamageException;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Skips the entries that cannot read their data while no other member has a replica of the group, because stopping
 * would end the service for all other items. No replica exists from which this one could diverge.
 *
 * <p>An entry of an earlier term may have been acknowledged, so it is skipped only if its data is corrupt. At a read
 * error the replica stops, and the repair restarts it.
 */
final class OnlyCopyStateMachine extends ForwardingStateMachine {

    private static final Logger LOG = LoggerFactory.getLogger(OnlyCopyStateMachine.class);

    private final int group;
    private final BooleanSupplier isOnlyCopy;
    private final StateSources repairs;
    private volatile long ledTerm;

    OnlyCopyStateMachine(int group, StateMachine state, BooleanSupplier isOnlyCopy, StateSources repairs) {
        super(state);
        this.group = group;
        this.isOnlyCopy = isOnlyCopy;
        this.repairs = repairs;
    }

    @Override
    public List<byte[]> apply(List<Entry> entries) {
        try {
            return super.apply(entries);
        } catch (DamageException e) {
            if (!isOnlyCopy.getAsBoolean()) {
                throw e;
            }
            if (entries.size() > 1) {
                return apply(entries.subList(0, 1));
            }
            Entry entry = entries.getFirst();
            if (entry.term() != ledTerm) {
                if (e.damage().isReadError()) {
                    throw e;
                }
                repairs.reportLostWrite(e.damage(), entry.command());
            }
            LOG.error(
                    "skipping a write that needs damaged data group={} index={} file={}",
                    group,
                    entry.index(),
                    e.damage().file());
            return List.of(SKIPPED);
        }
    }

    @Override
    public void lead(long term) {
        ledTerm = term;
        super.lead(term);
    }
}
