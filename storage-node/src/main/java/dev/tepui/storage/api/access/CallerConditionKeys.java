package dev.tepui.storage.api.access;

import dev.tepui.storage.model.identity.Caller;
import dev.tepui.storage.model.identity.Principal.ServiceAccount;
import dev.tepui.storage.model.policy.ConditionKey;
import dev.tepui.storage.model.policy.PolicyRequest;
import dev.tepui.storage.model.table.TableDefinition.Tag;
import java.time.Instant;
import java.util.List;

/**
 * The policy condition keys that do not depend on a table or an operation.
 *
 * @param requestTags the tags that the request sets
 */
record CallerConditionKeys(Caller caller, long nowMillis, List<Tag> requestTags) implements PolicyRequest.Keys {
    @Override
    public List<String> values(ConditionKey key) {
        ServiceAccount role = caller.principal() instanceof ServiceAccount account ? account : null;
        return switch (key) {
            case PRINCIPAL_ARN -> List.of(role == null ? caller.principal().arn() : role.roleArn());
            case NAMESPACE -> role == null ? List.of() : List.of(role.namespace());
            case SERVICE_ACCOUNT -> role == null ? List.of() : List.of(role.name());
            case USER_NAME -> role == null ? List.of() : List.of(role.role());
            case USER_ID -> role == null ? List.of() : List.of(role.role() + ":" + role.session());
            case SOURCE_IP -> caller.address() == null ? List.of() : List.of(caller.address());
            case SECURE_TRANSPORT -> List.of(Boolean.toString(caller.secure()));
            case CURRENT_TIME -> List.of(Instant.ofEpochMilli(nowMillis).toString());
            case TAG_KEYS -> requestTags.stream().map(Tag::key).toList();
            default -> List.of();
        };
    }

    @Override
    public List<Tag> tags(ConditionKey key) {
        if (key == ConditionKey.PRINCIPAL_TAG
                && caller.principal() instanceof ServiceAccount role
                && role.chain() != null) {
            return role.chain().tags().stream()
                    .map(tag -> new Tag(tag.key(), tag.value()))
                    .toList();
        }
        return key == ConditionKey.REQUEST_TAG ? requestTags : List.of();
    }
}
