package dev.tepui.e2e.scenario;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;

/** A pod without credentials in a namespace of its own, from whose network a test sends requests. */
final class ForeignPod implements AutoCloseable {
    /** A heartbeat of Bolt, the protocol between members, as escapes of printf. */
    private static final String HEARTBEAT = "\\1\\1\\0\\0\\1\\0\\0\\0\\1\\1\\0\\0\\47\\20" + "\\0".repeat(8);

    private static final String LISTENING = "0A";

    private final RealCluster cluster;
    private final String namespace = "foreign-" + UUID.randomUUID().toString().substring(0, 8);
    private final String enter;

    ForeignPod(RealCluster cluster) {
        this.cluster = cluster;
        String kubectl = "kubectl --namespace " + namespace;
        cluster.run("kubectl create namespace " + namespace);
        cluster.run(kubectl + " wait --for=create serviceaccount/default");
        cluster.run(kubectl + " run client --image=tepui.test/pause:1"
                + " --overrides='{\"spec\": {\"terminationGracePeriodSeconds\": 0}}'");
        cluster.run(kubectl + " wait --for=condition=Ready --timeout=2m pod/client");
        enter = "nsenter --net --target " + cluster.process(namespace, "client").pid() + " ";
    }

    /** The TCP ports on which a process's pod listens. */
    static SortedSet<Integer> portsOf(ProcessHandle process) throws IOException {
        SortedSet<Integer> ports = new TreeSet<>();
        for (String table : List.of("tcp", "tcp6")) {
            Files.readAllLines(Path.of("/proc", Long.toString(process.pid()), "net", table)).stream()
                    .map(line -> line.strip().split(" +"))
                    .filter(columns -> LISTENING.equals(columns[3]))
                    .forEach(columns -> ports.add(Integer.parseInt(columns[1].replaceFirst(".*:", ""), 16)));
        }
        return ports;
    }

    /** Returns the body and then the status, which is 000 without a response. It trusts any certificate. */
    String curl(String arguments) {
        return cluster.run(enter + "curl --silent --insecure --noproxy '*' --max-time 5 --write-out ' %{http_code}' "
                + arguments + " || true");
    }

    /** Whether the replication port at this address responds to a member's message in plaintext. */
    boolean isTakenForAMember(String address) {
        String script = "exec 3<>/dev/tcp/%s/8010; printf \"%s\" >&3; { timeout 5 head -c 1 <&3 || true; } | wc -c";
        return cluster.run(enter + "bash -ec '" + script.formatted(address, HEARTBEAT) + "'")
                .strip()
                .endsWith("1");
    }

    @Override
    public void close() {
        cluster.run("kubectl delete namespace --wait=false " + namespace);
    }
}
