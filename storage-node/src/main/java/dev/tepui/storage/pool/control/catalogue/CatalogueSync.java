package dev.tepui.storage.pool.control.catalogue;

import dev.tepui.storage.group.consensus.Messenger;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.pool.member.message.MessageDispatcher;
import dev.tepui.storage.pool.member.message.MessageKind;
import dev.tepui.storage.task.Stages;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Waits until the other members have the latest catalogue. Each member describes tables and enforces policies from its
 * own replica, so a client could otherwise miss its change at another member.
 *
 * @param members the pool's current members
 */
public record CatalogueSync(Tables tables, Supplier<List<Member>> members, Member self, Messenger messenger) {
    /** A member that hangs delays each change of a table by this much. */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** Registers the handler of other members' requests. */
    public void registerHandlers(MessageDispatcher messages) {
        messages.registerWithoutBody(
                () -> tables.latest().thenApply(catalogue -> new byte[0]), MessageKind.CATALOGUE_SYNC);
    }

    /** Never fails: a member that is unreachable gets the change through Raft alone. */
    public CompletionStage<Void> awaitOthers() {
        return Stages.all(members.get().stream()
                        .filter(member -> !member.address().equals(self.address()))
                        .map(member ->
                                messenger.send(member.address(), MessageKind.CATALOGUE_SYNC.withoutBody(), TIMEOUT)))
                .exceptionally(unreachable -> null);
    }
}
