package dev.tepui.cli.serve;

import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.api.ConstructNode;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.constructor.StandardConstructor;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/**
 * Reads the short form of a CloudFormation function, such as {@code !Sub}, as its long form. An unknown function is an
 * error only where a table needs its value.
 */
final class ShortFormConstructor extends StandardConstructor {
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
