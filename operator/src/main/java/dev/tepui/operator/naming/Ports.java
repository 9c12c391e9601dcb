package dev.tepui.operator.naming;

/** The ports of a storage node. They match the node's defaults, and the pod template declares them. */
public final class Ports {
    /** DynamoDB API. */
    public static final int API = 8000;
    /** DynamoDB API over TLS. */
    public static final int API_TLS = 8443;
    /** Replication between members. */
    public static final int RAFT = 8010;
    /** Probes, metrics and the admin API. */
    public static final int ADMIN = 8020;
    /** The admin API over TLS. */
    public static final int ADMIN_TLS = 8021;

    /** Replication between regions. */
    public static final int REGIONS = 8030;

    /** The Lambda Runtime API. The pod template does not declare it, because a changed template restarts members. */
    public static final int LAMBDA = 8040;
    /** The Lambda Runtime API in its Service. Runtime clients use the default port if the address has a path. */
    public static final int LAMBDA_SERVICE = 80;

    /** DAX. This is the default port of {@code dax://} URLs. */
    public static final int DAX = 8111;
    /** DAX over TLS. This is the default port of {@code daxs://} URLs. */
    public static final int DAX_TLS = 9111;

    private Ports() {}
}
