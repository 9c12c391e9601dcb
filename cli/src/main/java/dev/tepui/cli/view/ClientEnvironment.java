package dev.tepui.cli.view;

import dev.tepui.admin.text.Shell;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The environment variables that point AWS SDKs and the AWS CLI at a pool. */
public record ClientEnvironment(Map<String, String> variables) {
    /** Left over from an AWS account, these would replace or invalidate the pool's credentials or endpoint. */
    private static final List<String> CONFLICTING = List.of(
            "AWS_PROFILE",
            "AWS_DEFAULT_PROFILE",
            "AWS_SESSION_TOKEN",
            "AWS_SECURITY_TOKEN",
            "AWS_IGNORE_CONFIGURED_ENDPOINT_URLS");

    /** @param sessionToken null for an access key */
    public static ClientEnvironment of(URI endpoint, String region, String keyId, String secret, String sessionToken) {
        Map<String, String> variables = new LinkedHashMap<>();
        variables.put("AWS_ENDPOINT_URL", endpoint.toString());
        variables.put("AWS_ENDPOINT_URL_DYNAMODB", endpoint.toString());
        variables.put("AWS_ENDPOINT_URL_DYNAMODB_STREAMS", endpoint.toString());
        variables.put("AWS_REGION", region);
        variables.put("AWS_DEFAULT_REGION", region);
        variables.put("AWS_ACCESS_KEY_ID", keyId);
        variables.put("AWS_SECRET_ACCESS_KEY", secret);
        if (sessionToken != null) {
            variables.put("AWS_SESSION_TOKEN", sessionToken);
        }
        return new ClientEnvironment(variables);
    }

    public void applyTo(Map<String, String> environment) {
        CONFLICTING.forEach(environment::remove);
        environment.putAll(variables);
    }

    /** The commands for a POSIX shell. */
    public String script() {
        return "unset " + String.join(" ", CONFLICTING) + "\n"
                + variables.entrySet().stream()
                        .map(variable -> "export " + variable.getKey() + "=" + Shell.quote(variable.getValue()) + "\n")
                        .collect(Collectors.joining());
    }

    /** Omits the secrets. */
    @Override
    public String toString() {
        return "ClientEnvironment" + variables.keySet();
    }
}
