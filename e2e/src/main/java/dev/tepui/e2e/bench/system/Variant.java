package dev.tepui.e2e.bench.system;

import dev.tepui.testing.ProjectFiles;
import java.util.HashMap;
import java.util.Map;

/**
 * A build of Tepui and its settings.
 *
 * @param name the text from which it was parsed
 * @param checkout a checkout whose storage node has been built
 * @param environment the environment variables of its members
 */
public record Variant(String name, ProjectFiles checkout, SecurityLevel security, Map<String, String> environment) {
    /** The defaults of a pod, where those of a test pool on loopback addresses differ. */
    static final Map<String, String> AS_IN_A_POD = Map.of("TEPUI_GROUPS", "1", "TEPUI_WARM_UP_SECONDS", "2");

    /**
     * Parses {@code CHECKOUT,open,NAME=VALUE,…}. Each part is optional, and the checkout is relative to this one.
     * {@code open} disables authentication and mTLS, and {@code encrypted} adds encryption at rest.
     */
    static Variant parse(String text, ProjectFiles project) {
        ProjectFiles checkout = project;
        SecurityLevel security = SecurityLevel.DEFAULT;
        Map<String, String> environment = new HashMap<>(AS_IN_A_POD);
        for (String part : text.split(",", -1)) {
            String[] setting = part.split("=", 2);
            if (setting.length == 2) {
                environment.put(setting[0], setting[1]);
            } else if ("open".equals(part)) {
                security = SecurityLevel.OPEN;
            } else if ("encrypted".equals(part)) {
                security = SecurityLevel.ENCRYPTION;
            } else {
                checkout = new ProjectFiles(project.root().resolve(part).normalize());
            }
        }
        return new Variant(text, checkout, security, environment);
    }

    /** The name of its column in a report. */
    public String title() {
        return ("Tepui " + name).strip();
    }
}
