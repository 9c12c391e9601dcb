package dev.tepui.storage.api.access.sts;

import dev.tepui.storage.api.access.sts.StsException.Code;
import dev.tepui.storage.model.identity.RoleChain.SessionTag;
import dev.tepui.storage.model.policy.ConditionKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Reads the session tags of an AssumeRole request, by the rules of the IAM User Guide. Pure. */
final class SessionTags {
    private static final int TAGS_MAX = 50;
    private static final String CHARACTERS = "[\\p{L}\\p{Z}\\p{N}_.:/=+\\-@]";
    private static final Pattern KEY = Pattern.compile(CHARACTERS + "{1,128}");
    private static final Pattern VALUE = Pattern.compile(CHARACTERS + "{0,256}");

    private SessionTags() {}

    /** Returns the caller's transitive tags followed by those of the request, or throws {@link StsException}. */
    static List<SessionTag> of(StsForm form, List<SessionTag> ofCaller) {
        List<String> keyParameters = form.members("Tags", ".Key");
        if (keyParameters.size() > TAGS_MAX) {
            throw StsForm.violation("tags", "have length less than or equal to " + TAGS_MAX);
        }
        if (form.members("Tags", ".Value").size() != keyParameters.size()) {
            throw StsForm.violation("tags", "have a key and a value");
        }
        Set<String> transitive = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        form.members("TransitiveTagKeys", "").forEach(name -> transitive.add(form.required(name)));
        List<SessionTag> tags = new ArrayList<>(
                ofCaller.stream().filter(SessionTag::isTransitive).toList());
        for (String parameter : keyParameters) {
            String key = form.required(parameter);
            checkKey(key, tags);
            tags.add(new SessionTag(key, value(form, parameter.replace(".Key", ".Value")), transitive.contains(key)));
        }
        tags.forEach(tag -> transitive.remove(tag.key()));
        if (!transitive.isEmpty()) {
            throw invalid("The specified transitive tag key must be included in the requested tags.");
        }
        return tags;
    }

    private static void checkKey(String key, List<SessionTag> earlier) {
        if (!KEY.matcher(key).matches()) {
            throw StsForm.violation(
                    "tags.member.key",
                    "have 1 to 128 characters and satisfy regular expression pattern: " + CHARACTERS + "+");
        }
        if (ConditionKey.isDerivedTag(key) || key.toLowerCase(Locale.ROOT).startsWith("aws:")) {
            throw invalid(
                    "The tag key " + key + " is reserved. Use a key that begins with neither kubernetes- nor aws:");
        }
        if (earlier.stream().anyMatch(tag -> tag.key().equalsIgnoreCase(key))) {
            throw invalid("Duplicate tag keys found: " + key + ". Tag keys are case insensitive, "
                    + "and a transitive tag of an earlier session cannot be replaced.");
        }
    }

    private static String value(StsForm form, String parameter) {
        String value =
                form.names().contains(parameter) && form.optional(parameter) == null ? "" : form.required(parameter);
        if (!VALUE.matcher(value).matches()) {
            throw StsForm.violation(
                    "tags.member.value",
                    "have at most 256 characters and satisfy regular expression pattern: " + CHARACTERS + "*");
        }
        return value;
    }

    private static StsException invalid(String message) {
        return new StsException(Code.INVALID_PARAMETER_VALUE, message);
    }
}
