package dev.tepui.operator.desired;

import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.operator.naming.Annotations;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One attempt of an SDK request, in the form {@code id/2} that storage nodes use. The Table that a CreateTable request
 * creates records the attempt, so that a retry does not fail because the table exists.
 *
 * @param request the request ID, which is the same in all attempts
 * @param number the attempt number, which differs between attempts
 */
public record SdkAttempt(String request, long number) {
    private static final Pattern FORM = Pattern.compile("([0-9a-f-]{36})/([0-9]{1,10})");

    /** Returns empty if the text is null or does not identify an attempt. */
    public static Optional<SdkAttempt> parse(String textOrNull) {
        if (textOrNull == null) {
            return Optional.empty();
        }
        Matcher matcher = FORM.matcher(textOrNull);
        return matcher.matches()
                ? Optional.of(new SdkAttempt(matcher.group(1), Long.parseLong(matcher.group(2))))
                : Optional.empty();
    }

    /** Whether another attempt of the same request created the table. */
    public boolean isRetryFor(Table table) {
        Map<String, String> annotations = table.getMetadata().getAnnotations();
        return annotations != null
                && parse(annotations.get(Annotations.CREATED_BY_ATTEMPT))
                        .filter(made -> made.request().equals(request) && made.number() != number)
                        .isPresent();
    }

    /** Whether an earlier attempt of the same request created the table. */
    public boolean follows(Table table) {
        return isRetryFor(table)
                && parse(table.getMetadata().getAnnotations().get(Annotations.CREATED_BY_ATTEMPT))
                        .filter(made -> made.number() < number)
                        .isPresent();
    }

    /** Annotates a new table with this attempt as its creator. */
    public void recordOn(Table table, Optional<String> fence) {
        Map<String, String> annotations = new HashMap<>();
        annotations.put(Annotations.CREATED_BY_ATTEMPT, request + "/" + number);
        fence.ifPresent(text -> annotations.put(Annotations.CREATION_FENCE, text));
        table.getMetadata().setAnnotations(annotations);
    }
}
