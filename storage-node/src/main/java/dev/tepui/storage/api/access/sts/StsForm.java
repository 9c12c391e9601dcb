package dev.tepui.storage.api.access.sts;

import dev.tepui.storage.api.access.sts.StsException.Code;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** The parameters of a request to the token service. */
final class StsForm {
    private final Map<String, String> parameters = new LinkedHashMap<>();

    private StsForm() {}

    /** Parses a body. Rejects duplicate parameters, because another component might read the other value. */
    static StsForm parse(byte[] body) {
        StsForm form = new StsForm();
        for (String part : new String(body, StandardCharsets.UTF_8).split("&")) {
            if (!part.isEmpty()) {
                int equals = part.indexOf('=');
                String name = decode(equals < 0 ? part : part.substring(0, equals));
                String value = equals < 0 ? "" : decode(part.substring(equals + 1));
                if (form.parameters.put(name, value) != null) {
                    throw new StsException(
                            Code.VALIDATION_ERROR, "The parameter " + name + " is specified more than once");
                }
            }
        }
        return form;
    }

    private static String decode(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException malformed) {
            throw new StsException(Code.VALIDATION_ERROR, "The request is not form-encoded");
        }
    }

    Set<String> names() {
        return parameters.keySet();
    }

    /** Null if the parameter is missing or empty. */
    String optional(String name) {
        String value = parameters.get(name);
        return value == null || value.isEmpty() ? null : value;
    }

    String required(String name) {
        String value = optional(name);
        if (value == null) {
            throw new StsException(
                    Code.VALIDATION_ERROR,
                    "1 validation error detected: Value null at '" + Character.toLowerCase(name.charAt(0))
                            + name.substring(1) + "' failed to satisfy constraint: Member must not be null");
        }
        return value;
    }

    /**
     * The names of the parameters that consist of {@code LIST.member.N} and the suffix, in the order of the request.
     */
    List<String> members(String list, String suffix) {
        Pattern member = Pattern.compile(list + "\\.member\\.\\d+" + Pattern.quote(suffix));
        return parameters.keySet().stream().filter(member.asMatchPredicate()).toList();
    }

    /** The error for a parameter that violates a constraint of the API's model. */
    static StsException violation(String parameter, String constraint) {
        return new StsException(
                Code.VALIDATION_ERROR,
                "1 validation error detected: Value at '" + parameter + "' failed to satisfy constraint: Member must "
                        + constraint);
    }

    long number(String name, long otherwise, long min, long max) {
        String value = optional(name);
        if (value == null) {
            return otherwise;
        }
        // No number within the bounds has more digits.
        if (value.matches("[0-9]{1,9}")) {
            long number = Long.parseLong(value);
            if (number >= min && number <= max) {
                return number;
            }
        }
        throw new StsException(Code.VALIDATION_ERROR, name + " must be a number from " + min + " to " + max);
    }
}
