package dev.tepui.storage.model.policy;

import dev.tepui.storage.model.policy.Condition.Quantifier;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Parses an IAM policy. Every unsupported element is rejected with its location, because an ignored element could be
 * the one that protects a resource.
 */
final class PolicyReader {
    private static final String VERSION = "2012-10-17";
    private static final Set<String> VERSIONS = Set.of(VERSION, "2008-10-17");
    private static final String FOR_ALL = "ForAllValues:";
    private static final String FOR_ANY = "ForAnyValue:";
    private static final String IF_EXISTS = "IfExists";
    private static final String CONDITION = "Condition";
    private static final String PRINCIPAL = "Principal";

    private final BiFunction<Object, String, Principals> principals;
    private final Set<ConditionKey> usedKeys = EnumSet.noneOf(ConditionKey.class);
    private PatternReader patterns;

    /** {@code principalsOrNull} parses the element Principal, given its place. A session policy has no such element. */
    PolicyReader(BiFunction<Object, String, Principals> principalsOrNull) {
        principals = principalsOrNull;
    }

    Policy read(String json) {
        Map<String, Object> members = members(JsonTree.read(json), "The policy", Set.of("Version", "Id", "Statement"));
        String version = members.containsKey("Version") ? text(members.get("Version"), "Version") : "2008-10-17";
        if (!VERSIONS.contains(version)) {
            throw new PolicyException("Version: \"" + version + "\" is not supported; use " + VERSION);
        }
        patterns = new PatternReader(version.equals(VERSION), usedKeys::add);
        Object statement = members.get("Statement");
        List<?> all = statement instanceof List<?> list ? list : statement == null ? List.of() : List.of(statement);
        if (all.isEmpty()) {
            throw new PolicyException("The policy has no Statement");
        }
        List<Statement> statements = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (int i = 0; i < all.size(); i++) {
            statements.add(statement(all.get(i), "Statement[" + i + "]", names));
        }
        return new Policy(statements, usedKeys);
    }

    private Statement statement(Object value, String place, Set<String> names) {
        Map<String, Object> members = members(
                value,
                place,
                Set.of(
                        "Sid",
                        "Effect",
                        PRINCIPAL,
                        "NotPrincipal",
                        "Action",
                        "NotAction",
                        "Resource",
                        "NotResource",
                        CONDITION));
        if (members.containsKey("Sid") && !names.add(text(members.get("Sid"), place + ".Sid"))) {
            throw new PolicyException(place + ".Sid: another statement has the same Sid");
        }
        String effect = members.containsKey("Effect") ? text(members.get("Effect"), place + ".Effect") : "";
        if (!effect.equals("Allow") && !effect.equals("Deny")) {
            throw new PolicyException(place + ".Effect: must be Allow or Deny");
        }
        String actions = oneOf(members, "Action", "NotAction", place);
        String resources = oneOf(members, "Resource", "NotResource", place);
        return new Statement(
                effect.equals("Deny"),
                principals(members, place),
                each(members.get(actions), place + "." + actions, this::action),
                actions.startsWith("Not"),
                each(members.get(resources), place + "." + resources, text -> ArnPattern.ofResource(text, patterns)),
                resources.startsWith("Not"),
                conditions(members.get(CONDITION), place + "." + CONDITION));
    }

    private static String oneOf(Map<String, Object> members, String one, String other, String place) {
        if (members.containsKey(one) == members.containsKey(other)) {
            throw new PolicyException(place + ": must have " + one + " or " + other);
        }
        return members.containsKey(one) ? one : other;
    }

    private Pattern action(String text) {
        Pattern pattern = new PatternReader(false, usedKeys::add).wildcards(text);
        boolean isOfAnother = !text.regionMatches(true, 0, Actions.SERVICE, 0, Actions.SERVICE.length());
        if (!pattern.isAnything() && isOfAnother && principals == null && text.indexOf(':') > 0) {
            // A session policy may also cover other services, which evaluate it themselves.
            return pattern;
        }
        if (!Actions.matchesAny(pattern)) {
            throw new PolicyException("\"" + text + "\" is not a DynamoDB action");
        }
        return pattern;
    }

