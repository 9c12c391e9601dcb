package dev.tepui.operator.plan.pool;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.tepui.operator.desired.SpecField;
import dev.tepui.operator.naming.Labels;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the field manager that applies a field of a resource. A manager that applies a manifest, server-side or
 * client-side, reverts changes to its fields, so changing them for an SDK would only appear to work. Fields that were
 * written only by an edit or for an SDK have no owner in this sense.
 */
public final class FieldOwners {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";
    private static final String CLIENT_SIDE = "kubectl apply";

    private FieldOwners() {}

    /** The manager that applies this field; empty when the operator may write it. */
    public static Optional<String> of(HasMetadata resource, SpecField field) {
        Optional<String> onServerSide = entries(resource).stream()
                .filter(entry -> "Apply".equals(entry.getOperation()))
                .filter(entry -> !Labels.OPERATOR.equals(entry.getManager()))
                .filter(entry -> isInFields(entry, field))
                .map(ManagedFieldsEntry::getManager)
                .findFirst();
        if (onServerSide.isPresent() || !isInManifest(lastApplied(resource), field)) {
            return onServerSide;
        }
        return Optional.of(entries(resource).stream()
                .filter(entry -> isInFields(entry, field))
                .map(ManagedFieldsEntry::getManager)
                .findFirst()
                .orElse(CLIENT_SIDE));
    }

    /**
     * Whether the field was last set deliberately, by the given manager or through the scale subresource. Other clients
     * write whole resources, in which an omitted field gets its default.
     */
    static boolean isChosen(HasMetadata resource, SpecField field, String manager) {
        return editors(resource, field)
                .anyMatch(entry -> manager.equals(entry.getManager()) || "scale".equals(entry.getSubresource()));
    }

    /** The entries that have last written the field, other than by applying it. */
    static Stream<ManagedFieldsEntry> editors(HasMetadata resource, SpecField field) {
        return resource.getMetadata().getManagedFields().stream()
                .filter(entry -> !"Apply".equals(entry.getOperation()) && isInFields(entry, field));
    }

    /** The entries for the object itself, excluding subresources such as the status. */
    private static List<ManagedFieldsEntry> entries(HasMetadata resource) {
        return resource.getMetadata().getManagedFields().stream()
                .filter(entry ->
                        entry.getSubresource() == null || entry.getSubresource().isEmpty())
                .toList();
    }

    private static boolean isInFields(ManagedFieldsEntry entry, SpecField field) {
        JsonNode node = JSON.valueToTree(entry.getFieldsV1()).path("f:spec");
        for (String step : field.steps()) {
            // An atomic value has no entries for its fields.
            if (node.isObject() && node.isEmpty()) {
                return true;
            }
            node = SpecField.isKey(step) ? element(node, SpecField.keyOf(step)) : node.path("f:" + step);
        }
        return !node.isMissingNode();
    }

    /** List elements are named {@code k:{"key":"…"}}, after their key field. */
    private static JsonNode element(JsonNode list, String key) {
        return list.properties().stream()
                .filter(entry -> entry.getKey().startsWith("k:"))
                .filter(entry -> key.equals(keyIn(entry.getKey())))
                .map(entry -> entry.getValue())
                .findFirst()
                .orElseGet(MissingNode::getInstance);
    }

    /** Every list has a single key field, so the object has one member. */
    private static String keyIn(String element) {
        return tree(element.substring(2)).properties().stream()
                .map(member -> member.getValue().asText())
                .collect(Collectors.joining());
    }

    /** Client-side apply treats the lists of a custom resource as atomic, and reverts the whole list. */
    private static boolean isInManifest(JsonNode manifest, SpecField field) {
        JsonNode node = manifest.path("spec");
        for (String step : field.steps()) {
            if (SpecField.isKey(step)) {
                break;
            }
            node = node.path(step);
        }
        return !node.isMissingNode();
    }

    private static JsonNode lastApplied(HasMetadata resource) {
        return Optional.ofNullable(resource.getMetadata().getAnnotations())
                .map(annotations -> annotations.get(LAST_APPLIED))
                .map(FieldOwners::tree)
                .orElseGet(MissingNode::getInstance);
    }

    private static JsonNode tree(String json) {
        try {
            return JSON.readTree(json);
        } catch (JsonProcessingException e) {
            return MissingNode.getInstance();
        }
    }
}
