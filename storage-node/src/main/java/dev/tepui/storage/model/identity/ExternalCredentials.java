package dev.tepui.storage.model.identity;

import java.util.Map;

/**
 * The credentials for external systems, such as the destinations of sinks and the sources of migrations. The catalogue
 * stores only their names. Thread-safe and non-blocking.
 */
@FunctionalInterface
public interface ExternalCredentials {
    /** For a node without credentials. */
    ExternalCredentials NONE = name -> null;

    /**
     * Returns the current keys and values of a Secret, or null if this member does not have it. The values are
     * confidential, and change when the Secret is rotated.
     */
    Map<String, String> find(String secretName);
}
