package dev.tepui.storage.wire.shape;

import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.identity.ResourceArns;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The ARNs of bulk operations. */
public final class BulkOperationArn {
    private static final Pattern FORM = Pattern.compile("arn:[^:]+:dynamodb:[^:]*:[^:]*:bulk-operation/([^:/]{1,255})");

    private BulkOperationArn() {}

    /** The ARN of the job with an ID, or with {@code *} the pattern for all jobs. */
    public static String of(String region, Account account, String id) {
        return ResourceArns.of(region, account, "bulk-operation/" + id);
    }

    /** Returns the last part of a request's BulkOperationArn; empty if that is missing or has another form. */
    public static String idIn(Structure request) {
        Matcher matcher = FORM.matcher(Objects.requireNonNullElse(request.string("BulkOperationArn"), ""));
        return matcher.matches() ? matcher.group(1) : "";
    }
}
