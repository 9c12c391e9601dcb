package dev.tepui.storage.wire.json;

import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.shape.Structure;
import dev.tepui.storage.wire.shape.TableArn;

/** Reads the local name of a table from a name or an ARN. {@code AccountScope} turns it into the stored name. */
public final class TableName {
    private TableName() {}

    /** Resolves the request's TableName. */
    public static String of(Structure request) {
        return resolve(request.string("TableName"));
    }

    /** Resolves a name or ARN. An ARN that is not a table ARN is returned as a name, which matches no table. */
    public static String resolve(String nameOrArn) {
        String name = TableArn.isArn(nameOrArn) ? TableArn.nameIn(nameOrArn) : null;
        return name == null ? nameOrArn : name;
    }

    /** Resolves the ResourceArn of a tagging operation. */
    public static String ofResource(String arn) {
        String name = TableArn.isArn(arn) ? TableArn.nameIn(arn) : null;
        if (name == null) {
            throw ApiError.validation("Invalid TableArn: Invalid ResourceArn provided as input " + arn);
        }
        return name;
    }

    /** Returns whether the string is a valid table name. */
    public static boolean isValid(String name) {
        return TableArn.isName(name);
    }
}
