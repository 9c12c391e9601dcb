package dev.tepui.storage.feature.dax.value;

import java.util.concurrent.CompletionStage;

/** Signals that this member must look up an attribute list or a key schema before the request can continue. */
public final class UnknownListException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient CompletionStage<Void> known;

    /** @param known see {@link #known()} */
    public UnknownListException(CompletionStage<Void> known) {
        super("an attribute list is not known yet", null, false, false);
        this.known = known;
    }

    /** Completes when the caller can retry, or fails with the error for the client. */
    public CompletionStage<Void> known() {
        return known;
    }
}
