package dev.tepui.crd.generator;

import static dev.tepui.crd.generator.Rule.rule;
import static dev.tepui.crd.generator.SchemaPath.addRules;
import static dev.tepui.crd.generator.SchemaPath.at;

import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import java.util.List;
import java.util.Map;

/** Adds the validation rules for shared pools. */
final class SharingSchema {
    /** Whether a spec keeps its pool. An absent reference equals one that has only the name of the default pool. */
    static final String SAME_POOL = "has(self.poolRef) && has(oldSelf.poolRef) ? self.poolRef == oldSelf.poolRef : "
            + isDefault("self") + " && " + isDefault("oldSelf");

    private static final String DESTINATION = "^(s3://([a-z0-9.-]|[{]namespace[}])+(/[^*]*)?"
            + "|(https?|kafka)://([*][.])?([a-z0-9.-]|[{]namespace[}])+(:[0-9]{1,5})?)$";

    private SharingSchema() {}

    /** CEL reserves the word {@code namespace}, so Kubernetes escapes it. */
    private static String isDefault(String spec) {
        return "(!has(%1$s.poolRef) || %1$s.poolRef.name == 'default' && !has(%1$s.poolRef.__namespace__))"
                .formatted(spec);
    }

    static void refine(JSONSchemaProps root) {
        addRules(
                at(root, "spec"),
                rule(
                                "!has(self.sharing) || has(self.authentication) && self.authentication == 'Required'",
                                "A shared pool must authenticate its clients. Set authentication to Required")
                        .pointingAt("sharing"));
        SchemaPath.mapList(at(root, "spec.sharing.tenants"), "namespace");
        addRules(
                at(root, "spec.sharing.tenants[].accountID"),
                rule("self != '000000000000'", "This account belongs to the pool's own namespace. Choose another ID"));
        at(root, "spec.sharing.allowedDestinations[]").setPattern(DESTINATION);
        at(root, "spec.sharing.tenants[].allowedDestinations[]").setPattern(DESTINATION);
        Map.of(
                        "matchLabels",
                        "The labels that a namespace must have.",
                        "matchExpressions",
                        "The requirements that a namespace must meet.",
                        "matchExpressions[].key",
                        "The key of a label.",
                        "matchExpressions[].operator",
                        "How the label is compared with `values`.",
                        "matchExpressions[].values",
                        "The values for `In` and `NotIn`.")
                .forEach((field, text) ->
                        at(root, "spec.sharing.namespaceSelector." + field).setDescription(text));
        at(root, "spec.sharing.namespaceSelector").setXKubernetesMapType("atomic");
        at(root, "spec.sharing.namespaceSelector.matchExpressions[]").setRequired(List.of("key", "operator"));
        at(root, "spec.sharing.namespaceSelector.matchExpressions[].operator")
                .setEnum(SchemaPath.enumOf("In", "NotIn", "Exists", "DoesNotExist"));
    }
}
