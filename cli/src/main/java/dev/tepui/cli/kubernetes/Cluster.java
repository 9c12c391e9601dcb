package dev.tepui.cli.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.cli.failure.CommandException;
import dev.tepui.cli.failure.ExitCode;
import dev.tepui.cli.manifest.Names;
import dev.tepui.crd.kept.KeptList;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.volume.VolumeLabels;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamedAuthInfo;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.internal.KubeConfigUtils;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/** One namespace of a Kubernetes cluster, as the user's kubeconfig gives access to it. Thread-safe. */
public final class Cluster implements AutoCloseable {
    /** Also the field manager. Flux removes the fields of managers whose names start with "kubectl". */
    private static final String USER_AGENT = "tepui-cli";

    private final KubernetesClient client;

    private Cluster(KubernetesClient client) {
        this.client = client;
    }

    /** Each argument may be null, and then defaults as in kubectl. */
    public static Cluster open(Path kubeconfig, String context, String namespace) {
        if (kubeconfig != null) {
            if (!Files.isReadable(kubeconfig)) {
                throw new CommandException("Cannot read the kubeconfig " + kubeconfig + ".");
            }
            System.setProperty(Config.KUBERNETES_KUBECONFIG_FILE, kubeconfig.toString());
        }
        Config config = Config.autoConfigure(context);
        String selected = config.getCurrentContext() == null
                ? null
                : config.getCurrentContext().getName();
        // The library falls back to the current context, which may be another cluster.
        if (context != null && !context.equals(selected)) {
            throw new CommandException("The kubeconfig has no context " + context + ".");
        }
        if (selected == null && (kubeconfig != null || System.getenv("KUBERNETES_SERVICE_HOST") == null)) {
            throw new CommandException("No Kubernetes context is selected. Use --context or --kubeconfig.");
        }
        config.setNamespace(
                namespace != null ? namespace : Objects.requireNonNullElse(config.getNamespace(), "default"));
        impersonateAsConfigured(config);
        config.setUserAgent(USER_AGENT);
        config.setRequestRetryBackoffLimit(1);
        return new Cluster(new KubernetesClientBuilder().withConfig(config).build());
    }

    /** The library ignores these fields of a kubeconfig, and would act with the permissions of the credentials. */
    private static void impersonateAsConfigured(Config config) {
        File file = config.getCurrentContext() == null ? null : config.getFileWithAuthInfo();
        if (file == null) {
            return;
        }
        String name = config.getCurrentContext().getContext().getUser();
        KubeConfigUtils.parseConfig(file).getUsers().stream()
                .filter(entry -> entry.getName().equals(name))
                .map(NamedAuthInfo::getUser)
                .filter(user -> user != null && user.getAs() != null)
                .findFirst()
                .ifPresent(user -> {
                    config.setImpersonateUsername(user.getAs());
                    config.setImpersonateGroups(user.getAsGroups().toArray(String[]::new));
                    config.setImpersonateExtras(user.getAsUserExtra());
                });
    }

    public KubernetesClient client() {
        return client;
    }

    public String namespace() {
        return client.getNamespace();
    }

    /** The address of the API server, so that a confirmation shows which cluster it affects. */
    public String server() {
        return client.getMasterUrl().toString();
    }

    /** @param name null for the only pool of the namespace, or else the pool {@code default} */
    public StoragePool pool(String name) {
        if (name != null && name.contains("/")) {
            throw notOwned(name);
        }
        StoragePool pool = client.resources(StoragePool.class)
                .withName(name == null ? Names.DEFAULT_POOL : name)
                .get();
        if (pool != null) {
            return pool;
        }
        List<StoragePool> pools = list(StoragePool.class);
        if (name == null && pools.size() == 1) {
            return pools.getFirst();
        }
        if (pools.isEmpty()) {
            list(Table.class).stream()
                    .map(Names::poolOf)
                    .filter(used -> used.contains("/"))
                    .findFirst()
                    .ifPresent(shared -> {
                        throw notOwned(shared);
                    });
        }
        String found = pools.isEmpty()
                ? "Select another namespace with --namespace."
                : "Specify one of: "
                        + String.join(", ", pools.stream().map(Names::of).toList()) + ".";
        throw new CommandException("The namespace " + namespace() + " has no StoragePool"
                + (name == null && pools.isEmpty() ? "" : " " + Objects.requireNonNullElse(name, Names.DEFAULT_POOL))
                + ". " + found);
    }

