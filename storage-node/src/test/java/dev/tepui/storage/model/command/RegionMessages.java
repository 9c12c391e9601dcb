package dev.tepui.storage.model.command;

import static dev.tepui.storage.model.command.CommandCodecTest.FULL_WRITE;
import static dev.tepui.storage.model.command.CommandCodecTest.bytes;
import static dev.tepui.storage.model.command.CommandCodecTest.request;

import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.changelog.Images;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.region.ContentDigest;
import dev.tepui.storage.model.region.RegionalItem;
import dev.tepui.storage.model.region.VersionTimestamp;
import dev.tepui.storage.model.region.VersioningSettings;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** Sample data group messages for global tables, one of each kind. */
final class RegionMessages {
    private static final VersionTimestamp STAMP = new VersionTimestamp(1_764_000_000_125L, 300, "eu-west-1");

    private RegionMessages() {}

    static void add(Map<String, Object> all) {
        RegionalItem item = new RegionalItem(bytes(1, 2), bytes(9, 8), STAMP);
        RegionalItem deletion = new RegionalItem(bytes(3), null, VersionTimestamp.FIRST);
        List<Command.ArrivedItem> items =
                List.of(new Command.ArrivedItem(0xABCD, item), new Command.ArrivedItem(0, deletion));
        List<Capture.Spec> wishes =
                List.of(new Capture.Spec("region us-east-1 an-id", Images.NONE, Capture.Use.DELIVER_ALL));
        all.put(
                "request-capture-stamped-table",
                request(new Command.CaptureTable(7, 3, wishes, new VersioningSettings(300, "eu-west-1"))));
        all.put("request-replicate-items", request(new Command.ReplicateItems(7, items, FULL_WRITE.indexes())));
        all.put("request-replicate-plain-items", request(new Command.ReplicateItems(7, items, null)));
        all.put(
                "request-replicate-items-with-origin",
                request(new Command.ReplicateItems(
                        7, List.of(new Command.ArrivedItem(0xABCD, item, "us-east-1")), null)));
        all.put("request-repeat-items", request(new Command.RepeatItems(7, List.of(bytes(1, 2, 3)))));
        all.put(
                "request-forget-stamps",
                request(new Command.ForgetStamps(7, List.of(bytes(1, 2, 3)), 1_764_000_000_000L)));
        all.put("request-send-anew", request(new Command.Resend(7, "region us-east-1 an-id", new Position(300, 2))));
        all.put("reply-replicated", new Reply.Replicated(List.of(2, 300), 4, 5));
        all.put("read-get-versions", new Read.GetVersions(7, List.of(bytes(1, 2, 3), bytes(4, 5)), 1 << 20));
        all.put("read-get-places", new Read.GetPlaces(7, bytes(1, 2, 3), 1_000));
        all.put(
                "read-reply-versions-are",
                new ReadReply.VersionsAre(Arrays.asList(item, null, deletion), List.of(true, false, false)));
        all.put(
                "read-reply-places-are",
                new ReadReply.PlacesAre(
                        List.of(
                                new ReadReply.StampedPlace(bytes(1, 2, 3), STAMP, 0, ContentDigest.NONE),
                                new ReadReply.StampedPlace(
                                        bytes(1, 2, 4), STAMP, 1_764_000_000_000L, ContentDigest.NONE)),
                        bytes(1, 2, 4)));
        all.put("read-get-places-with-digests", new Read.GetPlacesWithDigests(7, bytes(1, 2, 3), 1_000, 1 << 20));
        all.put("read-get-digests", new Read.GetDigests(7, List.of(bytes(1, 2, 3), bytes(4, 5))));
        all.put(
                "read-reply-places-with-digests",
                new ReadReply.PlacesAre(
                        List.of(
                                new ReadReply.StampedPlace(bytes(1, 2, 3), STAMP, 0, -3),
                                new ReadReply.StampedPlace(
                                        bytes(1, 2, 4), STAMP, 1_764_000_000_000L, ContentDigest.NONE)),
                        null));
        all.put("read-reply-last-places", new ReadReply.PlacesAre(List.of(), null));
    }
}
