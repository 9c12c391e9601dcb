package dev.tepui.storage.api.access;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.RequestStatement;
import dev.tepui.storage.api.operation.registry.Operations;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.shape.TableArn;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Finds the ARNs of other accounts and regions in a request. Operations look up only the name or ID in an ARN, so they
 * would act on the local resource of that name. Pure.
 */
final class ForeignArns {
    /** The services whose resources a pool has. The ARNs of roles, keys and Kinesis streams are never looked up. */
    private static final Set<String> SERVICES = Set.of("dynamodb", "application-autoscaling");

    private static final int PARTS = 6;

    private ForeignArns() {}

    /**
     * Returns the error for the first foreign ARN of a request, or null. The operation reports a malformed ARN.
     *
     * @param signingRegion supplies the region of the request's signature, or null. Clients configure arbitrary regions
     *     and build ARNs from them, so that region also stands for the pool's
     */
    static ApiError rejection(Call call, Operations.Entry entry, Supplier<String> signingRegion) {
        for (String arn : arnsOf(call)) {
            String[] parts = arn.split(":", PARTS);
            if (parts.length < PARTS || !SERVICES.contains(parts[2])) {
                continue;
            }
            Account named = Account.inArn(arn).orElse(call.account());
            if (!named.equals(call.account())) {
                boolean isReachable = call.scope().accountIn(arn).equals(named);
                if (!isReachable || !RequestAuthorizer.worksAcrossAccounts(entry.name())) {
                    return ofAccount(arn, named, call.account(), isReachable);
                }
            }
            String region = parts[3];
            if (!region.isEmpty() && !region.equals(entry.region()) && !region.equals(signingRegion.get())) {
                return ApiError.validation("The ARN " + arn + " belongs to the region " + region
                        + ", but this endpoint serves " + entry.region() + ". Use the resource's ARN in "
                        + entry.region() + ", or send the request to the endpoint of " + region);
            }
        }
        return null;
    }

    private static List<String> arnsOf(Call call) {
        List<String> arns = call.request().arns();
        if (call.statements().isEmpty()) {
            return arns;
        }
        List<String> all = new ArrayList<>(arns);
        for (RequestStatement statement : call.statements()) {
            RequestStatement.Access access = statement.access();
            if (access != null && TableArn.isArn(access.table())) {
                all.add(access.table());
            }
        }
        return all;
    }

    private static ApiError ofAccount(String arn, Account named, Account own, boolean isReachable) {
        return ApiError.of(
                ApiError.Type.ACCESS_DENIED,
                "The ARN " + arn + " belongs to the account " + named.id() + ", but the caller's account is " + own.id()
                        + (isReachable ? ", and the operation does not work across accounts" : "")
                        + ". Use the ARN of a resource in the caller's account");
    }
}
