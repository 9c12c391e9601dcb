package dev.tepui.storage.objectstore.s3;

import dev.tepui.storage.objectstore.remote.ServerProcess;
import dev.tepui.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

@SystemTest
class MinioStoreTest extends RealS3Contract {
    @Override
    ServerProcess start(Path directory, int port) throws IOException {
        return new ServerProcess(
                List.of(
                        ServerProcess.installed("minio", "minio"),
                        "server",
                        "--quiet",
                        "--address",
                        "127.0.0.1:" + port,
                        "data"),
                Map.of(
                        "MINIO_ROOT_USER",
                        KEY,
                        "MINIO_ROOT_PASSWORD",
                        SECRET,
                        "MINIO_BROWSER",
                        "off",
                        "MINIO_UPDATE",
                        "off"),
                directory);
    }
}
