package dev.tepui.storage.api.access.sts;

/** Rejects a request to the token service. The message is meant for the client's developer. */
final class StsException extends RuntimeException {
    /** The STS error codes, from which SDKs decide whether to retry. */
    enum Code {
        INVALID_ACTION("InvalidAction", 400),
        VALIDATION_ERROR("ValidationError", 400),
        INVALID_PARAMETER_VALUE("InvalidParameterValue", 400),
        /** The token is missing, malformed or untrusted. */
        INVALID_IDENTITY_TOKEN("InvalidIdentityToken", 400),
        EXPIRED_TOKEN("ExpiredTokenException", 400),
        /** The issuer's keys are currently unavailable. */
        IDP_COMMUNICATION_ERROR("IDPCommunicationError", 400),
        MALFORMED_POLICY("MalformedPolicyDocument", 400),
        PACKED_POLICY_TOO_LARGE("PackedPolicyTooLarge", 400),
        ACCESS_DENIED("AccessDenied", 403);

        private final String wireName;
        private final int status;

        Code(String wireName, int status) {
            this.wireName = wireName;
            this.status = status;
        }

        String wireName() {
            return wireName;
        }

        int status() {
            return status;
        }
    }

    private final Code code;

    StsException(Code code, String message) {
        super(message, null, false, false);
        this.code = code;
    }

    Code code() {
        return code;
    }
}
