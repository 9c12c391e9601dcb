package dev.tepui.operator.desired;

import static dev.tepui.operator.desired.StorageNodePod.extend;
import static dev.tepui.operator.desired.StorageNodePod.variable;

import dev.tepui.crd.v1alpha1.CaBundleReference;
import dev.tepui.crd.v1alpha1.KmsKey;
import dev.tepui.crd.v1alpha1.PoolEncryption;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.VaultKey;
import dev.tepui.operator.naming.PoolNames;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.ProjectedVolumeSourceBuilder;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the pod settings for encryption at rest: the volume with the pool's keys, and access to the Vault or KMS that
 * has encrypted them. Pools without encryption have none of these variables and volumes.
 */
final class EncryptionKeys {
    private static final String DIRECTORY = "/etc/tepui/encryption";
    private static final String VAULT = "/etc/tepui/vault";
    private static final String KMS_CREDENTIALS = "/etc/tepui/kms";

    /** The audience of the pod's token. Vault's role must have the same audience. */
    private static final String AUDIENCE = "vault";

    private static final long TOKEN_SECONDS = 3_600;

    private EncryptionKeys() {}

    /**
     * Adds the key volumes to the pod template. The variables are in the pod instead of the shared ConfigMap, because a
     * container that restarts in an older pod would otherwise see them without having the keys.
     */
    static PodTemplateSpec mount(StoragePool pool, PodTemplateSpec template) {
        PoolEncryption encryption = pool.getSpec().encryption;
        if (encryption == null) {
            return template;
        }
        List<Mount> mounts = new ArrayList<>(List.of(
                Mount.ofSecret(PoolNames.KEYS_VOLUME, encryption.secretRef().name(), DIRECTORY)));
        List<EnvVar> environment = new ArrayList<>(List.of(variable("TEPUI_ENCRYPTION_DIR", DIRECTORY)));
        if (encryption.vault() != null) {
            add(encryption.vault(), mounts, environment);
        }
        if (encryption.kms() != null) {
            add(encryption.kms(), mounts, environment);
        }
        PodTemplateSpec mounted = template;
        for (Mount mount : mounts) {
            mounted = mount.addTo(mounted);
        }
        return extend(mounted, List.of(), environment);
    }

    private static void add(VaultKey vault, List<Mount> mounts, List<EnvVar> environment) {
        environment.add(variable("TEPUI_VAULT_ADDRESS", vault.address()));
        environment.add(variable("TEPUI_VAULT_KEY", vault.transitPath() + "/" + vault.key()));
        environment.add(variable("TEPUI_VAULT_ROLE", vault.loginPath() + "/" + vault.role()));
        if (vault.namespace() != null) {
            environment.add(variable("TEPUI_VAULT_NAMESPACE", vault.namespace()));
        }
        environment.add(variable("TEPUI_VAULT_DIR", VAULT));
        ProjectedVolumeSourceBuilder files = new ProjectedVolumeSourceBuilder()
                .withDefaultMode(StorageNodePod.SECRET_MODE)
                .addNewSource()
                .withNewServiceAccountToken(AUDIENCE, TOKEN_SECONDS, "token")
                .endSource();
        CaBundleReference bundle = vault.caBundleRef();
        if (bundle != null) {
            files.addNewSource()
                    .withNewConfigMap()
                    .withName(bundle.name())
                    .withOptional(true)
                    .addNewItem(bundle.key(), null, CaBundleReference.DEFAULT_KEY)
                    .endConfigMap()
                    .endSource();
        }
        mounts.add(new Mount(
                new VolumeBuilder()
                        .withName(PoolNames.KEYS_VOLUME + "-vault")
                        .withProjected(files.build())
                        .build(),
                VAULT,
                true));
    }

    private static void add(KmsKey kms, List<Mount> mounts, List<EnvVar> environment) {
        environment.add(variable("TEPUI_KMS_KEY", kms.keyARN()));
        if (kms.endpoint() != null) {
            environment.add(variable("TEPUI_KMS_ENDPOINT", kms.endpoint()));
        }
        if (kms.credentialsSecretRef() != null) {
            environment.add(variable("TEPUI_KMS_CREDENTIALS_DIRECTORY", KMS_CREDENTIALS));
            mounts.add(Mount.ofSecret(
                    PoolNames.KEYS_VOLUME + "-kms", kms.credentialsSecretRef().name(), KMS_CREDENTIALS));
        }
    }
}
