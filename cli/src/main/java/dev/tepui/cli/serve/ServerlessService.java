package dev.tepui.cli.serve;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.cli.serve.ServerlessVariables.Unresolved;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.node.standalone.DeclaredTable.RejectedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The CloudFormation template of a {@code serverless.yml}, as version 3.40 of the Serverless Framework assembles it. Of
 * the resources that are not tables, only the type is read. Single use.
 */
final class ServerlessService {
    /** A resource that is a table. {@code source} names it and the files that define it. */
    record TableResource(String source, String logicalId, JsonNode resource) {}

    private final Path file;
    private final TableSpecParser parser;
    private final Consumer<String> notices;
    private final ServerlessVariables variables;

    /** The elements of {@code resources}, which later ones amend. */
    private final List<Object> templates;

    ServerlessService(Path file, Map<?, ?> service, TableSpecParser parser, Consumer<String> notices) {
        this.file = file;
        this.parser = parser;
        this.notices = notices;
        variables = new ServerlessVariables(file, service, ServerlessService::read);
        Object resources = variables.member(service, "resources");
        templates = IntStream.range(0, resources instanceof List<?> list ? list.size() : 1)
                .mapToObj(i -> resources instanceof List ? variables.member(resources, i) : resources)
                .map(template -> required("resources", template))
                .toList();
    }

    /** Null unless the file is YAML or JSON and exists. */
    private static Object read(Path included) {
        if (!included.toString().matches(".*\\.(yaml|yml|json)") || !Files.isRegularFile(included)) {
            return null;
        }
        try {
            return DefinitionFile.read(included).stream().findFirst().orElse(null);
        } catch (IOException e) {
            throw new RejectedException(included.toString(), "cannot read the file: " + FailureText.of(e));
        }
    }

    /** A top-level member of the template. */
    JsonNode section(String name) {
        return merged(file + ": " + name, members(templates, name));
    }

    List<TableResource> tables() {
        Map<Object, List<Object>> extensions = sectionsById("extensions");
        List<TableResource> tables = new ArrayList<>();
        sectionsById("Resources").forEach((id, sections) -> {
            if (isTable(id, sections)) {
                List<Object> parts = members(sections, id);
                List<Object> extending = members(extensions.getOrDefault(id, List.of()), id);
                String source = sourceOf(parts, extending) + ": " + id;
                JsonNode resource = merged(source, parts);
                extend(source, resource, merged(source, extending));
                tables.add(new TableResource(source, String.valueOf(id), resource));
            }
        });
        return tables;
    }

    /** For each logical ID, the sections of that name that have it. */
    private Map<Object, List<Object>> sectionsById(String name) {
        Map<Object, List<Object>> sections = new LinkedHashMap<>();
        for (Object section : members(templates, name)) {
            if (required(name, section) instanceof Map<?, ?> resources) {
                resources
                        .keySet()
                        .forEach(id -> sections.computeIfAbsent(id, first -> new ArrayList<>())
                                .add(section));
            }
        }
        return sections;
    }

    private boolean isTable(Object id, List<Object> sections) {
        String problem = null;
        for (Object section : sections.reversed()) {
            try {
                Object type = variables.member(variables.member(section, id), "Type");
                if (type instanceof String name) {
                    return AwsDefinitions.TYPES.contains(name);
                }
                problem = type instanceof Unresolved ? "the server cannot evaluate the variable " + type : problem;
            } catch (RejectedException unreadable) {
                problem = unreadable.getMessage();
            }
        }
        if (problem != null) {
            notices.accept(variables.fileOf(sections.getFirst()) + ": " + id
                    + ": ignored, because its type is unknown: " + problem);
        }
        return false;
    }

    private String sourceOf(List<Object> parts, List<Object> extending) {
        return List.of(parts, extending).stream()
                .flatMap(List::stream)
                .map(part -> part instanceof Unresolved unresolved ? unresolved.file() : variables.fileOf(part))
                .distinct()
                .map(Path::toString)
                .collect(Collectors.joining(", "));
    }

    /** An extension replaces whole properties and attributes. */
    private static void extend(String source, JsonNode resource, JsonNode extension) {
        TemplateTable.requireResolved(source, "the resource", resource);
        TemplateTable.requireResolved(source, "its extension", extension);
        extension.forEachEntry((name, value) -> {
            if (resource.get(name) instanceof ObjectNode present && value instanceof ObjectNode members) {
                present.setAll(members);
            } else if (resource instanceof ObjectNode attributes) {
                attributes.set(name, value);
            }
        });
    }

    private List<Object> members(List<Object> containers, Object key) {
        return containers.stream()
                .map(container -> variables.member(container, key))
                .filter(Objects::nonNull)
                .toList();
    }

    private static Object required(String name, Object value) {
        if (value instanceof Unresolved(String variable, Path in)) {
            throw new RejectedException(
                    in.toString(),
                    name + " uses the variable " + variable + ", which the server cannot evaluate. Replace it with a"
                            + " value");
        }
        return value;
    }

    private JsonNode merged(String source, List<Object> parts) {
        return parts.stream()
                .map(part -> parser.checkedJson(source, variables.expand(part)))
                .reduce(MissingNode.getInstance(), ServerlessService::merge);
    }

    /** Merges maps by key and lists by position, and may modify the first argument. */
    private static JsonNode merge(JsonNode earlier, JsonNode later) {
        if (earlier instanceof ObjectNode map && later.isObject()) {
            later.forEachEntry((name, value) -> map.set(name, merge(map.path(name), value)));
            return map;
        }
        if (earlier instanceof ArrayNode list && later.isArray()) {
            for (int i = 0; i < later.size(); i++) {
                if (i < list.size()) {
                    list.set(i, merge(list.get(i), later.get(i)));
                } else {
                    list.add(later.get(i));
                }
            }
            return list;
        }
        return later;
    }
}
