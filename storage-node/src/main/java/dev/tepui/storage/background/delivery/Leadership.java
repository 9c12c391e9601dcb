package dev.tepui.storage.background.delivery;

import java.util.concurrent.CompletionStage;

/**
 * The authority of one delivery to send a group's changes. It ends with the member's term as the group's leader, or
 * when the delivery is closed, and never resumes. Compared by identity. Thread-safe and non-blocking.
 */
public interface Leadership {
    int group();

    /** Returns whether the authority still holds, as far as this member knows. Cheap. */
    boolean isHeld();

    /** Completes with true only if a quorum confirms that no other member was leader at the call. Never fails. */
    CompletionStage<Boolean> confirm();
}