    private CommandException notOwned(String pool) {
        return new CommandException("The namespace " + namespace() + " uses the shared pool " + pool
                + ", and this command needs a pool of its own. To check its tables, run: kubectl get tables.tepui.dev");
    }

    /** Finds a Table by its resource name, or else by its name in the DynamoDB API. */
    public Table table(String name) {
        Table table = client.resources(Table.class).withName(name).get();
        if (table != null) {
            return table;
        }
        List<Table> named = list(Table.class).stream()
                .filter(other -> name.equals(other.getSpec().tableName))
                .toList();
        if (named.size() > 1) {
            throw new CommandException("Several Tables have the table name " + name + ". Specify one of: "
                    + String.join(", ", named.stream().map(Names::of).toList()) + ".");
        }
        return named.stream()
                .findFirst()
                .orElseThrow(() -> new CommandException("The namespace " + namespace() + " has no Table " + name
                        + ". List them with: kubectl get tables.tepui.dev"));
    }

    /** Throws {@link CommandException} if the Secret does not exist. */
    public Secret secret(String name) {
        Secret secret = client.secrets().withName(name).get();
        if (secret == null) {
            throw new CommandException("The namespace " + namespace() + " has no Secret " + name + ".");
        }
        return secret;
    }

    public <T extends HasMetadata> List<T> list(Class<T> type) {
        return client.resources(type).list().getItems();
    }

    /** The selected entries of what pools keep for the namespace, without the pools that have none. */
    public List<KeptList> kept(Predicate<KeptList.Entry> selection) {
        return client.configMaps().withLabel(KeptList.LABEL, "true").list().getItems().stream()
                .flatMap(map -> KeptList.in(map).stream())
                .map(list -> list.select(selection))
                .filter(list -> !list.entries().isEmpty())
                .toList();
    }

    /** The PersistentVolumes of all namespaces whose retention an operator manages. */
    public List<PersistentVolume> managedVolumes() {
        return client.persistentVolumes().withLabel(VolumeLabels.CONTENT).list().getItems();
    }

    /** The pods of a pool's members, ordered by name. */
    public List<Pod> members(StoragePool pool) {
        return client.pods().withLabels(Names.memberLabels(Names.of(pool))).list().getItems().stream()
                .sorted(Comparator.comparing(Names::of))
                .toList();
    }

    /** Reads a path of the API without a model, so that the fields of newer releases are kept. */
    public Optional<JsonNode> json(String path) {
        return Optional.ofNullable(client.raw(path))
                .map(text -> client.getKubernetesSerialization().unmarshal(text, JsonNode.class));
    }

    /** @param value null to remove the annotation */
    public void annotate(HasMetadata resource, String key, String value) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("metadata").putObject("annotations").put(key, value);
        patch(resource, PatchType.JSON_MERGE, patch);
    }

    /** Applies the operations of a JSON patch, and returns the changed resource. */
    public <T extends HasMetadata> T patch(T resource, List<Map<String, Object>> operations) {
        return patch(resource, PatchType.JSON, operations);
    }

    private <T extends HasMetadata> T patch(T resource, PatchType type, Object patch) {
        return byName(resource)
                .patch(
                        PatchContext.of(type),
                        client.getKubernetesSerialization().asJson(patch));
    }

    /**
     * Watches a resource, and returns the first state that passes the test.
     *
     * @param timeoutText the error for the user if no state passes in time
     */
    public <T extends HasMetadata> T await(T resource, Predicate<T> test, Duration timeout, String timeoutText) {
        AtomicReference<T> passed = new AtomicReference<>();
        String uid = resource.getMetadata().getUid();
        try {
            byName(resource)
                    .waitUntilCondition(
                            state -> passed.get() != null
                                    || state == null
                                    || !uid.equals(state.getMetadata().getUid())
                                    || test.test(state) && passed.compareAndSet(null, state),
                            timeout.toMillis(),
                            TimeUnit.MILLISECONDS);
        } catch (KubernetesClientTimeoutException e) {
            throw new CommandException(ExitCode.TIMEOUT, timeoutText);
        }
        if (passed.get() == null) {
            throw new CommandException("The " + resource.getKind() + " " + Names.of(resource) + " was deleted.");
        }
        return passed.get();
    }

    /** Without the resource itself, whose resource version the library would add to a patch. */
    @SuppressWarnings("unchecked") // The class of a T is a Class<T> for the final classes of the model.
    private <T extends HasMetadata> Resource<T> byName(T resource) {
        return client.resources((Class<T>) resource.getClass()).withName(Names.of(resource));
    }

    @Override
    public void close() {
        client.close();
    }
}
