package dev.tepui.cli.serve;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.tepui.storage.node.standalone.DeclaredTable.RejectedException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.snakeyaml.engine.v2.api.ConstructNode;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.constructor.StandardConstructor;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/** Reads the documents of a YAML or JSON file. A repeated key is an error only where it makes a table ambiguous. */
final class DefinitionFile {
    private static final ObjectMapper JSON = new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private final Path file;

    /** Aliases can make the nodes cyclic. */
    private final Set<Node> visited = Collections.newSetFromMap(new IdentityHashMap<>());

    private DefinitionFile(Path file) {
        this.file = file;
    }

    /** Returns the documents that are not empty, or throws {@link RejectedException}. */
    static List<Object> read(Path file) throws IOException {
        LoadSettings settings = LoadSettings.builder()
                .setLabel(file.toString())
                .setSchema(new CoreSchema())
                .setAllowDuplicateKeys(true)
                .build();
        List<Object> documents = new ArrayList<>();
        try {
            var content = new ByteArrayInputStream(withoutTabs(Files.readAllBytes(file)));
            for (Node document : new Compose(settings).composeAllFromInputStream(content)) {
                new DefinitionFile(file).checkKeys(document, false);
                documents.add(new ShortFormConstructor(settings).constructSingleDocument(Optional.of(document)));
            }
        } catch (YamlEngineException e) {
            throw new RejectedException(file.toString(), "invalid YAML: " + e.getMessage());
        }
        documents.removeIf(document -> document == null);
        return documents;
    }

    /** JSON is YAML, except that it may be indented with tabs. Its strings cannot contain any. */
    private static byte[] withoutTabs(byte[] content) throws IOException {
        try {
            JSON.readTree(content);
        } catch (JsonProcessingException notJson) {
            return content;
        }
        for (int i = 0; i < content.length; i++) {
            content[i] = content[i] == '\t' ? (byte) ' ' : content[i];
        }
        return content;
    }

    private void checkKeys(Node node, boolean isInTable) {
        if (!visited.add(node)) {
            return;
        }
        if (node instanceof SequenceNode list) {
            list.getValue().forEach(element -> checkKeys(element, isInTable));
        } else if (node instanceof MappingNode map) {
            boolean isStrict = isInTable || isTable(map);
            Map<String, Node> members = new HashMap<>();
            for (NodeTuple member : map.getValue()) {
                String key = text(member.getKeyNode());
                Node replaced = members.put(key, member.getValueNode());
                if (replaced != null && (isStrict || containsTable(replaced))) {
                    int line = member.getKeyNode()
                            .getStartMark()
                            .map(mark -> mark.getLine() + 1)
                            .orElse(0);
                    throw new RejectedException(
                            file.toString(), "invalid YAML: found duplicate key " + key + " in line " + line);
                }
                checkKeys(member.getValueNode(), isStrict);
            }
        }
    }

    /** Whether a value is a table, or a section with one, such as Resources. */
    private static boolean containsTable(Node node) {
        return node instanceof MappingNode map
                && (isTable(map)
                        || map.getValue().stream()
                                .anyMatch(member ->
                                        member.getValueNode() instanceof MappingNode inner && isTable(inner)));
    }

    private static boolean isTable(MappingNode map) {
        return map.getValue().stream().anyMatch(member -> switch (text(member.getKeyNode())) {
            case "Type" -> AwsDefinitions.TYPES.contains(text(member.getValueNode()));
            case "kind" -> text(member.getValueNode()).equals("Table");
            case "KeySchema", "KeyAttributes" -> true;
            default -> false;
        });
    }

    private static String text(Node node) {
        return node instanceof ScalarNode scalar ? scalar.getValue() : "";
    }

    /**
     * Reads the short form of a CloudFormation function, such as {@code !Sub}, as its long form. An unknown function is
     * an error only where a table needs its value.
     */
    private static final class ShortFormConstructor extends StandardConstructor {
        ShortFormConstructor(LoadSettings settings) {
            super(settings);
        }

        @Override
        protected Optional<ConstructNode> findConstructorFor(Node tagged) {
            String tag = tagged.getTag().getValue();
            if (!tag.startsWith("!")) {
                return super.findConstructorFor(tagged);
            }
            String longForm = (tag.equals("!Ref") || tag.equals("!Condition") ? "" : "Fn::") + tag.substring(1);
            return Optional.of(node -> Map.of(longForm, argument(node)));
        }

        private Object argument(Node node) {
            return switch (node) {
                case SequenceNode list -> constructSequence(list);
                case MappingNode map -> constructMapping(map);
                default -> constructScalar((ScalarNode) node);
            };
        }
    }
}
