package dev.tepui.storage.api.access;

import dev.tepui.storage.model.identity.Caller;
import dev.tepui.storage.model.identity.Principal;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Serves requests for credentials on the API port. Thread-safe. Non-blocking. */
public interface CredentialEndpoint {
    /** The header with the session token of a request. */
    String SECURITY_TOKEN = "x-amz-security-token";

    /**
     * A response of the endpoint.
     *
     * @param result the error code, or OK
     * @param principal the authenticated principal; null if there is none
     */
    record Response(int status, String body, String result, Principal principal) {
        /** Whether the request has succeeded. */
        public boolean isOk() {
            return status == 200;
        }

        /** Omits the body, which contains secrets. */
        @Override
        public String toString() {
            return "Response[" + status + " " + result + "]";
        }
    }

    /**
     * Responds to a form-encoded request in XML, like the AWS Security Token Service (STS).
     *
     * @param signer supplies the request's signer; call it only if the action needs one. Throws {@code ApiError} if the
     *     signer is denied
     * @param sessionToken the session token that the request presents; null if there is none
     */
    CompletionStage<Response> respond(byte[] body, Supplier<Caller> signer, String sessionToken, String requestId);

    /** Responds in JSON to a container that sends its token in the Authorization header, which may be null. */
    CompletionStage<Response> respondToContainer(String authorization);
}
