package dev.tepui.storage.model.identity;

/** Builds the ARNs of DynamoDB resources. */
public final class ResourceArns {
    private ResourceArns() {}

    /** Returns the ARN of a resource such as {@code bulk-operation/ID}. */
    public static String of(String region, Account account, String resource) {
        return "arn:aws:dynamodb:" + region + ":" + account.id() + ":" + resource;
    }

    /** Returns the ARN for a table's stored name, which a path such as {@code /index/by-date} may follow. */
    public static String ofTable(String region, String table) {
        return of(region, Account.of(table), "table/" + Account.localName(table));
    }
}
