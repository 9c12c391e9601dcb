package dev.tepui.cli.failure;

/** The exit codes of the kubectl plugin. Scripts depend on them, so they never change. */
public final class ExitCode {
    public static final int OK = 0;

    public static final int FAILED = 1;

    /** The arguments are invalid. */
    public static final int USAGE = 2;

    /** The command has found a problem in the pool, or in the source of a migration. */
    public static final int UNHEALTHY = 3;

    /** The command has stopped waiting, and the operation continues in the cluster. */
    public static final int TIMEOUT = 4;

    private ExitCode() {}
}
