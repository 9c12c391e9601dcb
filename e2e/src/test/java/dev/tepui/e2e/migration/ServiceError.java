package dev.tepui.e2e.migration;

/** An error response of DynamoDB, whose message is the error code. */
final class ServiceError extends RuntimeException {
    private static final long serialVersionUID = 1;

    ServiceError(String code) {
        super(code);
    }
}
