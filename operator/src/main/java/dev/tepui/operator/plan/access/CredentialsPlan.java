package dev.tepui.operator.plan.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.admin.text.Shell;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.operator.desired.AccessSecret;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.SecretReference;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.observe.ObservedCredentials;
import io.fabric8.kubernetes.api.model.Secret;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which of the Secrets that a pool's Tables reference are copied to its members. Pure.
 *
 * @param copied the values of the copied Secrets, by their stored names
 * @param problems the referenced Secrets that are not copied, except runtime Secrets that are yet to be generated
 */
public record CredentialsPlan(Map<String, ObjectNode> copied, List<SecretProblem> problems) {
    /** Half of the limit of a Secret. The other half is reserved for the access file, which is in the same Secret. */
    static final int FILE_MAX_BYTES = 512 * 1024;

    private static final int TENANT_MAX_BYTES = 32 * 1024;

    private static final String LABEL = Labels.EXTERNAL_CREDENTIALS + "=true";
    private static final String NO_ROOM = "The credentials of all tenants have reached the pool's limit of 512 KiB."
            + " Remove unused keys and certificates from the namespace's Secrets.";
    private static final int EMPTY_FILE_BYTES = "{\"secrets\":{}}".length();

    /** A Secret's entry in the file, with its size including the name and the punctuation. */
    private record Entry(String name, ObjectNode values, int bytes) {
        static Entry of(String name, Secret secret) {
            ObjectNode values = JsonNodeFactory.instance.objectNode();
            new TreeMap<>(secret.getData()).forEach((key, encoded) -> {
                byte[] bytes = Base64.getDecoder().decode(encoded);
                String text = new String(bytes, StandardCharsets.UTF_8);
                // Members read only text. Tools such as Strimzi put binary keystores next to the PEM files.
                if (Arrays.equals(bytes, text.getBytes(StandardCharsets.UTF_8))) {
                    values.put(key, text);
                }
            });
            return of(name, values);
        }

        static Entry of(String name, ObjectNode values) {
            String json = "\"" + name + "\":" + values + ",";
            return new Entry(name, values, json.getBytes(StandardCharsets.UTF_8).length);
        }
    }

    /** @param settings the Secret that the members mount now */
    public static CredentialsPlan of(
            ObservedCredentials own, Map<String, ObservedCredentials> tenants, Optional<Secret> settings) {
        JsonNode previous = settings.map(AccessSecret::credentialsIn).orElse(MissingNode.getInstance());
        CredentialsPlan plan = of(own).withTenants(tenants).withDraining(own, Optional.empty(), previous);
        for (Map.Entry<String, ObservedCredentials> tenant : tenants.entrySet()) {
            plan = plan.withDraining(tenant.getValue(), Optional.of(tenant.getKey()), previous);
        }
        return plan;
    }

    /** If the file cannot hold all Secrets, the largest are omitted, so that a CA bundle never displaces a token. */
    public static CredentialsPlan of(ObservedCredentials observed) {
        Map<String, Set<SecretReference>> byName = observed.references()
                .collect(Collectors.groupingBy(SecretReference::secret, TreeMap::new, Collectors.toSet()));
        List<SecretProblem> problems = new ArrayList<>();
        List<Entry> usable = new ArrayList<>();
        byName.forEach((name, references) -> {
            Secret secret = observed.secrets().get(name);
            Optional<String> problem = references.size() > 1
                    ? Optional.of(ambiguous(name))
                    : problem(references.iterator().next(), secret);
            problem.ifPresent(message -> problems.add(new SecretProblem(name, message)));
            if (problem.isEmpty() && secret != null) {
                usable.add(Entry.of(name, secret));
            }
        });
        usable.sort(Comparator.comparingInt(Entry::bytes));
        Map<String, ObjectNode> copied = new TreeMap<>();
        int maxBytes =
                observed.tables().stream().anyMatch(table -> Tenancy.of(table).isTenant())
                        ? TENANT_MAX_BYTES
                        : FILE_MAX_BYTES;
        long bytes = EMPTY_FILE_BYTES;
        for (Entry entry : usable) {
            bytes += entry.bytes();
            if (bytes <= maxBytes) {
                copied.put(entry.name(), entry.values());
            } else {
                problems.add(new SecretProblem(entry.name(), tooLarge(entry, maxBytes)));
            }
        }
        return new CredentialsPlan(copied, List.copyOf(problems));
    }

    /** Adds the Secrets of the tenants, by account, as far as the file has room. Tenants get equal shares of it. */
    public CredentialsPlan withTenants(Map<String, ObservedCredentials> tenants) {
        Map<Entry, Long> tenantBytesWithEntry = new LinkedHashMap<>();
        tenants.forEach((account, observed) -> {
            List<Entry> ofTenant = of(observed).copied().entrySet().stream()
                    .map(secret -> Entry.of(Tenancy.qualify(account, secret.getKey()), secret.getValue()))
                    .sorted(Comparator.comparingInt(Entry::bytes))
                    .toList();
            long sum = 0;
            for (Entry entry : ofTenant) {
                sum += entry.bytes();
                tenantBytesWithEntry.put(entry, sum);
            }
        });
        List<Entry> entries = new ArrayList<>(tenantBytesWithEntry.keySet());
        entries.sort(Comparator.comparing(tenantBytesWithEntry::get));
        List<SecretProblem> allProblems = new ArrayList<>(problems);
        Map<String, ObjectNode> all = new TreeMap<>(copied);
        long bytes = bytes();
        for (Entry entry : entries) {
            bytes += entry.bytes();
            if (bytes <= FILE_MAX_BYTES) {
                all.put(entry.name(), entry.values());
            } else {
                allProblems.add(new SecretProblem(entry.name(), NO_ROOM));
            }
        }
        return new CredentialsPlan(all, allProblems);
    }

