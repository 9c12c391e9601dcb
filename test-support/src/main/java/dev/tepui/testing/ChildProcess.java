package dev.tepui.testing;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * A child process that the operating system terminates when this process exits, even if this process is killed with
 * SIGKILL and runs no shutdown hook. Thread-safe.
 */
public final class ChildProcess {

    /**
     * Linux delivers the parent-death signal when the <em>thread</em> that forked ends. One thread that lives as long
     * as the process therefore starts every child.
     */
    private static final ExecutorService STARTER = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("process-starter").daemon().factory());

    private static final boolean PARENT_DEATH_SIGNAL = supportsParentDeathSignal();

    /** Exits if the parent died before the signal was armed. The PID remains that of the command. */
    private static final String CHECK_PARENT = "test \"$PPID\" = \"$0\" || exit 1; exec \"$@\"";

    /**
     * Fallback for systems without the signal: a background shell checks every second that parent and child are alive.
     */
    private static final String POLL_PARENT = "(while kill -0 \"$0\" && kill -0 $$; do sleep 1; done; kill -9 $$) "
            + "</dev/null >/dev/null 2>&1 & exec \"$@\"";

    /** The polling interval for awaited conditions. */
    private static final Duration POLL = Duration.ofMillis(20);

    private final Process process;

    private ChildProcess(Process process) {
        this.process = process;
    }

    /**
     * Starts a command.
     *
     * @param command program and arguments
     * @param environment the whole environment of the child except PATH, HOME and LANG, which it inherits
     * @param directory its working directory
     * @param log file to which its standard output and error are appended
     */
    public static ChildProcess start(List<String> command, Map<String, String> environment, Path directory, Path log) {
        return start(command, environment, directory, log, PARENT_DEATH_SIGNAL);
    }

    /** Like {@link #start}, but runs this JVM's {@code java} binary with the arguments. */
    public static ChildProcess startJava(
            List<String> arguments, Map<String, String> environment, Path directory, Path log) {
        return startJava(List.of(), arguments, environment, directory, log);
    }

    /** Starts Java through a launcher, which must replace itself with its arguments. */
    public static ChildProcess startJava(
            List<String> launcher, List<String> arguments, Map<String, String> environment, Path directory, Path log) {
        List<String> command = new ArrayList<>(launcher);
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(arguments);
        return start(command, environment, directory, log);
    }

    static ChildProcess start(
            List<String> command, Map<String, String> environment, Path directory, Path log, boolean deathSignal) {
        List<String> wrapped = new ArrayList<>();
        if (deathSignal) {
            wrapped.addAll(List.of("setpriv", "--pdeathsig", "KILL", "--"));
        }
        wrapped.addAll(List.of("sh", "-c", deathSignal ? CHECK_PARENT : POLL_PARENT));
        wrapped.add(Long.toString(ProcessHandle.current().pid()));
        wrapped.addAll(command);
        ProcessBuilder builder = new ProcessBuilder(wrapped)
                .directory(directory.toFile())
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().keySet().retainAll(List.of("PATH", "HOME", "LANG"));
        builder.environment().putAll(environment);
        try {
            return new ChildProcess(STARTER.submit(builder::start).get());
        } catch (ExecutionException e) {
            throw new UncheckedIOException("cannot start " + command.getFirst(), new IOException(e.getCause()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while starting " + command.getFirst(), e);
        }
    }

    /** Process id of the command itself. */
    public long pid() {
        return process.pid();
    }

    /** Whether the process is still running. */
    public boolean isAlive() {
        return process.isAlive();
    }

    /** The exit code, or 128 plus the signal number. Call only after the process has exited. */
    public int exitCode() {
        return process.exitValue();
    }

    /** Completes when the process has ended. */
    public CompletableFuture<Process> onExit() {
        return process.onExit();
    }

    /** Sends SIGTERM and returns immediately. */
    public void terminate() {
        process.destroy();
    }

    /** Sends SIGKILL to the process and its descendants, and returns immediately. */
    public void kill() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }

    /** Sends SIGTERM, then SIGKILL after the grace period. Blocks until the process has exited. */
    public void stop(Duration grace) {
        terminate();
        if (!awaitExit(grace)) {
            kill();
            awaitExit(Duration.ofSeconds(10));
        }
    }

    /** Freezes the process (SIGSTOP). It keeps its sockets open but does not respond. */
    public void pause() {
        signal("STOP");
    }

    /** Makes a JVM print the stacks of its threads to its log (SIGQUIT). */
    public void dumpThreads() {
        signal("QUIT");
    }

    /** Undoes {@link #pause()} (SIGCONT). */
    public void resume() {
        signal("CONT");
    }

    /**
     * Blocks until the condition holds.
     *
     * @param what a description of the condition
     * @throws IllegalStateException if the timeout expires or the process exits first
     */
    public void awaitUntil(String what, BooleanSupplier condition, Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean()) {
            if (!isAlive()) {
                throw new IllegalStateException(
                        "the process exited with code " + exitCode() + " before the condition was met: " + what);
            }
            if (System.nanoTime() > deadline) {
                throw new IllegalStateException("the condition was not met within " + timeout + ": " + what);
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    /** Blocks until the process has exited. Returns false if it is still running after the timeout. */
    public boolean awaitExit(Duration timeout) {
        try {
            return process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return !process.isAlive();
        }
    }

    private void signal(String name) {
        try {
            // The shell's built-in command, because a minimal system has no kill binary.
            new ProcessBuilder("sh", "-c", "kill -" + name + " " + pid())
                    .inheritIO()
                    .start()
                    .waitFor();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot send SIG" + name, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static boolean supportsParentDeathSignal() {
        return SearchPath.find("setpriv")
                .filter(ChildProcess::helpMentionsDeathSignal)
                .isPresent();
    }

    /** BusyBox has a setpriv too, without this option. */
    private static boolean helpMentionsDeathSignal(Path setpriv) {
        try {
            Process help = new ProcessBuilder(setpriv.toString(), "--help")
                    .redirectErrorStream(true)
                    .start();
            return new String(help.getInputStream().readAllBytes()).contains("--pdeathsig");
        } catch (IOException e) {
            return false;
        }
    }
}
