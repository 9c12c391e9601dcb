package dev.tepui.e2e.kube.api.access;

import com.fasterxml.jackson.databind.JsonNode;

/** An action to authorize: a verb on a resource or on a non-resource path. */
public sealed interface AccessRequest {
    /** Whether a rule of a role allows it. */
    boolean allowedBy(JsonNode rule);

    /** The namespace whose roles apply in addition to the cluster's; empty for cluster-scoped requests. */
    String namespace();

    /**
     * A request for a resource.
     *
     * @param name the object name; empty for a collection, and for an object that has no name yet
     */
    record OnResource(String verb, String group, String resource, String subresource, String namespace, String name)
            implements AccessRequest {
        private static final String ANY = "*";

        @Override
        public boolean allowedBy(JsonNode rule) {
            return matches(rule, "verbs", verb)
                    && matches(rule, "apiGroups", group)
                    && (matches(rule, "resources", subresource.isEmpty() ? resource : resource + "/" + subresource)
                            || !subresource.isEmpty() && matches(rule, "resources", "*/" + subresource))
                    && (rule.path("resourceNames").isEmpty() || contains(rule.get("resourceNames"), name));
        }

        private static boolean matches(JsonNode rule, String field, String value) {
            return contains(rule.path(field), ANY) || contains(rule.path(field), value);
        }

        /** Formats the request as in the API server's Forbidden message. */
        @Override
        public String toString() {
            String what = subresource.isEmpty() ? resource : resource + "/" + subresource;
            String where = namespace.isEmpty() ? "at the cluster scope" : "in the namespace \"" + namespace + "\"";
            return "%s resource \"%s\" in API group \"%s\" %s".formatted(verb, what, group, where);
        }
    }

    /** A request for a non-resource path. */
    record OnPath(String verb, String path) implements AccessRequest {
        @Override
        public boolean allowedBy(JsonNode rule) {
            return (contains(rule.path("verbs"), "*") || contains(rule.path("verbs"), verb)) && covers(rule);
        }

        private boolean covers(JsonNode rule) {
            for (JsonNode url : rule.path("nonResourceURLs")) {
                String text = url.asText();
                if (text.equals(path) || text.endsWith("*") && path.startsWith(text.substring(0, text.length() - 1))) {
                    return true;
                }
            }
            return false;
        }

        @Override
        public String namespace() {
            return "";
        }

        @Override
        public String toString() {
            return verb + " path \"" + path + "\"";
        }
    }

    private static boolean contains(JsonNode list, String text) {
        return list.valueStream().anyMatch(item -> item.asText().equals(text));
    }
}
