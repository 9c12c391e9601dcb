package dev.tepui.crd.v1alpha1;

/** The audiences of ServiceAccount tokens for pools. An audience names the Service through which a client connects. */
public final class TokenAudience {
    /** The audience that every pool accepts. */
    public static final String ANY_POOL = "tepui.dev";

    private TokenAudience() {}

    /** The audience that only the pool behind this Service accepts. */
    public static String of(String service, String namespace) {
        return ANY_POOL + "/" + service + "." + namespace;
    }

    /** Whether some pool may accept the audience. */
    public static boolean isForPools(String audience) {
        return audience.equals(ANY_POOL) || audience.startsWith(ANY_POOL + "/");
    }
}
