package dev.tepui.storage.group.consensus;

import dev.tepui.storage.task.OperationalException;

/** The replica that was asked is not its group's leader. Carries no stack trace: it is an answer, not a fault. */
public final class NotLeaderException extends OperationalException {
    /** Creates the exception for a group. */
    public NotLeaderException(int group) {
        super("not the leader of group " + group);
    }
}
