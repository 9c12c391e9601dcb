package dev.tepui.e2e.process;

import java.nio.file.Path;

/** The directory for the tools and earlier releases that all checkouts of a user share. */
public final class CacheDirectory {
    private CacheDirectory() {}

    /** Returns a path in {@code $XDG_CACHE_HOME/tepui}, which defaults to {@code ~/.cache/tepui}. */
    public static Path resolve(String path) {
        String variable = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
        Path cache = variable.isBlank() ? Path.of(System.getProperty("user.home"), ".cache") : Path.of(variable);
        return cache.resolve("tepui").resolve(path);
    }

    /** Returns the directory of the Kubernetes binaries and etcd, which {@code TEPUI_KUBERNETES} overrides. */
    public static Path kubernetes() {
        String variable = System.getenv().getOrDefault("TEPUI_KUBERNETES", "");
        return variable.isBlank() ? resolve("kubernetes") : Path.of(variable);
    }
}
