package dev.tepui.cli.serve;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.crd.definition.EffectiveDefinition;
import dev.tepui.crd.v1alpha1.SseSpecification;
import dev.tepui.crd.v1alpha1.TableSpec;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.node.standalone.DeclaredTable;
import dev.tepui.storage.node.standalone.DeclaredTable.RejectedException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/** Reads the table definitions of {@code --apply}, and translates them as the operator does. Single use. */
final class TableManifests {
    private static final String API_VERSION = "tepui.dev/v1alpha1";

    /** The Table of AWS Controllers for Kubernetes has the same spec. */
    private static final String ACK_API_VERSION = "dynamodb.services.k8s.aws/v1alpha1";

    private static final Set<String> RESOURCE_FIELDS = Set.of("apiVersion", "kind", "metadata", "spec", "status");

    /** The owner of all declared tables, in the place of a resource's UID. */
    private static final String OWNER = "tepui-serve";

    private final Consumer<String> notices;
    private final TableSpecParser parser = new TableSpecParser();
    private final Map<String, DeclaredTable> tables = new LinkedHashMap<>();

    /** {@code notices} receives a message for each resource or field that is ignored. */
    TableManifests(Consumer<String> notices) {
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
        try (Stream<Path> entries = Files.list(path)) {
            return entries.filter(file -> file.getFileName().toString().matches(".*\\.(yaml|yml|json)"))
                    .filter(Files::isRegularFile)
                    .sorted()
                    .toList();
        }
    }

    private void readFile(Path file) throws IOException {
        LoadSettings settings = LoadSettings.builder()
                .setLabel(file.toString())
                .setSchema(new CoreSchema())
                .setTagConstructors(AwsDefinitions.intrinsicFunctions())
                .build();
        try (InputStream in = Files.newInputStream(file)) {
            for (Object document : new Load(settings).loadAllFromInputStream(in)) {
                if (document != null) {
                    readDocument(file, document);
                }
            }
        } catch (YamlEngineException e) {
            throw new RejectedException(file.toString(), "invalid YAML: " + e.getMessage());
        }
    }

    private void readDocument(Path file, Object document) {
        if (!(document instanceof Map<?, ?> members) || members.containsKey("kind")) {
            readResource(file, document);
        } else if (members.get("Resources") instanceof Map<?, ?> resources) {
            resources.forEach((id, resource) -> readTemplateResource(file + ": " + id, String.valueOf(id), resource));
        } else {
            Object table = Stream.of(members.get("Table"), members.get("TableDescription"), members)
                    .filter(Map.class::isInstance)
                    .findFirst()
                    .orElseThrow();
            if (!((Map<?, ?>) table).containsKey("TableName")) {
                throw new RejectedException(
                        file.toString(),
                        "a document is not a table definition: it has no kind, TableName or Resources");
            }
            String source = file.toString();
            declare(source, parser.parseRequest(source, AwsDefinitions.ofApi((ObjectNode)
                    parser.checkedJson(source, table))));
        }
    }

    private void readTemplateResource(String source, String logicalId, Object resource) {
        if (resource instanceof Map<?, ?> members
                && members.get("Type") instanceof String type
                && AwsDefinitions.TYPES.contains(type)) {
            ObjectNode request =
                    AwsDefinitions.ofTemplate(source, logicalId, parser.checkedJson(source, resource), notices);
            declare(source, parser.parseRequest(source, request));
        }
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
        declare(source, parser.parse(source, resource.get("spec")));
    }

    private void declare(String source, TableSpec spec) {
        DeclaredTable other = tables.put(
                spec.getTableName(),
                new DeclaredTable(source, declaration(source, spec), kmsKey(spec.getSseSpecification())));
        if (other != null) {
            throw new RejectedException(
                    source, "the table " + spec.getTableName() + " is already declared in " + other.source());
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
        if (spec.getRestoreFrom() != null || spec.getRestoreInPlace() != null) {
            notices.accept(source + ": restoreFrom and restoreInPlace are ignored; no items are restored.");
        }
        // A production manifest names production endpoints, which must not receive test data.
        if (effective.streamSinks().filter(sinks -> !sinks.isEmpty()).isPresent()) {
            notices.accept(source + ": streamSinks: ignored; the server sends no changes to other services.");
        }
        if (spec.getMigration() != null) {
            notices.accept(source + ": migration: ignored; the server copies no items, and the table accepts writes.");
        }
        ObjectNode body = effective.definition().objectNode().put("resource", OWNER);
        body.set("definition", effective.definition());
        body.set("autoscaling", parser.toJson(effective.autoscaling()));
        return body.toString();
    }
}
