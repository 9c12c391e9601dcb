package dev.tepui.storage.simulation.scenario;

import dev.tepui.storage.simulation.cluster.Setup;
import dev.tepui.storage.simulation.cluster.World;
import dev.tepui.storage.simulation.kernel.EventLoop;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Runs a script on a simulated pool of one cell, without faults other than those that the script causes. */
final class Scripts {
    /** After this time, every group is led by its preferred member. */
    private static final long BALANCING_MILLIS = 8_000;

    private Scripts() {}

    /** Fails with the end of the trace if the script or a member fails. */
    static void run(Path directory, Setup setup, Consumer<World> script) {
        EventLoop loop = new EventLoop(1);
        try {
            World.run(loop, directory, setup, world -> {
                        loop.pause(BALANCING_MILLIS);
                        script.accept(world);
                    })
                    .ifPresent(failure -> {
                        throw new AssertionError(String.join("\n", loop.trace().lastLines()), failure);
                    });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the sum of a counter over all members and labels. */
    static double counter(World world, String name) {
        return world.members().stream()
                .flatMap(member ->
                        member.admin("GET", "/metrics", "").body().asText().lines())
                .filter(line -> line.startsWith(name + "{"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }
}
