package dev.tepui.storage.wire.json;

import dev.tepui.storage.model.policy.Policy;
import dev.tepui.storage.model.policy.PolicyException;
import dev.tepui.storage.model.table.PolicyChange;
import dev.tepui.storage.model.table.ResourcePolicies;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.shape.Shape;
import dev.tepui.storage.wire.shape.Structure;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

/**
 * Reads, validates and writes the member ResourcePolicy of CreateTable. Table declarations have an additional member
 * for the stream's policy; in both, an empty string means no policy.
 */
public final class PolicyJson {
    private static final String TABLE = "ResourcePolicy";
    private static final String STREAM = "StreamResourcePolicy";
    /** Source: DynamoDB's limits. Whitespace counts. */
    private static final int MAX_BYTES = 20 * 1024;

    private PolicyJson() {}

    /** Returns the CreateTable shape extended for declarations. */
    static Shape ofDeclaration(Shape createTable) {
        return createTable.with(
                new Shape.Member(STREAM, 0, createTable.require(TABLE).target(), false));
    }

    /** Returns a declaration's policies without validating them; null if unspecified. */
    static ResourcePolicies declared(Structure request) {
        return request.has(TABLE) || request.has(STREAM)
                ? new ResourcePolicies(notEmpty(request.string(TABLE)), notEmpty(request.string(STREAM)))
                : null;
    }

    private static String notEmpty(String text) {
        return text == null || text.isEmpty() ? null : text;
    }

    /** The policy that a new table gets; null when the request has none. */
    static ResourcePolicies ofNewTable(Structure request) {
        String policy = request.string(TABLE);
        if (policy == null) {
            return null;
        }
        read(policy, false);
        return new ResourcePolicies(policy, null);
    }

    /** Parses a policy. Throws an {@link ApiError} if it is invalid. Only enforced policies need known principals. */
    public static Policy read(String policy, boolean isEnforced) {
        if (policy.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES) {
            throw ApiError.validation("Invalid policy document: it has more than " + MAX_BYTES + " bytes");
        }
        try {
            return isEnforced ? Policy.ofResource(policy) : Policy.ofUnenforcedResource(policy);
        } catch (PolicyException wrong) {
            throw ApiError.validation("Invalid policy document: " + wrong.getMessage());
        }
    }

    /** Returns why the policies are invalid ; null if they are valid or absent. */
    public static String problem(ResourcePolicies policiesOrNull, boolean areEnforced) {
        if (policiesOrNull == null) {
            return null;
        }
        try {
            Stream.of(policiesOrNull.table(), policiesOrNull.stream())
                    .filter(policy -> policy != null)
                    .forEach(policy -> read(policy, areEnforced));
            return null;
        } catch (ApiError rejected) {
            return rejected.getMessage();
        }
    }

    static void write(JsonOutput out, ResourcePolicies policiesOrNull) {
        if (policiesOrNull != null) {
            out.member(TABLE, policiesOrNull.table()).member(STREAM, policiesOrNull.stream());
        }
    }

    /**
     * Writes a change for the operator: the new policy text and, as PresentResourcePolicy, any policy that it expects
     * to replace.
     */
    static void write(JsonOutput out, PolicyChange changeOrNull) {
        if (changeOrNull != null) {
            out.member(
                            changeOrNull.ofStream() ? STREAM : TABLE,
                            changeOrNull.policy() == null ? "" : changeOrNull.policy())
                    .member("PresentResourcePolicy", changeOrNull.expected());
        }
    }
}
