package dev.tepui.operator.status;

import dev.tepui.admin.text.Shell;
import dev.tepui.crd.v1alpha1.StoragePool;

/** The command with which an administrator confirms a token that the members have reported. Pure. */
final class AnnotateCommand {
    private AnnotateCommand() {}

    static String of(StoragePool pool, String annotation, String token) {
        return Shell.command(
                "kubectl annotate --overwrite --namespace",
                pool.getMetadata().getNamespace(),
                "storagepool",
                pool.getMetadata().getName(),
                annotation + "=" + token);
    }
}
