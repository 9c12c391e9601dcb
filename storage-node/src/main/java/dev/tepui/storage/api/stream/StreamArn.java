package dev.tepui.storage.api.stream;

import dev.tepui.storage.api.operation.AccountScope;
import dev.tepui.storage.model.identity.ResourceArns;
import dev.tepui.storage.wire.error.ApiError;

/**
 * The ARN of a stream. {@code table} is the stored name.
 *
 * @param label see {@link dev.tepui.storage.model.table.TableStream}
 */
public record StreamArn(String table, String label) implements Comparable<StreamArn> {

    /** Parses an ARN of a request, and rejects a value that is not the ARN of a stream. */
    public static StreamArn of(AccountScope scope, String arn) {
        String[] parts = arn.split(":", 6);
        String[] path = parts.length == 6 ? parts[5].split("/", -1) : new String[0];
        boolean valid = path.length == 4
                && parts[0].equals("arn")
                && parts[2].equals("dynamodb")
                && path[0].equals("table")
                && path[2].equals("stream");
        if (!valid) {
            throw ApiError.validation("Invalid StreamArn");
        }
        return new StreamArn(scope.accountIn(arn).qualify(path[1]), path[3]);
    }

    /** Orders by table, then by creation time. */
    @Override
    public int compareTo(StreamArn other) {
        int byTable = table.compareTo(other.table);
        return byTable != 0 ? byTable : label.compareTo(other.label);
    }

    /** The ARN in a region. */
    public String in(String region) {
        return tableIn(region) + "/stream/" + label;
    }

    /** The ARN of the stream's table in a region. */
    public String tableIn(String region) {
        return ResourceArns.ofTable(region, table);
    }
}
