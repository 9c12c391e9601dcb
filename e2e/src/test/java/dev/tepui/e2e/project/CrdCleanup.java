package dev.tepui.e2e.project;

/** Deletes Tepui's CRDs from an API server that tests share. */
public final class CrdCleanup {
    /**
     * Kubernetes 1.34 creates the watch cache of a kind at its first request. If that request comes from the CRD's
     * finalizer, it fails with "storage is (re)initializing", and the deletion can hang. A running operator has watched
     * every kind; here, each is listed first.
     */
    private static final String SCRIPT = """
            for kind in {tables,storagepools,backups,backupschedules,globaltables}.tepui.dev; do
              if [[ $(kubectl get crd "$kind" --ignore-not-found --output name) ]]; then
                kubectl wait --for=condition=Established crd "$kind"
                kubectl get --raw "/apis/tepui.dev/v1alpha1/${kind%%.*}" >/dev/null
              fi
            done
            kubectl delete crd --ignore-not-found {tables,storagepools,backups,backupschedules,globaltables}.tepui.dev
            """;

    private CrdCleanup() {}

    /** Deletes the CRDs that exist, with all their resources, and waits for completion. */
    public static void run(Terminal terminal) {
        terminal.run(SCRIPT);
    }
}