    private Principals principals(Map<String, Object> members, String place) {
        if (members.containsKey("NotPrincipal")) {
            throw new PolicyException(place + ".NotPrincipal: is not supported; use \"Principal\": \"*\" with the"
                    + " condition ArnNotEquals on aws:PrincipalArn");
        }
        if ((principals == null) == members.containsKey(PRINCIPAL)) {
            throw new PolicyException(place + ": "
                    + (principals != null ? "has no Principal" : "a session policy must not have a Principal"));
        }
        return principals != null ? principals.apply(members.get(PRINCIPAL), place + "." + PRINCIPAL) : Principals.ALL;
    }

    private List<Condition> conditions(Object valueOrNull, String place) {
        List<Condition> conditions = new ArrayList<>();
        if (valueOrNull != null) {
            members(valueOrNull, place, null).forEach((operator, keys) -> {
                String inside = place + "." + operator;
                members(keys, inside, null)
                        .forEach((key, values) -> conditions.add(condition(operator, key, values, inside + "." + key)));
            });
        }
        return conditions;
    }

    private Condition condition(String name, String keyName, Object values, String place) {
        KeyReference reference = KeyReference.named(keyName);
        if (reference == null) {
            throw new PolicyException(place + ": this condition key is not supported");
        }
        usedKeys.add(reference.key());
        if (name.equals("Null")) {
            List<Boolean> isAbsent = each(values, place, PolicyReader::truth);
            if (isAbsent.size() != 1) {
                throw new PolicyException(place + ": must be true or false");
            }
            return new Condition.Presence(reference, !isAbsent.get(0));
        }
        Quantifier quantifier =
                name.startsWith(FOR_ALL) ? Quantifier.ALL : name.startsWith(FOR_ANY) ? Quantifier.ANY : Quantifier.ONE;
        if (quantifier == Quantifier.ONE && reference.key().isList()) {
            throw new PolicyException(
                    place + ": this condition key is multivalued; use " + FOR_ALL + name + " or " + FOR_ANY + name);
        }
        boolean ifExists = name.endsWith(IF_EXISTS);
        Operator operator = Operator.named(name.substring(
                quantifier == Quantifier.ONE ? 0 : name.indexOf(':') + 1,
                name.length() - (ifExists ? IF_EXISTS.length() : 0)));
        if (operator == null) {
            throw new PolicyException(place + ": unknown operator " + name);
        }
        return new Condition.Comparison(
                reference,
                operator,
                quantifier,
                ifExists,
                each(values, place, text -> operator.wanted().read(text, patterns)));
    }

    private static boolean truth(String text) {
        if (!text.equalsIgnoreCase("true") && !text.equalsIgnoreCase("false")) {
            throw new PolicyException("must be true or false");
        }
        return Boolean.parseBoolean(text);
    }

    /** Parses one string or a list of strings. */
    static <T> List<T> each(Object value, String place, Function<String, T> read) {
        List<?> all = value instanceof List<?> list ? list : List.of(value);
        if (all.isEmpty()) {
            throw new PolicyException(place + ": is empty");
        }
        List<T> result = new ArrayList<>();
        for (Object one : all) {
            String text = text(one, place);
            try {
                result.add(read.apply(text));
            } catch (PolicyException wrong) {
                throw new PolicyException(place + ": " + wrong.getMessage());
            }
        }
        return result;
    }

    private static String text(Object value, String place) {
        if (value instanceof String text) {
            return text;
        }
        throw new PolicyException(place + ": must be a string");
    }

    /** Returns the members of an object and rejects unknown ones. A null {@code knownOrNull} allows all. */
    static Map<String, Object> members(Object value, String place, Set<String> knownOrNull) {
        if (!(value instanceof Map<?, ?> map)) {
            throw new PolicyException(place + ": must be an object");
        }
        Map<String, Object> members = new LinkedHashMap<>();
        map.forEach((name, member) -> members.put((String) name, member));
        for (String name : members.keySet()) {
            if (knownOrNull != null && !knownOrNull.contains(name)) {
                throw new PolicyException(place + ": has an unknown element " + name);
            }
        }
        return members;
    }
}
