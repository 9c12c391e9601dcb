package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.Map;

/** An account of a shared pool, or a namespace that has asked for one. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PoolTenantStatus(
        @JsonPropertyDescription("The name of the namespace.")
        String namespace,

        @JsonPropertyDescription("The UID of the namespace that has, or last had, the account.")
        String namespaceUID,

        @JsonPropertyDescription("The account ID in the ARNs of its tables. Absent if it has no account.")
        String accountID,

        @JsonPropertyDescription("`Active`; `Pending` until the members have its access key;"
                + " `Denied` without consent; `Held` until the owner chooses an account;"
                + " `Retired` after the namespace was deleted; or `Recovered` from a lost pool and"
                + " waiting for its namespace.")
        State state,

        @JsonPropertyDescription("The number of tables in the account.")
        Integer tables,

        @JsonPropertyDescription("Why the namespace cannot use the pool, or cannot use all of it.")
        String message,

        @JsonPropertyDescription("Why Secrets of the namespace are unusable, by their names.")
        Map<String, String> unusableSecrets) {
    /** Creates the status of a tenant without unusable Secrets. */
    public PoolTenantStatus(
            String namespace, String namespaceUID, String accountID, State state, Integer tables, String message) {
        this(namespace, namespaceUID, accountID, state, tables, message, null);
    }

    /** Only an active namespace can use the pool. */
    public enum State {
        Active,
        Pending,
        Denied,
        Held,
        Retired,
        Recovered
    }

    /** Whether the pool has given the namespace its account. */
    public boolean hasAccount() {
        return state == State.Active || state == State.Pending;
    }

    /** Returns a copy with another state and message. */
    public PoolTenantStatus with(State otherState, String otherMessage) {
        return new PoolTenantStatus(
                namespace, namespaceUID, accountID, otherState, tables, otherMessage, unusableSecrets);
    }

    /** Returns a copy with other unusable Secrets. */
    public PoolTenantStatus withUnusableSecrets(Map<String, String> reasons) {
        return new PoolTenantStatus(
                namespace, namespaceUID, accountID, state, tables, message, reasons.isEmpty() ? null : reasons);
    }
}
