package dev.tepui.storage.model.policy;

import java.util.ArrayList;
import java.util.List;

/** An ARN pattern in a policy. Its six parts are matched separately, so a wildcard never extends beyond its part. */
final class ArnPattern {
    private static final int PARTS = 6;
    private static final int REGION = 3;
    private static final int ACCOUNT = 4;

    /** Null when everything matches. */
    private final List<Pattern> parts;
    /** Whether region and account are ignored, so that policies from AWS work unchanged. */
    private final boolean ofAnyAccount;

    private ArnPattern(List<Pattern> parts, boolean ofAnyAccount) {
        this.parts = parts;
        this.ofAnyAccount = ofAnyAccount;
    }

    /** Parses a resource ARN, ignoring its region and account. {@code *} matches every resource. */
    static ArnPattern ofResource(String text, PatternReader reader) {
        return read(text, reader, true);
    }

    /** Parses the ARN value of a condition. */
    static ArnPattern ofValue(String text, PatternReader reader) {
        return read(text, reader, false);
    }

    private static ArnPattern read(String text, PatternReader reader, boolean ofAnyAccount) {
        if (text.equals("*")) {
            return new ArnPattern(null, ofAnyAccount);
        }
        List<String> texts = reader.parts(text, PARTS);
        if (texts.size() < PARTS || !texts.get(0).equals("arn")) {
            throw new PolicyException(
                    "\"" + text + "\" is not an ARN such as arn:aws:dynamodb:REGION:ACCOUNT:table/NAME");
        }
        List<Pattern> parts = new ArrayList<>();
        texts.forEach(part -> parts.add(reader.wildcards(part)));
        return new ArnPattern(parts, ofAnyAccount);
    }

    /**
     * Whether the last part can match {@code resource}, or {@code resource} followed by a slash and more. Variables
     * match anything.
     */
    boolean canBeginWith(String resource) {
        return parts == null
                || parts.get(PARTS - 1).canBeginWith(resource, true)
                || parts.get(PARTS - 1).canBeginWith(resource + "/", false);
    }

    /** Whether an ARN matches the pattern. */
    boolean matches(String arn, PolicyRequest.Keys keys) {
        if (parts == null) {
            return true;
        }
        int begin = 0;
        for (int i = 0; i < PARTS; i++) {
            int end = i == PARTS - 1 ? arn.length() : arn.indexOf(':', begin);
            if (end < 0) {
                return false;
            }
            boolean counts = !ofAnyAccount || i != REGION && i != ACCOUNT;
            if (counts && !parts.get(i).matches(arn.substring(begin, end), false, keys)) {
                return false;
            }
            begin = end + 1;
        }
        return true;
    }
}
