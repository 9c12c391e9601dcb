package dev.tepui.storage.feature.importexport.api;

import dev.tepui.storage.api.operation.AccountScope;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.shape.TableArn;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The ARN of an export or import. {@code table} is the stored name. */
record ImportExportArn(String table, String id) {
    private static final Pattern FORM =
            Pattern.compile("arn:[^:]+:dynamodb:[^:]*:[^:]*:table/([^:/]+)/(export|import)/([^:/]+)");

    /** Parses the ARN of an "export" or "import". */
    static ImportExportArn parse(AccountScope scope, String arn, String kind) {
        Matcher matcher = FORM.matcher(arn);
        if (!matcher.matches()
                || !TableArn.isName(matcher.group(1))
                || !matcher.group(2).equals(kind)) {
            throw ApiError.validation("Invalid " + Character.toUpperCase(kind.charAt(0)) + kind.substring(1) + " ARN");
        }
        return new ImportExportArn(scope.accountIn(arn).qualify(matcher.group(1)), matcher.group(3));
    }
}
