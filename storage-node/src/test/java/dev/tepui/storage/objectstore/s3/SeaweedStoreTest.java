package dev.tepui.storage.objectstore.s3;

import dev.tepui.storage.objectstore.remote.ServerProcess;
import dev.tepui.testing.Ports;
import dev.tepui.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

@SystemTest
class SeaweedStoreTest extends RealS3Contract {
    @Override
    protected boolean servesDirectories() {
        return true;
    }

    @Override
    ServerProcess start(Path directory, int port) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                ServerProcess.installed("seaweedfs", "weed"),
                "server",
                "-dir=.",
                "-ip=127.0.0.1",
                "-ip.bind=127.0.0.1",
                "-master.volumeSizeLimitMB=64",
                "-master.raftHashicorp",
                "-master.electionTimeout=500ms",
                "-volume.max=64",
                "-s3",
                "-s3.port=" + port,
                "-s3.port.iceberg=0"));
        for (String other : List.of(
                "master.port",
                "master.port.grpc",
                "volume.port",
                "volume.port.grpc",
                "filer.port",
                "filer.port.grpc",
                "s3.port.grpc")) {
            command.add("-" + other + "=" + Ports.allocate());
        }
        return new ServerProcess(command, Map.of("AWS_ACCESS_KEY_ID", KEY, "AWS_SECRET_ACCESS_KEY", SECRET), directory);
    }
}
