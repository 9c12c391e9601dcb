package dev.tepui.storage.api.operation;

/** The connection on which a request has arrived. */
public interface RequestOrigin {
    /** For a request that another region has forwarded, whose client is unknown. */
    RequestOrigin REMOTE = new RequestOrigin() {
        @Override
        public void resume(Runnable request) {
            request.run();
        }

        @Override
        public boolean isDisconnected() {
            return false;
        }
    };

    /** Continues a request that has waited, on the thread of its connection. Thread-safe. */
    void resume(Runnable request);

    /** Whether the client has closed the connection. Called on the thread of the connection. */
    boolean isDisconnected();
}
