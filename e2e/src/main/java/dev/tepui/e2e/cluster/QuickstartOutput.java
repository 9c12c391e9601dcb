package dev.tepui.e2e.cluster;

import dev.tepui.testing.SearchPath;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The output for the user once the local cluster is ready: an environment file to source and commands to try. */
final class QuickstartOutput {

    private static final String ENDPOINT = "AWS_ENDPOINT_URL_DYNAMODB";

    private QuickstartOutput() {}

    /**
     * Writes the environment file.
     *
     * @param key the client credentials from the pool's Secret, by variable name; empty while there is no pool
     */
    static void writeEnvironment(ClusterHome home, URI endpoint, Map<String, String> key) {
        List<String> lines = new ArrayList<>(List.of(
                "# Points kubectl and the AWS tools at the local cluster. Usage: source .tepui/env",
                "export KUBECONFIG='" + home.kubeconfig() + "'",
                "export " + ENDPOINT + "='" + endpoint + "'",
                "export " + ENDPOINT + "_STREAMS='" + endpoint + "'",
                "export AWS_ENDPOINT_URL_APPLICATION_AUTO_SCALING='" + endpoint + "'",
                "export AWS_ENDPOINT_URL_STS='" + endpoint + "'",
                "export AWS_REGION='" + home.region() + "'",
                "export AWS_DEFAULT_REGION='" + home.region() + "'"));
        for (String name : List.of("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY")) {
            if (key.containsKey(name)) {
                lines.add("export " + name + "='" + key.get(name) + "'");
            }
        }
        Path file = home.environmentFile();
        try {
            if (!Files.exists(file)) {
                Files.createFile(file);
            }
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
            Files.write(file, lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The endpoint and the commands. AWS CLI before 2.13 does not know the endpoint variable, hence the option. */
    static String text(ClusterHome home) {
        String text = """

                The local cluster is running. DynamoDB endpoint: %1$s

                Try these commands:
                  examples/apps/leaderboard/run    # one of the example applications in examples/apps
                  source %2$s    # configures kubectl, and the AWS CLI with the key in Secret default-credentials
                  kubectl get tables,storagepools,pods
                  aws dynamodb put-item --endpoint-url "$AWS_ENDPOINT_URL_DYNAMODB" --table-name orders \\
                    --item '{"customerId": {"S": "ada"}, "orderId": {"S": "2026-0001"}, "total": {"N": "12.5"}}'
                  aws dynamodb get-item --endpoint-url "$AWS_ENDPOINT_URL_DYNAMODB" --table-name orders \\
                    --key '{"customerId": {"S": "ada"}, "orderId": {"S": "2026-0001"}}' --consistent-read

                To browse and edit items at http://127.0.0.1:8100, run this command (requires Node.js):
                  npx dynamodb-admin --skip-default-credentials --host 127.0.0.1 --port 8100 \\
                    --dynamo-endpoint "$AWS_ENDPOINT_URL_DYNAMODB"
                %3$s
                make down stops the cluster and keeps its data for the next make up.""";
        return text.formatted(endpoint(home), shortened(home.environmentFile()), missingClients());
    }

    /** The text for clusters with joined pools, with commands that write in the first region and read in the last. */
    static String text(List<ClusterHome> homes) {
        StringBuilder text = new StringBuilder("\nThe local clusters are running, and their pools are joined:\n");
        for (ClusterHome home : homes) {
            text.append("""

                      %1$s
                        endpoint     %2$s
                        kubeconfig   %3$s
                        credentials  source %4$s    # also sets the endpoint and the kubeconfig
                    """.formatted(
                    home.region(), endpoint(home), shortened(home.kubeconfig()), shortened(home.environmentFile())));
        }
        return text.append("""

                Write an item in one region, and read it in the other about a second later:
                  (source %1$s; aws dynamodb put-item --endpoint-url "$AWS_ENDPOINT_URL_DYNAMODB" --table-name carts \\
                    --item '{"customerId": {"S": "ada"}, "writtenIn": {"S": "'"$AWS_REGION"'"}}')
                  (source %2$s; aws dynamodb get-item --endpoint-url "$AWS_ENDPOINT_URL_DYNAMODB" --table-name carts \\
                    --key '{"customerId": {"S": "ada"}}')
                %3$s
                make down stops both clusters and keeps their data for the next make up REGIONS=2.""".formatted(
                                shortened(homes.getFirst().environmentFile()),
                                shortened(homes.getLast().environmentFile()),
                                missingClients()))
                .toString();
    }

    private static Path shortened(Path file) {
        Path working = Path.of("").toAbsolutePath();
        return file.startsWith(working) ? working.relativize(file) : file;
    }

    /** The endpoint that {@link #writeEnvironment} wrote. */
    static URI endpoint(ClusterHome home) {
        try {
            return Files.readAllLines(home.environmentFile()).stream()
                    .filter(line -> line.contains(ENDPOINT + "="))
                    .map(line -> line.replaceFirst(".*='(.*)'", "$1"))
                    .findFirst()
                    .map(URI::create)
                    .orElseThrow(() -> new IllegalStateException("no endpoint in " + home.environmentFile()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String missingClients() {
        StringBuilder text = new StringBuilder();
        if (SearchPath.find("kubectl").isEmpty()) {
            text.append("\nkubectl is not installed (Debian package kubernetes-client).");
        }
        if (SearchPath.find("aws").isEmpty()) {
            text.append("\nThe AWS CLI is not installed (Debian package awscli).");
        }
        return text.isEmpty() ? "" : text.append('\n').toString();
    }
}
