package dev.tepui.operator.provisioning;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.crd.v1alpha1.TokenAudience;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;

/**
 * Chooses the audiences of a TokenReview. The member has already matched the token's audience to its pool, so the
 * review only has to detect a revocation.
 */
final class ClaimedAudiences {
    /** Never empty, because the API server would then accept the tokens for itself. */
    private static final List<String> DEFAULT = List.of(TokenAudience.ANY_POOL);

    private ClaimedAudiences() {}

    /** The audiences of pools that an unverified token claims. */
    static List<String> of(String token) {
        String[] parts = token.split("\\.");
        if (parts.length < 2) {
            return DEFAULT;
        }
        try {
            JsonNode claim = MemberRequest.JSON
                    .readTree(Base64.getUrlDecoder().decode(parts[1]))
                    .path("aud");
            List<String> claimed = (claim.isArray() ? claim.valueStream() : Stream.of(claim))
                    .map(JsonNode::asText)
                    .filter(TokenAudience::isForPools)
                    .toList();
            return claimed.isEmpty() ? DEFAULT : claimed;
        } catch (IOException | IllegalArgumentException rejectedByTheReview) {
            return DEFAULT;
        }
    }
}