    /**
     * Keeps the copies of missing Secrets that only terminating Tables reference. A Secret is often deleted together
     * with its Table, whose sinks need it to drain.
     *
     * @param account the tenant's account; empty for the pool's own namespace
     * @param previous the members' present credentials by their stored names
     */
    private CredentialsPlan withDraining(ObservedCredentials observed, Optional<String> account, JsonNode previous) {
        Map<Boolean, Set<String>> byTermination = observed.tables().stream()
                .collect(Collectors.partitioningBy(
                        table -> table.getMetadata().getDeletionTimestamp() != null,
                        Collectors.flatMapping(
                                table -> SecretReference.of(table).stream().map(SecretReference::secret),
                                Collectors.toSet())));
        Map<String, ObjectNode> all = new TreeMap<>(copied);
        for (String name : byTermination.get(true)) {
            String stored = account.map(id -> Tenancy.qualify(id, name)).orElse(name);
            if (!observed.secrets().containsKey(name)
                    && !byTermination.get(false).contains(name)
                    && previous.get(stored) instanceof ObjectNode values) {
                all.put(stored, values);
            }
        }
        CredentialsPlan extended = new CredentialsPlan(all, problems);
        return all.size() > copied.size() && extended.bytes() <= FILE_MAX_BYTES ? extended : this;
    }

    private int bytes() {
        return file().map(text -> text.getBytes(StandardCharsets.UTF_8).length).orElse(EMPTY_FILE_BYTES);
    }

    /** The Secrets of a tenant for which {@link #withTenants} had no room, by their local names. */
    public List<SecretProblem> omittedOf(String account) {
        String prefix = Tenancy.qualify(account, "");
        return problems.stream()
                .filter(problem -> problem.secret().startsWith(prefix))
                .map(problem -> new SecretProblem(problem.secret().substring(prefix.length()), problem.message()))
                .toList();
    }

    /** The content of the members' credentials file; empty if no Secret is copied. */
    public Optional<String> file() {
        ObjectNode file = JsonNodeFactory.instance.objectNode();
        file.putObject("secrets").setAll(copied);
        return copied.isEmpty() ? Optional.empty() : Optional.of(file.toString());
    }

    /**
     * Returns the problems of the Secrets that one Table references.
     *
     * @param inPool what a shared pool reports about the Secrets of the Table's namespace
     */
    public static List<SecretProblem> problemsOf(
            Table table, ObservedCredentials observed, Map<String, String> inPool) {
        // The status lags behind the spec, so it would report a Secret that was deleted together with its sink.
        List<SecretReference> references =
                table.getSpec().streamSinks == null ? SecretReference.of(table) : SecretReference.inSpec(table);
        Set<String> names = references.stream().map(SecretReference::secret).collect(Collectors.toSet());
        Stream<SecretProblem> reported = inPool.entrySet().stream()
                .map(entry -> new SecretProblem(
                        entry.getKey(), "The Secret " + entry.getKey() + " is unusable. " + entry.getValue()));
        return Stream.concat(of(observed).problems().stream(), reported)
                .filter(problem -> names.contains(problem.secret()))
                .toList();
    }

    private static Optional<String> problem(SecretReference reference, Secret secretOrNull) {
        String subject = "The Secret " + reference.secret();
        if (secretOrNull == null) {
            return reference.isGenerated()
                    ? Optional.empty()
                    : Optional.of(subject + " does not exist. Create it in the Table's namespace, with the label "
                            + LABEL + ".");
        }
        if (!Objects.equals(reference.functionSink(), Annotations.functionSink(secretOrNull))) {
            return Optional.of(
                    reference.isGenerated()
                            ? subject + " already exists, and the operator did not generate it for this sink. Rename"
                                    + " the sink, or delete the Secret."
                            : subject + " holds the token of a function sink. Reference another Secret.");
        }
        return Labels.holdsExternalCredentials(secretOrNull)
                ? Optional.empty()
                : Optional.of(subject + " lacks the label that permits Tables to use it. Add it with: "
                        + Shell.command(
                                "kubectl label secret",
                                reference.secret(),
                                LABEL,
                                "--overwrite",
                                "--namespace",
                                secretOrNull.getMetadata().getNamespace()));
    }

    /** Members identify a function by the name of its Secret, so either function would receive both tables' changes. */
    private static String ambiguous(String name) {
        return "The Secret " + name + " is the runtime Secret of a function sink, and another sink or migration of the"
                + " pool uses the same name. Neither can use it until you rename one of them.";
    }

    private static String tooLarge(Entry entry, int maxBytes) {
        return "The Secret " + entry.name() + " is too large: it needs " + Math.ceilDiv(entry.bytes(), 1024)
                + " KiB, and all Secrets that the Tables of a pool reference may total " + maxBytes / 1024
                + " KiB. Remove unused keys and certificates, or share one Secret between Tables.";
    }

    /** Omits the file. */
    @Override
    public String toString() {
        return "CredentialsPlan" + problems;
    }
}
