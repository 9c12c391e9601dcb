package dev.tepui.storage.model.identity;

/** Builds the ARNs of DynamoDB resources. */
public final class ResourceArns {
    private ResourceArns() {}

    /** Returns the ARN of a resource such as {@code table/orders/index/by-date}. */
    public static String of(String region, String resource) {
        return "arn:aws:dynamodb:" + region + ":" + Principal.ACCOUNT + ":" + resource;
    }

    public static String ofTable(String region, String table) {
        return of(region, "table/" + table);
    }
}
