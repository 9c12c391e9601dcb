package dev.tepui.cli.serve;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Resolves the variables of a {@code serverless.yml} from it and the files that it includes, as for a deployment
 * without options and environment variables. Single use.
 */
final class ServerlessVariables {
    /** The function that stands for a value whose variable cannot be resolved. Its argument is the variable. */
    static final String UNRESOLVED = "Fn::UnresolvedVariable";

    /** An innermost variable. CloudFormation's placeholders, such as {@code ${AWS::Region}}, do not match. */
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{\\s*([a-z]\\w*(?:\\(|:(?!:))[^{}]*)}");

    private static final Pattern ALTERNATIVE = Pattern.compile("'([^']*)'|\"([^\"]*)\"|[^,\\s]+");

    private static final Pattern FILE = Pattern.compile("file\\(['\"]?([^)'\"]+)['\"]?\\)(?::(.+))?");

    /** Variables can refer to each other in a cycle, or grow exponentially. */
    private static final int DEPTH_MAX = 20;

    private static final int VARIABLES_MAX = 10_000;

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private final Function<String, JsonNode> sections;
    private final Function<String, JsonNode> reader;
    private final Map<String, JsonNode> files = new HashMap<>();
    private int variables;

    /** {@code sections} returns a top-level member of the file, and {@code reader} the content of another file. */
    ServerlessVariables(Function<String, JsonNode> sections, Function<String, JsonNode> reader) {
        this.reader = reader;
        this.sections = sections;
    }

    JsonNode resolve(JsonNode value) {
        return resolve(value, 0);
    }

    private JsonNode resolve(JsonNode value, int depth) {
        if (value.isArray()) {
            return NODES.arrayNode()
                    .addAll(value.valueStream()
                            .map(element -> resolve(element, depth))
                            .toList());
        }
        if (value.isObject() && !value.has(UNRESOLVED)) {
            ObjectNode members = NODES.objectNode();
            value.forEachEntry((name, member) -> members.set(name, resolve(member, depth)));
            return members;
        }
        return value.isTextual() ? resolveText(value.asText(), depth) : value;
    }

    private JsonNode resolveText(String original, int depth) {
        String text = original;
        for (Matcher variable = VARIABLE.matcher(text); variable.find(); variable.reset(text)) {
            JsonNode value = depth < DEPTH_MAX && ++variables <= VARIABLES_MAX
                    ? firstOf(variable.group(1), depth + 1)
                    : NODES.missingNode();
            if (value.has(UNRESOLVED)
                    || !value.isMissingNode() && variable.group().equals(text)) {
                return value;
            }
            if (!value.isValueNode()) {
                return NODES.objectNode().put(UNRESOLVED, variable.group());
            }
            String before = text.substring(0, variable.start());
            boolean isFallback = before.lastIndexOf("${") > before.lastIndexOf('}')
                    && before.strip().endsWith(",");
            text = before + (isFallback ? "'" + value.asText() + "'" : value.asText()) + text.substring(variable.end());
        }
        return NODES.textNode(text);
    }

    private JsonNode firstOf(String alternatives, int depth) {
        for (Matcher one = ALTERNATIVE.matcher(alternatives); one.find(); ) {
            String quoted = one.group(1) == null ? one.group(2) : one.group(1);
            JsonNode value = quoted == null ? valueOf(one.group(), depth) : NODES.textNode(quoted);
            if (!value.isMissingNode() && !value.isNull()) {
                return value;
            }
        }
        return NODES.missingNode();
    }

    private JsonNode valueOf(String address, int depth) {
        Matcher file = FILE.matcher(address);
        if (file.matches()) {
            JsonNode content = files.computeIfAbsent(file.group(1), reader);
            return file.group(2) == null ? resolve(content, depth) : at(content::path, file.group(2), depth);
        }
        String name = address.substring(address.indexOf(':') + 1);
        if (address.equals("sls:stage") || address.equals("self:provider.stage")) {
            return orDefault(at("provider.stage", depth), "dev");
        }
        if (address.equals("aws:region") || address.equals("self:provider.region")) {
            return orDefault(at("provider.region", depth), "us-east-1");
        }
        if (address.startsWith("param:")) {
            String places = "self:params.%1$s.%2$s, self:stages.%1$s.params.%2$s,";
            return firstOf(
                    places.formatted(valueOf("sls:stage", depth).asText(), name) + places.formatted("default", name),
                    depth);
        }
        if (address.startsWith("self:")) {
            JsonNode value = at(name, depth);
            return name.equals("service") && value.has("name") ? value.get("name") : value;
        }
        return address.matches("\\d+|true|false") ? NODES.textNode(address) : NODES.missingNode();
    }

    private static JsonNode orDefault(JsonNode value, String fallback) {
        return value.isMissingNode() ? NODES.textNode(fallback) : value;
    }

    private JsonNode at(String path, int depth) {
        return at(sections, path, depth);
    }

    private JsonNode at(Function<String, JsonNode> root, String path, int depth) {
        String[] steps = path.split("\\.", -1);
        JsonNode value = root.apply(steps[0]);
        for (int i = 1; i < steps.length; i++) {
            JsonNode parent = value.isTextual() ? resolve(value, depth) : value;
            value = parent.has(UNRESOLVED) ? parent : parent.path(steps[i]);
        }
        return resolve(value, depth);
    }
}
