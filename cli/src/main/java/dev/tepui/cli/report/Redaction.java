package dev.tepui.cli.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Removes what can hold secrets or item data from resources and logs; pure. */
final class Redaction {
    static final String REDACTED = "REDACTED";

    /** Free-form fields. A policy can list item keys. */
    private static final Set<String> OPAQUE =
            Set.of("args", "command", "options", "volumeAttributes", "binaryData", "resourcePolicy");

    private static final Pattern OWN_VARIABLE =
            Pattern.compile("(?!.*(SECRET|TOKEN|PASSWORD|KEY|CREDENTIAL))TEPUI_\\w+");

    /** Other annotations are free-form, and kubectl keeps a copy of the whole manifest in one. */
    private static final Pattern OWN_ANNOTATION =
            Pattern.compile("(tepui\\.dev|services\\.k8s\\.aws|(pv|volume|deployment)\\.kubernetes\\.io)/.*");

    /** Audit records have item keys. The field is at their end, so it also marks a record that lost its start. */
    private static final Pattern AUDIT_RECORD = Pattern.compile("\"(eventSource|eventID|requestParameters)\":");

    /** The JVM prints the options that it finds in the environment. */
    private static final Pattern JVM_OPTIONS = Pattern.compile("(Picked up \\w+:).*");

    /** Keeps the scheme, host and port. Webhooks have their secret in the path or the query. */
    private static final Pattern URL =
            Pattern.compile("(?i)\\b(https?://)(?:[^\\s\"/?#]*@)?([^\\s\"/?#\\\\]*)([/?#][^\\s\"\\\\]+)?");

    private static final Pattern KEY_ID_OR_TOKEN =
            Pattern.compile("\\b(A[KS]IA[A-Z0-9]{16,}|eyJ[\\w-]+\\.[\\w-]+\\.[\\w-]*)");

    private Redaction() {}

    /** Returns a redacted copy of a resource, or of a list of them. */
    static JsonNode ofResource(JsonNode node) {
        if (node.isTextual()) {
            return TextNode.valueOf(node.asText().lines().map(Redaction::ofLine).collect(Collectors.joining("\n")));
        }
        if (node.isArray()) {
            ArrayNode copy = JsonNodeFactory.instance.arrayNode();
            node.forEach(element -> copy.add(ofResource(element)));
            return copy;
        }
        if (!node.isObject()) {
            return node;
        }
        ObjectNode copy = JsonNodeFactory.instance.objectNode();
        node.properties().forEach(field -> copy.set(field.getKey(), ofField(node, field.getKey(), field.getValue())));
        copy.remove("managedFields");
        return copy;
    }

    private static JsonNode ofField(JsonNode parent, String name, JsonNode value) {
        return switch (name) {
            case "annotations", "podAnnotations" -> keeping(OWN_ANNOTATION, value);
            case "data" -> keeping(OWN_VARIABLE, value);
            // Environment variables, tags and HTTP headers.
            case "value" ->
                keepIf(OWN_VARIABLE.matcher(parent.path("name").asText()).matches(), value);
            default -> keepIf(!OPAQUE.contains(name), value);
        };
    }

    private static JsonNode keeping(Pattern names, JsonNode map) {
        ObjectNode copy = JsonNodeFactory.instance.objectNode();
        map.properties()
                .forEach(entry -> copy.set(
                        entry.getKey(), keepIf(names.matcher(entry.getKey()).matches(), entry.getValue())));
        return copy;
    }

    private static JsonNode keepIf(boolean harmless, JsonNode value) {
        return harmless ? ofResource(value) : TextNode.valueOf(REDACTED);
    }

    static boolean isAuditRecord(String line) {
        return AUDIT_RECORD.matcher(line).find();
    }

    /** Redacts one line of a log, a thread dump or a message. */
    static String ofLine(String line) {
        if (isAuditRecord(line)) {
            return REDACTED;
        }
        String text = JVM_OPTIONS.matcher(line).replaceAll("$1 " + REDACTED);
        text = URL.matcher(text).replaceAll(url -> url.group(3) == null ? "$1$2" : "$1$2/" + REDACTED);
        return KEY_ID_OR_TOKEN.matcher(text).replaceAll(REDACTED);
    }
}
