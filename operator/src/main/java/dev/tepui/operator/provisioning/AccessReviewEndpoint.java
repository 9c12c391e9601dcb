package dev.tepui.operator.provisioning;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.observe.AdminTokens;
import dev.tepui.operator.observe.ClaimedTables;
import dev.tepui.operator.observe.RoleReviews;
import dev.tepui.operator.observe.RoleReviews.Subject;
import io.fabric8.kubernetes.api.model.authorization.v1.ResourceAttributes;
import io.fabric8.kubernetes.api.model.authorization.v1.ResourceAttributesBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import jakarta.inject.Singleton;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks the Kubernetes RBAC permissions of clients on behalf of storage nodes, which have no access to the API server.
 */
@Singleton
@Path("/provisioning/v1/namespaces/{namespace}/pools/{pool}/rights")
public class AccessReviewEndpoint {
    private static final Pattern SERVICE_ACCOUNT = Pattern.compile("system:serviceaccount:([^:]+):([^:]+)");
    private static final String GROUP = "tepui.dev";
    private static final String ROLES = "serviceaccounts";

    /** The namespace is invalid, is out of the operator's reach, or does not exist. */
    private static final Set<Integer> PERMANENT_FAILURES = Set.of(400, 403, 404, 422);

    /** The largest batch that a storage node sends. */
    private static final int QUESTIONS_MAX = 100;

    private final AdminTokens tokens;
    private final ClaimedTables tables;
    private final RoleReviews reviews;
    private final ReviewQueue queue = new ReviewQueue("LocalSubjectAccessReview");

    public AccessReviewEndpoint(AdminTokens tokens, ClaimedTables tables, RoleReviews reviews) {
        this.tokens = tokens;
        this.tables = tables;
        this.reviews = reviews;
    }

    /**
     * Takes {@code {"user", "questions": [{"verb", "resource", "subresource", "table"}]}} and responds through
     * {@link ReviewQueue#respond} with one boolean per question, in the same order. A question without a table applies
     * to all tables. In a question about {@code serviceaccounts}, the table is the role {@code NAMESPACE.NAME}.
     */
    @POST
    public Response ask(
            @HeaderParam(HttpHeaders.AUTHORIZATION) String authorization,
            @HeaderParam(MemberRequest.TENANT) String tenant,
            @PathParam("namespace") String namespace,
            @PathParam("pool") String pool,
            String request) {
        PoolNames names = new PoolNames(namespace, pool);
        Tenancy tenancy = MemberRequest.tenancy(names, tenant);
        if (!MemberRequest.isAuthenticated(tenancy, authorization, tokens)) {
            return MemberRequest.unauthorized();
        }

        Subject subject;
        List<ResourceAttributes> questions = new ArrayList<>();
        try {
            JsonNode body = MemberRequest.JSON.readTree(request);
            subject = subject(body.path("user").asText());
            JsonNode asked = body.path("questions");
            if (asked.size() > QUESTIONS_MAX) {
                throw new IllegalArgumentException(
                        "The request contains more than " + QUESTIONS_MAX + " access reviews.");
            }
            for (JsonNode question : asked) {
                Optional<ResourceAttributes> wanted = resourceAttributes(tenancy, question);
                if (wanted.isEmpty()) {
                    return ReviewQueue.unavailable("The operator has not loaded all Tables yet.");
                }
                questions.add(wanted.get());
            }
        } catch (JsonProcessingException | IllegalArgumentException e) {
            return MemberRequest.invalid(e);
        }
        return queue.respond(
                names,
                () -> questions.stream()
                        .map(question -> isAllowed(subject, question))
                        .toList());
    }

    /** A client can name a role in any namespace, also in one where the operator may not ask. */
    private boolean isAllowed(Subject subject, ResourceAttributes question) {
        try {
            return reviews.isAllowed(subject, question.getNamespace(), question);
        } catch (KubernetesClientException e) {
            if (question.getResource().equals(ROLES) && PERMANENT_FAILURES.contains(e.getCode())) {
                return false;
            }
            throw e;
        }
    }

    private static Subject subject(String user) {
        Matcher account = SERVICE_ACCOUNT.matcher(user);
        if (!account.matches()) {
            throw new IllegalArgumentException("The user is not a ServiceAccount: " + user);
        }
        return new Subject(account.group(1), account.group(2));
    }

    /** Empty while the table's resource is unknown. */
    private Optional<ResourceAttributes> resourceAttributes(Tenancy tenancy, JsonNode question) {
        ResourceAttributesBuilder wanted = new ResourceAttributesBuilder()
                .withNamespace(tenancy.namespace())
                .withGroup(GROUP)
                .withVerb(question.path("verb").asText())
                .withResource(question.path("resource").asText())
                .withSubresource(question.path("subresource").asText());
        if (wanted.getResource().equals(ROLES)) {
            String[] role = question.path("table").asText().split("\\.", 2);
            if (role.length < 2) {
                throw new IllegalArgumentException("The role is not NAMESPACE.NAME: " + role[0]);
            }
            return Optional.of(wanted.withGroup("")
                    .withNamespace(role[0])
                    .withName(role[1])
                    .build());
        }
        return question.hasNonNull("table")
                ? tables.resourceOf(tenancy, question.get("table").asText())
                        .map(name -> wanted.withName(name).build())
                : Optional.of(wanted.build());
    }
}
