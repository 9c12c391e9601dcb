package dev.tepui.e2e.cluster;

import dev.tepui.testing.ProjectFiles;
import java.util.List;
import java.util.stream.Stream;

/** Stops the local clusters and keeps their data. */
final class DownCommand implements Main.Command {

    @Override
    public int run(ProjectFiles project, ClusterHome home) {
        List<ClusterHome> running = Stream.of(home.in(RegionsCommand.OTHER_REGION), home)
                .filter(each -> new BackgroundProcess(each).find().isPresent())
                .toList();
        if (running.isEmpty()) {
            System.out.println("No local cluster is running.");
        }
        for (ClusterHome each : running) {
            BackgroundProcess background = new BackgroundProcess(each);
            System.out.println("Stopping the local cluster");
            background.find().ifPresent(background::stop);
            System.out.println("Stopped. The data remains in " + each.directory() + " for the next start.");
        }
        return 0;
    }
}
