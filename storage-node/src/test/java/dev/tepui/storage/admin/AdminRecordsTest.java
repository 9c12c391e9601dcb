package dev.tepui.storage.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.tepui.admin.AdminCodec;
import dev.tepui.admin.Bodies;
import dev.tepui.admin.NodeStatus;
import dev.tepui.admin.PoolMembers;
import dev.tepui.admin.Quotas;
import dev.tepui.admin.SweepSettings;
import dev.tepui.admin.TableState;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Pins the shared records of the admin API to the released JSON. */
public class AdminRecordsTest {
    private static final Path GOLDEN = Path.of("src/test/resources/golden/admin");

    /** Converts a record as a response does. */
    public static JsonObject json(Object body) {
        return Buffer.buffer(AdminCodec.write(body)).toJsonObject();
    }

    static Stream<Arguments> bodies() {
        return Stream.concat(
                Stream.of(
                                "",
                                "-restored",
                                "-with-autoscaling",
                                "-with-backups",
                                "-with-indexes",
                                "-with-migration",
                                "-with-sinks")
                        .map(variant -> Arguments.of("table-state" + variant, TableState.class)),
                Stream.of(
                        Arguments.of("status", NodeStatus.class),
                        Arguments.of("backups", Bodies.BackupList.class),
                        Arguments.of("backups-creating", Bodies.BackupList.class),
                        Arguments.of("error", Bodies.Failure.class),
                        Arguments.of("form", Bodies.Bootstrap.class),
                        Arguments.of("post-backup", Bodies.BackupRequest.class),
                        Arguments.of("quotas", Quotas.class),
                        Arguments.of("time-to-live", SweepSettings.class)));
    }

    @ParameterizedTest
    @MethodSource("bodies")
    void shouldNeitherLoseNorAddAMember(String file, Class<?> type) throws IOException {
        String released = Files.readString(GOLDEN.resolve(file + ".json"));

        Object body = AdminCodec.readResponse(released.getBytes(StandardCharsets.UTF_8), type);

        assertThat(json(body)).isEqualTo(new JsonObject(released.replace("\"leader\": null,", "")));
    }

    @Test
    void shouldIgnoreTheMembersOfANewerRelease() {
        byte[] newer = "{\"cells\": 2, \"members\": \"a/b\", \"more\": {}}".getBytes(StandardCharsets.UTF_8);

        assertThat(AdminCodec.readRequest(newer, PoolMembers.class)).isEqualTo(new PoolMembers("a/b", 2, null));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"members": "a/b"}                | cells is missing or has the wrong type
            {"members": "a/b", "cells": 1.5}  | cells is missing or has the wrong type
            {"members": "a/b", "cells": "1"}  | cells is missing or has the wrong type
            {"members": "a/b", "cells": null} | cells is missing or has the wrong type
            {"members": 7, "cells": 1}        | members is missing or has the wrong type
            []                                | the body is not a valid JSON object
            {"members"                        | the body is not a valid JSON object
            {"members": "a/b", "cells": 1} {} | the body is not a valid JSON object
            null                              | the body is null
            """)
    void shouldRejectAMalformedRequest(String body, String reason) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> AdminCodec.readRequest(body.getBytes(StandardCharsets.UTF_8), PoolMembers.class))
                .withMessage(reason);
    }
}
