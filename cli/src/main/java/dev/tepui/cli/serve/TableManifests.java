package dev.tepui.cli.serve;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.crd.definition.EffectiveDefinition;
import dev.tepui.crd.v1alpha1.SseSpecification;
import dev.tepui.crd.v1alpha1.TableSpec;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.node.standalone.DeclaredTable;
import dev.tepui.storage.node.standalone.DeclaredTable.RejectedException;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Reads the table definitions of {@code --apply}, and translates them as the operator does. Single use. */
final class TableManifests {
    private static final String API_VERSION = "tepui.dev/v1alpha1";

    /** The Table of AWS Controllers for Kubernetes has the same spec. */
    private static final String ACK_API_VERSION = "dynamodb.services.k8s.aws/v1alpha1";

    private static final Set<String> RESOURCE_FIELDS = Set.of("apiVersion", "kind", "metadata", "spec", "status");

    /** The owner of all declared tables, in the place of a resource's UID. */
    private static final String OWNER = "tepui-serve";

    private final String region;
    private final Consumer<String> notices;
    private final TableSpecParser parser = new TableSpecParser();
    private final Map<String, DeclaredTable> tables = new LinkedHashMap<>();

    /** {@code notices} receives a message for each resource or field that is ignored. */
    TableManifests(String region, Consumer<String> notices) {
        this.region = region;
        this.notices = notices;
    }

    /** Reads files and directories; throws {@link RejectedException} for the first problem. */
    List<DeclaredTable> read(List<Path> paths) {
        for (Path path : paths) {
            try {
                for (Path file : files(path)) {
                    readFile(file);
                }
            } catch (IOException e) {
                throw new RejectedException(path.toString(), "cannot read the manifests: " + FailureText.of(e));
            }
        }
        if (tables.isEmpty()) {
            notices.accept("found no Table in " + paths);
        }
        return List.copyOf(tables.values());
    }

    /** Like {@code kubectl apply -f}, ignores subdirectories and files with other extensions. */
    private static List<Path> files(Path path) throws IOException {
        if (!Files.exists(path)) {
            throw new RejectedException(path.toString(), "no such file or directory");
        }
        if (!Files.isDirectory(path)) {
            return List.of(path);
        }
        // The CDK marks its output with this file, and writes each stage to a subdirectory.
        boolean isOfCdk = Files.isRegularFile(path.resolve("cdk.out"));
        String names = isOfCdk ? "(assembly-[^/]*/)?[^/]*\\.template\\.json" : ".*\\.(yaml|yml|json)";
        try (Stream<Path> entries = Files.walk(path, isOfCdk ? 2 : 1, FileVisitOption.FOLLOW_LINKS)) {
            return entries.filter(file -> path.relativize(file).toString().matches(names))
                    .filter(Files::isRegularFile)
                    .sorted()
                    .toList();
        }
    }

    private void readFile(Path file) throws IOException {
        for (Object document : DefinitionFile.read(file)) {
            readDocument(file, document);
        }
    }

    private void readDocument(Path file, Object document) {
        if (!(document instanceof Map<?, ?> members) || members.containsKey("kind")) {
            readResource(file, document);
        } else if (members.get("Resources") instanceof Map<?, ?> resources) {
            TemplateDefaults defaults =
                    new TemplateDefaults(name -> parser.checkedJson(file + ": " + name, members.get(name)), region);
            resources.forEach((id, resource) -> {
                if (resource instanceof Map<?, ?> fields
                        && fields.get("Type") instanceof String type
                        && AwsDefinitions.TYPES.contains(type)) {
                    String source = file + ": " + id;
                    readTemplateTable(source, String.valueOf(id), parser.checkedJson(source, resource), defaults);
                }
            });
        } else if (members.containsKey("service")) {
            ServerlessService service = new ServerlessService(file, members, parser, notices);
            TemplateDefaults defaults = new TemplateDefaults(service::section, region);
            service.tables()
                    .forEach(table -> readTemplateTable(table.source(), table.logicalId(), table.resource(), defaults));
        } else if (members.get("DataModel") instanceof List<?> model) {
            for (JsonNode table : parser.checkedJson(file.toString(), model)) {
                String source = file + ": " + table.path("TableName").asText();
                declare(
                        source,
                        parser.parseRequest(source, WorkbenchModel.request(table)),
                        WorkbenchModel.items(table));
            }
        } else {
            readApiTable(file.toString(), members);
        }
    }

    private void readApiTable(String source, Map<?, ?> document) {
        Map<?, ?> table = Stream.of(document.get("Table"), document.get("TableDescription"), document)
                .filter(Map.class::isInstance)
                .map(Map.class::cast)
                .findFirst()
                .orElseThrow();
        if (!table.containsKey("TableName")) {
            throw new RejectedException(
                    source,
                    "a document is not a table definition: it has no kind, TableName, Resources, service or DataModel");
        }
        boolean isDescription =
                !document.containsKey("TableName") || table.containsKey("TableStatus") || table.containsKey("TableArn");
        ObjectNode members = (ObjectNode) parser.checkedJson(source, table);
        declare(
                source,
                parser.parseRequest(source, AwsDefinitions.ofApi(source, members, isDescription, notices)),
                List.of());
    }

