package dev.tepui.e2e.kube.api.lifecycle;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.e2e.kube.api.error.ApiError;
import dev.tepui.e2e.kube.api.store.ObjectKey;
import dev.tepui.e2e.kube.api.types.ResourceType;
import java.util.Map;

/**
 * The object or collection that a request addresses.
 *
 * @param namespace empty for cluster-scoped types
 * @param name empty when the object has no name yet
 * @param subresource empty for the object itself, or {@code status}
 */
public record Target(ResourceType type, String namespace, String name, String subresource) {
    /** Names in {@code v1} and in {@code events.k8s.io/v1}. */
    private static final Map<String, String> CORE_TO_EVENTS = Map.of(
            "message", "note",
            "involvedObject", "regarding",
            "reportingComponent", "reportingController",
            "source", "deprecatedSource",
            "firstTimestamp", "deprecatedFirstTimestamp",
            "lastTimestamp", "deprecatedLastTimestamp",
            "count", "deprecatedCount");

    public ObjectKey key() {
        return type.key(namespace, name);
    }

    public boolean isStatus() {
        return subresource.equals("status");
    }

    public Target named(String newName) {
        return new Target(type, namespace, newName, subresource);
    }

    public ApiError notFound() {
        return ApiError.notFound(type.plural(), type.group(), name);
    }

    ApiError conflict(String why) {
        return ApiError.conflict(type.plural(), type.group(), name, why);
    }

    /** Converts the stored object to this type's version. */
    public ObjectNode shown(ObjectNode stored) {
        return convertVersion(stored, type);
    }

    /**
     * Converts a stored object to another version of its kind. Versions of a CRD differ only in name here; the two
     * kinds of Event share one collection but use different field names.
     */
    private static ObjectNode convertVersion(ObjectNode object, ResourceType type) {
        String wanted = type.apiVersion();
        String present = object.path("apiVersion").asText();
        if (present.equals(wanted)) {
            return object;
        }
        ObjectNode converted = object.deepCopy();
        converted.put("apiVersion", wanted);
        if (type.storage().equals("events")) {
            boolean toEvents = wanted.startsWith("events.k8s.io");
            CORE_TO_EVENTS.forEach((core, events) -> {
                String from = toEvents ? core : events;
                if (converted.has(from)) {
                    converted.set(toEvents ? events : core, converted.remove(from));
                }
            });
        }
        return converted;
    }
}
