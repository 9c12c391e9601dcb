package dev.tepui.admin;

import java.util.List;

/**
 * A replication group that a member has stopped because of a poison entry: a log entry that repeatedly fails to apply.
 *
 * @param index the entry's log index
 * @param operation the entry's command, such as {@code UpdateItem}
 * @param tables the tables that the command names; possibly none
 * @param token confirms the rejection of this entry in {@code POST /v1/poison-entries/reject}; the same on all members
 * @param rebuildingFrom the host of a member that has applied the entry, and from which this one copies the group; null
 *     if it knows none
 * @param obstacle why the entry cannot be rejected or the copy has failed, as a sentence; null if nothing prevents it
 */
public record StoppedGroup(
        int group,
        long index,
        String operation,
        List<String> tables,
        String token,
        String rebuildingFrom,
        String obstacle) {}
