package dev.tepui.e2e.kube.server;

import dev.tepui.e2e.kube.api.KubeApiServer;
import dev.tepui.e2e.process.Prerequisites;

/** Selects the Kubernetes API server of a test by the kind of run, never by what is installed. */
public final class TestApiServer {
    private TestApiServer() {}

    /** Starts kube-apiserver in {@code make test-system}, and the local API server otherwise. */
    public static KubernetesApi start(KubeApiServer.Options options) {
        return Prerequisites.isSystemRun() ? KubernetesApi.startReal(options) : KubernetesApi.start(options);
    }
}
