package dev.tepui.storage.pool.integrity.poison;

import dev.tepui.storage.model.pool.MemberList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** What a member does about a poison entry, given the states of all members of the pool. Pure. */
sealed interface Resolution {

    /** No replica has applied the entry, and none ever will. */
    record Reject() implements Resolution {}

    /** These members have applied the entry. */
    record Rebuild(List<MemberList.Member> sources) implements Resolution {}

    /** Nothing prevents a rejection, but not all members are held. */
    record AwaitConfirmation() implements Resolution {}

    /** @param obstacle a sentence for the administrator */
    record Wait(String obstacle) implements Resolution {}

    /** {@code own} is the state of the member that decides; it is also among {@code all}. */
    static Resolution of(EntryState own, Map<MemberList.Member, EntryState> all) {
        boolean isHeld = own == EntryState.HELD;
        if (isHeld
                && (all.containsValue(EntryState.REJECTED)
                        || with(EntryState.HELD, all).size() == all.size())) {
            return new Reject();
        }
        // A member that does not respond may have rejected the entry, which a held one must then erase, too.
        if (all.containsValue(EntryState.APPLIED) && !(isHeld && all.containsValue(EntryState.UNKNOWN))) {
            return new Rebuild(with(EntryState.APPLIED, all));
        }
        String obstacles = all.entrySet().stream()
                .flatMap(member ->
                        obstacle(member.getValue()).map(text -> member.getKey().host() + " " + text).stream())
                .collect(Collectors.joining(" "));
        return obstacles.isEmpty() ? new AwaitConfirmation() : new Wait(obstacles);
    }

    private static Optional<String> obstacle(EntryState state) {
        return Optional.ofNullable(
                switch (state) {
                    case UNAPPLIED, APPLIED, HELD, REJECTED -> null;
                    case APPLIED_EARLIER ->
                        "has applied the entry before, so a client may rely on it. Restore the release"
                                + " and the memory that the member had then.";
                    case REBUILDING -> "needs a copy from the member that has applied the entry.";
                    case STOPPED_EARLIER -> "is stopped at an earlier entry.";
                    case NEWER_VERSION -> "has applied the entry with a newer release. Upgrade the other members.";
                    case UNKNOWN -> "does not respond, and may have applied the entry.";
                });
    }

    private static List<MemberList.Member> with(EntryState state, Map<MemberList.Member, EntryState> all) {
        return all.keySet().stream().filter(member -> all.get(member) == state).toList();
    }
}
