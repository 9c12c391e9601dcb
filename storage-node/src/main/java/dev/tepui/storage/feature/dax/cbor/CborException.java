package dev.tepui.storage.feature.dax.cbor;

/** A client's input is not valid CBOR, or not what the DAX protocol expects at that position. */
public final class CborException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** @param message the message for the client's developers */
    public CborException(String message) {
        super(message);
    }
}
