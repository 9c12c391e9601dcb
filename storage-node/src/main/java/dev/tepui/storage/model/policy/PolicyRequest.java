package dev.tepui.storage.model.policy;

import dev.tepui.storage.model.identity.Principal;
import dev.tepui.storage.model.table.TableDefinition.Tag;
import java.util.List;

/**
 * The input of a policy evaluation: a principal's action on a resource.
 *
 * @param action the action with its service prefix, such as {@code dynamodb:GetItem}
 * @param resource an ARN, or {@code *}
 * @param crossesAccounts whether the policy belongs to another account than the principal
 */
public record PolicyRequest(Principal principal, String action, String resource, Keys keys, boolean crossesAccounts) {
    /** A request within one account. */
    public PolicyRequest(Principal principal, String action, String resource, Keys keys) {
        this(principal, action, resource, keys, false);
    }

    /** The request's condition keys. Only the keys that a policy tests are queried. */
    @FunctionalInterface
    public interface Keys {
        /** The values of a key; null when the request has none. */
        List<String> values(ConditionKey key);

        /** All tags behind a key that takes a tag key, such as {@link ConditionKey#RESOURCE_TAG}; never null. */
        default List<Tag> tags(ConditionKey key) {
            return List.of();
        }

        /**
         * Whether the values of a key are not known yet. The verdict is then the most favourable one that they can lead
         * to, and the policy must be evaluated again once they are known.
         */
        default boolean isPending(ConditionKey key) {
            return false;
        }
    }
}
