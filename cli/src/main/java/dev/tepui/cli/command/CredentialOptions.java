package dev.tepui.cli.command;

import dev.tepui.cli.kubernetes.Cluster;
import dev.tepui.cli.kubernetes.Credentials;
import dev.tepui.cli.kubernetes.PoolApi;
import dev.tepui.cli.kubernetes.PoolRoute;
import java.io.IOException;
import picocli.CommandLine.Option;

/** The flags that select the credentials for a pool's DynamoDB API. */
final class CredentialOptions {
    static final String CONFLICT = "Specify only one of --secret and --service-account";

    @Option(
            names = "--secret",
            paramLabel = "NAME",
            description = "Uses the access key in this Secret. Defaults to <pool>-credentials.")
    private String secret;

    @Option(
            names = "--service-account",
            paramLabel = "NAME",
            description = "Uses the permissions of this ServiceAccount instead, for one hour.")
    private String serviceAccount;

    boolean isUnambiguous() {
        return secret == null || serviceAccount == null;
    }

    Credentials obtain(Cluster cluster, PoolRoute pool, PoolApi api) throws IOException, InterruptedException {
        return serviceAccount != null
                ? Credentials.ofServiceAccount(cluster, serviceAccount, pool, api)
                : Credentials.ofSecret(cluster, secret != null ? secret : pool.name() + "-credentials");
    }
}
