package dev.tepui.storage.pool.member.membership;

import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.pool.RecoveryPlan;

/** What a forced recovery needs of the local state machines, beside {@link ReplicaStates}. */
public interface RecoveryStates {
    /** The catalogue as far as this member has applied it. */
    Catalogue catalogue();

    /** Moves an open state machine to the start of the plan's epoch. Idempotent and durable on return. Blocks. */
    StateMachine.Position beginEpoch(int group, RecoveryPlan plan);
}
