package dev.tepui.operator.desired;

import dev.tepui.crd.v1alpha1.AzureContainer;
import dev.tepui.crd.v1alpha1.CaBundleReference;
import dev.tepui.crd.v1alpha1.GcsBucket;
import dev.tepui.crd.v1alpha1.LocalReference;
import dev.tepui.crd.v1alpha1.ObjectStoreClaim;
import dev.tepui.crd.v1alpha1.PoolObjectStore;
import dev.tepui.crd.v1alpha1.S3Bucket;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.naming.PoolNames;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Builds the environment variables and volumes that members need to access the object store. A pool without an object
 * store gets neither.
 *
 * <p>A missing Secret or ConfigMap does not prevent members from starting, so existing tables keep serving. The members
 * report what is missing and pick it up once it exists.
 */
final class ObjectStoreAccess {
    private static final String VARIABLE = AllowedAccess.STORE_VARIABLE;
    private static final String NAMESPACE = "{namespace}";
    private static final String DIRECTORY = "/var/lib/tepui-objects";
    private static final String DIRECTORY_PREFIX = "backups";
    private static final String CREDENTIALS = "/etc/tepui/object-store/credentials";
    private static final String CAS = "/etc/tepui/object-store/authorities";

    /** What the stores of all vendors have. {@code folder} is the bucket and the prefix, with a final slash. */
    private record Remote(String scheme, String folder, String endpoint, LocalReference credentials) {
        static Optional<Remote> of(PoolObjectStore store) {
            if (store.azure() != null) {
                AzureContainer azure = store.azure();
                return Optional.of(new Remote(
                        "azure",
                        azure.container() + "/" + directory(azure.prefix()),
                        azure.endpoint(),
                        azure.credentialsSecretRef()));
            }
            if (store.gcs() != null) {
                GcsBucket gcs = store.gcs();
                return Optional.of(new Remote(
                        "gs",
                        gcs.bucket() + "/" + directory(gcs.prefix()),
                        gcs.endpoint(),
                        gcs.credentialsSecretRef()));
            }
            return Optional.ofNullable(store.s3())
                    .map(s3 -> new Remote(
                            "s3",
                            s3.bucket() + "/" + directory(s3.prefix()),
                            s3.endpoint(),
                            s3.credentialsSecretRef()));
        }
    }

    private ObjectStoreAccess() {}

    /** The environment variables for all members. */
    static Map<String, String> environment(StoragePool pool) {
        PoolObjectStore store = pool.getSpec().objectStore;
        Map<String, String> environment = new TreeMap<>(environment(store, PoolNames.of(pool)));
        if (store != null && store.archiveIntervalSeconds() != null) {
            environment.put(
                    "TEPUI_ARCHIVE_SECONDS", store.archiveIntervalSeconds().toString());
        }
        return environment;
    }

    /**
     * The listed locations, or else the pool's own folder. That name cannot collide with a backup prefix, because
     * namespace names contain no dot.
     */
    static List<String> allowedLocations(PoolObjectStore store, PoolNames pool) {
        String parent = Remote.of(store).map(Remote::folder).orElse("");
        return Optional.ofNullable(store.allowedLocations())
                .orElse(List.of(parent + pool.namespace() + "." + pool.name()));
    }

    /** The object store for the default pool of a namespace, with that namespace in its allowed locations. */
    static PoolObjectStore confined(PoolObjectStore template, String namespace) {
        List<String> locations = allowedLocations(template, new PoolNames(namespace, PoolNames.DEFAULT_POOL));
        return new PoolObjectStore(
                template.s3(),
                template.volumeClaim(),
                locations.stream()
                        .map(location -> location.replace(NAMESPACE, namespace))
                        .toList(),
                template.recovery(),
                template.archiveIntervalSeconds(),
                template.azure(),
                template.gcs());
    }

    private static Map<String, String> environment(PoolObjectStore store, PoolNames names) {
        String place = names.namespace() + "/" + names.name() + "/";
        Optional<Remote> remote = Optional.ofNullable(store).flatMap(Remote::of);
        if (remote.isPresent()) {
            return environment(store, remote.get(), place);
        }
        if (store != null && store.volumeClaim() != null) {
            String prefix = Optional.ofNullable(store.volumeClaim().prefix()).orElse(DIRECTORY_PREFIX);
            return Map.of(VARIABLE, "file://" + DIRECTORY + "?prefix=" + directory(prefix) + place);
        }
        return Map.of();
    }

    private static Map<String, String> environment(PoolObjectStore store, Remote remote, String place) {
        Map<String, String> environment = new TreeMap<>(store.s3() == null ? Map.of() : environment(store.s3()));
        environment.put(VARIABLE, remote.scheme() + "://" + remote.folder() + place);
        Optional.ofNullable(remote.endpoint()).ifPresent(url -> environment.put(VARIABLE + "_ENDPOINT", url));
        Optional.ofNullable(store.azure()).ifPresent(azure -> environment.put(VARIABLE + "_ACCOUNT", azure.account()));
        if (remote.credentials() != null) {
            environment.put(VARIABLE + "_CREDENTIALS_DIRECTORY", CREDENTIALS);
        }
        return environment;
    }

    private static Map<String, String> environment(S3Bucket s3) {
        Map<String, String> environment = new TreeMap<>();
        Optional.ofNullable(s3.region()).ifPresent(region -> environment.put(VARIABLE + "_REGION", region));
        Optional.ofNullable(s3.pathStyle())
                .ifPresent(path -> environment.put(VARIABLE + "_PATH_STYLE", path.toString()));
        if (s3.caBundleRef() != null) {
            environment.put(VARIABLE + "_CA_FILE", CAS + "/" + CaBundleReference.DEFAULT_KEY);
        }
        return environment;
    }

    private static String directory(String prefix) {
        return prefix == null || prefix.endsWith("/")
                ? Optional.ofNullable(prefix).orElse("")
                : prefix + "/";
    }

    /** Adds the object store's volumes to the pod template. */
    static PodTemplateSpec mount(StoragePool pool, PodTemplateSpec template) {
        PoolObjectStore store = pool.getSpec().objectStore;
        if (store == null) {
            return template;
        }
        List<Mount> mounts = new ArrayList<>();
        Optional.ofNullable(store.s3())
                .map(S3Bucket::caBundleRef)
                .ifPresent(bundle -> mounts.add(Mount.ofCaBundle("object-store-authorities", bundle, CAS)));
        Remote.of(store)
                .map(Remote::credentials)
                .ifPresent(
                        secret -> mounts.add(Mount.ofSecret("object-store-credentials", secret.name(), CREDENTIALS)));
        Optional.ofNullable(store.volumeClaim()).map(ObjectStoreAccess::mount).ifPresent(mounts::add);
        PodTemplateSpec mounted = template;
        if (store.azure() != null && store.azure().credentialsSecretRef() == null) {
            // Azure's webhook gives a token only to pods with this label.
            mounted = new PodTemplateSpecBuilder(template)
                    .editMetadata()
                    .addToLabels("azure.workload.identity/use", "true")
                    .endMetadata()
                    .build();
        }
        for (Mount mount : mounts) {
            mounted = mount.addTo(mounted);
        }
        return mounted;
    }

    private static Mount mount(ObjectStoreClaim claim) {
        return new Mount(
                new VolumeBuilder()
                        .withName("objects")
                        .withNewPersistentVolumeClaim(claim.claimName(), null)
                        .build(),
                DIRECTORY,
                null);
    }
}
