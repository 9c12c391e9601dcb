package dev.tepui.storage.wire.shape;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Validates and parses a table reference: a name, or an ARN {@code arn:PARTITION:dynamodb:REGION:ACCOUNT:table/NAME}.
 * {@code AccessGate} checks the ARN's region and account.
 */
public final class TableArn {
    private static final String PATTERN = "[a-zA-Z0-9_.-]+";

    /** The constraints on a table name. Source: DynamoDB's limits. */
    static final Shape.Constraints NAME = new Shape.Constraints(3, 255, Pattern.compile(PATTERN), PATTERN, null);

    /** The constraint on a name's characters, as error messages state it. */
    public static final String CHARACTERS = NAME.mustMatch();

    private static final String START = "arn:";
    private static final String TABLE = "table/";
    private static final int PARTS = 6;
    private static final int ACCOUNT_DIGITS = 12;
    private static final String FORMAT = "Valid ARN format is 'arn:<awsPartition>:<vendor>:<region>:<subscriber>:"
            + "resourceType/resourceName', where Resource name must have length less than or equal to 255, "
            + "Resource name must have length greater than or equal to 3, Resource name must satisfy regular "
            + "expression pattern: " + PATTERN;

    private TableArn() {}

    /** Returns whether a string starts like an ARN. */
    public static boolean isArn(String text) {
        return text.startsWith(START);
    }

    /** Returns whether a string is a valid table name or table ARN. */
    public static boolean isTable(String nameOrArn) {
        return isArn(nameOrArn) ? problem(nameOrArn) == null : isName(nameOrArn);
    }

    /** Returns whether a string is a valid table name. */
    public static boolean isName(String name) {
        if (name.length() < NAME.min() || name.length() > NAME.max()) {
            return false;
        }
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            boolean letter = c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z';
            if (!letter && !(c >= '0' && c <= '9') && c != '_' && c != '-' && c != '.') {
                return false;
            }
        }
        return true;
    }

    /** Returns the table name in an ARN, or null if it is not a valid table ARN. */
    public static String nameIn(String arn) {
        return problem(arn) == null ? arn.substring(arn.lastIndexOf('/') + 1) : null;
    }

    /** Returns DynamoDB's message for the first error in an ARN, or null. */
    public static String problem(String arn) {
        String[] parts = arn.split(":", -1);
        String name = parts.length == PARTS && parts[5].startsWith(TABLE) ? parts[5].substring(TABLE.length()) : "";
        if (name.length() < NAME.min() || name.length() > NAME.max() || name.contains("/")) {
            return FORMAT;
        }
        if (!"dynamodb".equals(parts[2])) {
            return "Invalid vendor code";
        }
        if (parts[3].isEmpty()) {
            return "Invalid AWS region";
        }
        if (!isName(name)) {
            return "Table name of ARN must satisfy regular expression pattern: " + PATTERN;
        }
        boolean isAccount =
                parts[4].length() == ACCOUNT_DIGITS && parts[4].chars().allMatch(c -> c >= '0' && c <= '9');
        return isAccount ? null : "Invalid subscriber ID";
    }

    /**
     * Returns the errors in an invalid name: first its length, then its characters.
     *
     * @param length the name's length, in the units that the caller counts
     */
    static List<String> problems(String name, int length) {
        List<String> problems = new ArrayList<>();
        if (length < NAME.min()) {
            problems.add(NAME.mustReach("length"));
        } else if (length > NAME.max()) {
            problems.add(NAME.mustNotExceed("length"));
        }
        if (!NAME.pattern().matcher(name).matches()) {
            problems.add(CHARACTERS);
        }
        return problems;
    }
}