    private void readTemplateTable(String source, String logicalId, JsonNode resource, TemplateDefaults defaults) {
        if (resource.path("Condition").isTextual()) {
            String name = resource.get("Condition").asText();
            JsonNode holds = defaults.condition(name);
            if (holds.isBoolean() && !holds.booleanValue()) {
                notices.accept(source + ": skipped, because the condition " + name + " is false.");
                return;
            }
            if (!holds.isBoolean()) {
                notices.accept(source + ": the condition " + name + " cannot be evaluated from the defaults of the"
                        + " parameters, so the table is created.");
            }
        }
        ObjectNode request = new TemplateTable(source, defaults, notices).request(logicalId, resource);
        declare(source, parser.parseRequest(source, request), List.of());
    }

    private void readResource(Path file, Object document) {
        if (!(document instanceof Map<?, ?> resource) || !(resource.get("kind") instanceof String kind)) {
            throw new RejectedException(file.toString(), "a document is not a Kubernetes resource: it has no kind");
        }
        Object name = resource.get("metadata") instanceof Map<?, ?> metadata ? metadata.get("name") : null;
        String source = file + ": " + kind + (name instanceof String text ? " " + text : "");
        String version = resource.get("apiVersion") instanceof String text ? text : "";
        if (kind.equals("List") && resource.get("items") instanceof List<?> items) {
            // One level only, because a YAML alias can make a list contain itself.
            items.stream()
                    .filter(item -> item instanceof Map<?, ?> map && "List".equals(map.get("kind")))
                    .findAny()
                    .ifPresent(nested -> {
                        throw new RejectedException(source, "a List must not contain a List");
                    });
            items.forEach(item -> readResource(file, item));
        } else if (!kind.equals("Table")) {
            notices.accept(source + ": ignored, because only the kind Table is applied");
        } else if (version.equals(API_VERSION) || version.equals(ACK_API_VERSION)) {
            readTable(source, resource);
        } else if (version.isEmpty() || version.startsWith("tepui.dev/")) {
            throw new RejectedException(source, "apiVersion must be " + API_VERSION);
        } else {
            notices.accept(source + ": ignored, because its apiVersion is not " + API_VERSION);
        }
    }

    private void readTable(String source, Map<?, ?> resource) {
        for (Object field : resource.keySet()) {
            if (!(field instanceof String name && RESOURCE_FIELDS.contains(name))) {
                throw new RejectedException(source, "unknown field " + (field instanceof String name ? name : "name"));
            }
        }
        declare(source, parser.parse(source, resource.get("spec")), List.of());
    }

    private void declare(String source, TableSpec spec, List<String> items) {
        DeclaredTable other = tables.put(
                spec.tableName,
                new DeclaredTable(source, declaration(source, spec), kmsKey(spec.sseSpecification), items));
        if (other != null) {
            throw new RejectedException(
                    source, "the table " + spec.tableName + " is already declared in " + other.source());
        }
    }

    private static String kmsKey(SseSpecification wantedOrNull) {
        return wantedOrNull == null || !Boolean.TRUE.equals(wantedOrNull.enabled())
                ? null
                : Objects.requireNonNullElse(wantedOrNull.kmsMasterKeyID(), "alias/aws/dynamodb");
    }

    private String declaration(String source, TableSpec spec) {
        EffectiveDefinition effective = EffectiveDefinition.of(spec);
        effective.advice().forEach(advice -> notices.accept(source + ": " + advice.message()));
        if (effective.definition().remove("Replicas") != null) {
            notices.accept(source + ": tableReplicas: ignored, because the server has only one region.");
        }
        if (kmsKey(spec.sseSpecification) != null) {
            notices.accept(source + ": sseSpecification: the server encrypts nothing.");
        }
        if (effective.hasPolicy()) {
            notices.accept(source + ": resourcePolicy: the server enforces no policy.");
        }
        if (spec.restoreFrom != null || spec.restoreInPlace != null) {
            notices.accept(source + ": restoreFrom and restoreInPlace are ignored; no items are restored.");
        }
        // A production manifest names production endpoints, which must not receive test data.
        if (effective.streamSinks().filter(sinks -> !sinks.isEmpty()).isPresent()) {
            notices.accept(source + ": streamSinks: ignored; the server sends no changes to other services.");
        }
        if (spec.migration != null) {
            notices.accept(source + ": migration: ignored; the server copies no items, and the table accepts writes.");
        }
        ObjectNode body = effective.definition().objectNode().put("resource", OWNER);
        body.set("definition", effective.definition());
        body.set("autoscaling", parser.toJson(effective.autoscaling()));
        return body.toString();
    }
}
