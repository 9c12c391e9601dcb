package dev.tepui.operator.apply;

import dev.tepui.operator.desired.SdkAttempt;
import dev.tepui.operator.naming.Tenancy;
import java.util.Optional;

/**
 * The origin of a member's request to create, change or delete a Table.
 *
 * @param attempt the SDK's attempt; empty when the client does not number its attempts
 * @param fence an opaque token from which the pool can determine whether a retry has superseded the attempt
 * @param tableId identifier of the table that the member has read; empty for a creation
 */
public record ProvisioningRequest(
        Tenancy tenancy, Optional<SdkAttempt> attempt, Optional<String> fence, Optional<String> tableId) {}
