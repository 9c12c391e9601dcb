package dev.tepui.cli.serve;

import java.util.Map;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.constructor.StandardConstructor;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/** Reads the short form of a CloudFormation function, such as {@code !Sub}, as its long form. */
final class ShortFormConstructor extends StandardConstructor {
    private static final String FUNCTIONS = "And Base64 Cidr Equals FindInMap ForEach GetAZs GetAtt If ImportValue Join"
            + " Length Not Or Select Split Sub ToJsonString Transform";

    ShortFormConstructor(LoadSettings settings) {
        super(settings);
        Stream.of("Ref", "Condition").forEach(name -> add(name, name));
        Stream.of(FUNCTIONS.split(" ")).forEach(name -> add(name, "Fn::" + name));
    }

    private void add(String tag, String longForm) {
        tagConstructors.put(new Tag("!" + tag), node -> Map.of(longForm, argument(node)));
    }

    private Object argument(Node node) {
        return switch (node) {
            case SequenceNode list -> constructSequence(list);
            case MappingNode map -> constructMapping(map);
            default -> constructScalar((ScalarNode) node);
        };
    }
}
