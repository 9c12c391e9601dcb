package dev.tepui.operator.provisioning;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.observe.AdminTokens;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Optional;

/** Shared code of the endpoints that storage nodes call: checks the pool's admin token and builds JSON responses. */
final class MemberRequest {
    static final ObjectMapper JSON = new ObjectMapper();
    static final int UNPROCESSABLE = 422;
    /** The header with the namespace for which a member acts; absent for the pool's own. */
    static final String TENANT = "Tepui-Tenant";

    private static final String BEARER = "Bearer ";

    private MemberRequest() {}

    /** Compares in constant time, so that the timing of a rejection reveals nothing about the token. */
    static boolean isAuthenticated(Tenancy tenancy, String authorization, AdminTokens tokens) {
        Optional<String> token = tokens.of(tenancy);
        if (token.isEmpty() || authorization == null || !authorization.startsWith(BEARER)) {
            return false;
        }
        byte[] shown = authorization.substring(BEARER.length()).getBytes(StandardCharsets.UTF_8);
        return MessageDigest.isEqual(token.get().getBytes(StandardCharsets.UTF_8), shown);
    }

    static Tenancy tenancy(PoolNames pool, String tenantOrNull) {
        return tenantOrNull == null ? Tenancy.ofOwner(pool) : new Tenancy(pool, tenantOrNull);
    }

    /** Rejects a request whose body is not JSON or fails validation. */
    static Response invalid(Exception failure) {
        String message = failure instanceof JsonProcessingException ? "The body must be JSON." : failure.getMessage();
        return error(UNPROCESSABLE, "Validation", message);
    }

    static Response unauthorized() {
        return error(HttpURLConnection.HTTP_UNAUTHORIZED, "Unauthorized", "The token of the pool is required.");
    }

    static Response error(int status, String error, String message) {
        return respond(status, JSON.createObjectNode().put("error", error).put("message", message));
    }

    static Response respond(int status, ObjectNode body) {
        return Response.status(status)
                .type(MediaType.APPLICATION_JSON_TYPE)
                .entity(body.toString())
                .build();
    }
}
