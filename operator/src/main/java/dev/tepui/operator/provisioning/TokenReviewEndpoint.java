package dev.tepui.operator.provisioning;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.observe.AdminTokens;
import dev.tepui.operator.observe.RoleReviews;
import jakarta.inject.Singleton;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.util.List;

/** Reviews the ServiceAccount tokens of clients for members, which have no access to the Kubernetes API. */
@Singleton
@Path("/provisioning/v1/namespaces/{namespace}/pools/{pool}/tokenreviews")
public class TokenReviewEndpoint {
    private final AdminTokens tokens;
    private final RoleReviews reviews;
    private final ReviewQueue queue = new ReviewQueue("TokenReview");

    public TokenReviewEndpoint(AdminTokens tokens, RoleReviews reviews) {
        this.tokens = tokens;
        this.reviews = reviews;
    }

    /**
     * Takes {@code {"token"}} and responds through {@link ReviewQueue#respond} with one boolean: whether the token is
     * valid for pools.
     */
    @POST
    public Response review(
            @HeaderParam(HttpHeaders.AUTHORIZATION) String authorization,
            @PathParam("namespace") String namespace,
            @PathParam("pool") String pool,
            String request) {
        PoolNames names = new PoolNames(namespace, pool);
        if (!MemberRequest.isAuthenticated(Tenancy.ofOwner(names), authorization, tokens)) {
            return MemberRequest.unauthorized();
        }
        String token = tokenIn(request);
        return token.isEmpty()
                ? MemberRequest.error(MemberRequest.UNPROCESSABLE, "Validation", "The body must be JSON with a token.")
                : queue.respond(names, () -> List.of(reviews.isValid(token, ClaimedAudiences.of(token))));
    }

    /** Empty if there is none. */
    private static String tokenIn(String request) {
        try {
            return MemberRequest.JSON.readTree(request).path("token").asText();
        } catch (JsonProcessingException mayQuoteTheToken) {
            return "";
        }
    }
}
