package dev.tepui.cli.serve;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Evaluates the functions of a CloudFormation template that depend only on the region and on the defaults of its
 * parameters. Single use.
 */
final class TemplateDefaults {
    /** CloudFormation's limit, which also bounds the recursion. */
    private static final int CONDITIONS_MAX = 200;

    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^}]*)}");
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final JsonNode UNKNOWN = NODES.missingNode();

    private final Function<String, JsonNode> sections;
    private final String region;
    private final Map<String, JsonNode> conditions = new HashMap<>();

    /** {@code sections} returns a top-level member of the template, and is called once for each that is needed. */
    TemplateDefaults(Function<String, JsonNode> sections, String region) {
        Map<String, JsonNode> known = new HashMap<>();
        this.sections = name -> known.computeIfAbsent(name, sections);
        this.region = region;
    }

    /** The server's region. */
    String region() {
        return region;
    }

    /** The properties that a SAM template specifies for all its simple tables. */
    JsonNode globalsOfSimpleTables() {
        return evaluate(sections.apply("Globals").path("SimpleTable"));
    }

    /** Keeps the functions that it cannot evaluate. {@code AWS::NoValue} becomes a null node, or is removed. */
    JsonNode evaluate(JsonNode value) {
        if (value.isArray()) {
            return NODES.arrayNode()
                    .addAll(value.valueStream()
                            .map(this::evaluate)
                            .filter(element -> !element.isNull())
                            .toList());
        }
        if (!value.isObject()) {
            return value;
        }
        String function = value.size() == 1 ? value.fieldNames().next() : "";
        JsonNode result = call(function, value.path(function));
        if (!result.isMissingNode()) {
            return result;
        }
        ObjectNode members = NODES.objectNode();
        value.forEachEntry((name, member) -> members.set(name, name.startsWith("Fn::") ? member : evaluate(member)));
        return members.removeNulls();
    }

    private JsonNode call(String function, JsonNode argument) {
        return switch (function) {
            case "Ref" -> parameter(argument.asText());
            case "Condition" -> condition(argument.asText());
            case "Fn::If" -> {
                JsonNode holds = condition(argument.path(0).asText());
                yield holds.isBoolean() ? evaluate(argument.path(holds.booleanValue() ? 1 : 2)) : UNKNOWN;
            }
            case "Fn::Sub" -> argument.isTextual() ? substitute(argument.asText()) : UNKNOWN;
            case "Fn::Join" ->
                withTexts(
                        argument.path(1),
                        parts -> NODES.textNode(String.join(argument.path(0).asText(), parts)));
            case "Fn::FindInMap" -> withTexts(argument, this::findInMap);
            case "Fn::Equals" ->
                withTexts(argument, both -> NODES.booleanNode(Set.copyOf(both).size() == 1));
            case "Fn::Not" -> withTexts(argument, one -> NODES.booleanNode(one.contains("false")));
            case "Fn::And" -> withTexts(argument, all -> NODES.booleanNode(!all.contains("false")));
            case "Fn::Or" -> withTexts(argument, all -> NODES.booleanNode(all.contains("true")));
            default -> UNKNOWN;
        };
    }

    private JsonNode withTexts(JsonNode arguments, Function<List<String>, JsonNode> function) {
        JsonNode values = evaluate(arguments);
        return values.isArray() && values.valueStream().allMatch(JsonNode::isValueNode)
                ? function.apply(values.valueStream().map(JsonNode::asText).toList())
                : UNKNOWN;
    }

    private JsonNode parameter(String name) {
        if (name.equals("AWS::NoValue")) {
            return NODES.nullNode();
        }
        if (name.equals("AWS::Region")) {
            return NODES.textNode(region);
        }
        JsonNode parameter = sections.apply("Parameters").path(name);
        JsonNode value = parameter.path("Default");
        // The default of another type can be the name of a stored parameter.
        return !value.isValueNode()
                ? UNKNOWN
                : switch (parameter.path("Type").asText()) {
                    case "String", "Number" -> value;
                    case "CommaDelimitedList" ->
                        NODES.arrayNode()
                                .addAll(Stream.of(value.asText().split(","))
                                        .map(element -> NODES.textNode(element.strip()))
                                        .toList());
                    default -> UNKNOWN;
                };
    }

    /** The value of a condition; not a boolean if it cannot be evaluated. */
    JsonNode condition(String name) {
        if (conditions.putIfAbsent(name, UNKNOWN) == null && conditions.size() <= CONDITIONS_MAX) {
            conditions.put(name, evaluate(sections.apply("Conditions").path(name)));
        }
        return conditions.get(name);
    }

    private JsonNode findInMap(List<String> keys) {
        JsonNode found = sections.apply("Mappings");
        for (String key : keys) {
            found = found.path(key);
        }
        return found;
    }

    private JsonNode substitute(String text) {
        return PLACEHOLDER
                        .matcher(text)
                        .results()
                        .allMatch(name -> parameter(name.group(1)).isValueNode())
                ? NODES.textNode(PLACEHOLDER
                        .matcher(text)
                        .replaceAll(name -> Matcher.quoteReplacement(
                                parameter(name.group(1)).asText())))
                : UNKNOWN;
    }
}
