package dev.tepui.operator.observe;

import io.fabric8.kubernetes.api.model.authentication.TokenReview;
import io.fabric8.kubernetes.api.model.authentication.TokenReviewBuilder;
import io.fabric8.kubernetes.api.model.authentication.TokenReviewStatus;
import io.fabric8.kubernetes.api.model.authorization.v1.LocalSubjectAccessReview;
import io.fabric8.kubernetes.api.model.authorization.v1.LocalSubjectAccessReviewBuilder;
import io.fabric8.kubernetes.api.model.authorization.v1.ResourceAttributes;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.RequestConfig;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import java.time.Duration;
import java.util.List;

/**
 * Checks the RBAC permissions and tokens of ServiceAccounts with the API server's access reviews and token reviews. The
 * reviews are not stored.
 */
public final class RoleReviews {
    private static final String ACCOUNTS = "system:serviceaccounts";

    private final KubernetesClient client;

    /** Makes no retries, because the caller retries and uses its previous result until then. */
    public RoleReviews(KubernetesClient client, Duration timeout) {
        RequestConfig once = new RequestConfigBuilder()
                .withRequestTimeout((int) timeout.toMillis())
                .withRequestRetryBackoffLimit(0)
                .build();
        this.client = client.newClient(once).adapt(KubernetesClient.class);
    }

    /** A ServiceAccount of any namespace. */
    public record Subject(String namespace, String name) {
        private String user() {
            return "system:serviceaccount:" + namespace + ":" + name;
        }

        /** The groups that the API server assigns when the ServiceAccount authenticates with its token. */
        private List<String> groups() {
            return List.of(ACCOUNTS, ACCOUNTS + ":" + namespace, "system:authenticated");
        }
    }

    /** Whether a role allows the access. Throws the client's exception if the API server is unavailable. */
    public boolean isAllowed(Subject subject, String namespace, ResourceAttributes wanted) {
        LocalSubjectAccessReview review = new LocalSubjectAccessReviewBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .endMetadata()
                .withNewSpec()
                .withUser(subject.user())
                .withGroups(subject.groups())
                .withResourceAttributes(wanted)
                .endSpec()
                .build();
        LocalSubjectAccessReview response = client.authorization()
                .v1()
                .localSubjectAccessReview()
                .inNamespace(namespace)
                .create(review);
        return response.getStatus() != null
                && Boolean.TRUE.equals(response.getStatus().getAllowed());
    }

    /** Whether the API server accepts the token for one of the audiences. Throws if it is unavailable. */
    public boolean isValid(String token, List<String> audiences) {
        TokenReview review = new TokenReviewBuilder()
                .withNewSpec()
                .withToken(token)
                .withAudiences(audiences)
                .endSpec()
                .build();
        TokenReviewStatus status = client.tokenReviews().create(review).getStatus();
        return status != null && Boolean.TRUE.equals(status.getAuthenticated());
    }
}
