package dev.tepui.storage.feature.backup.api;

import dev.tepui.storage.api.operation.AccountScope;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.shape.TableArn;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The ARN of a backup. {@code table} is the stored name. */
record BackupArn(String table, String id) {
    private static final Pattern FORM =
            Pattern.compile("arn:[^:]+:([^:]+):[^:]*:[^:]*:table/([^:/]+)/backup/([^:/]{3,})");
    private static final Pattern ID = Pattern.compile("\\d{14}-[0-9a-fA-F]{8}");

    static BackupArn parse(AccountScope scope, String arn) {
        return parse(scope, arn, "BackupArn is not valid");
    }

    /**
     * Parses an ARN. {@code problem} is the error message for an ARN that has the right form but an invalid service or
     * ID.
     */
    static BackupArn parse(AccountScope scope, String arn, String problem) {
        Matcher matcher = FORM.matcher(arn);
        if (!matcher.matches() || !TableArn.isName(matcher.group(2))) {
            throw ApiError.validation("Invalid Backup ARN");
        }
        if (!matcher.group(1).equals("dynamodb")
                || !ID.matcher(matcher.group(3)).matches()) {
            throw ApiError.validation("Invalid Request: " + problem);
        }
        return new BackupArn(scope.accountIn(arn).qualify(matcher.group(2)), matcher.group(3));
    }
}
