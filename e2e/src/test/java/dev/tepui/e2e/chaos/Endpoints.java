package dev.tepui.e2e.chaos;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;

/** Where a {@link TableWorkload} sends its requests and files. */
interface Endpoints {
    String BUCKET = "input";

    /** The members for requests that must succeed. */
    List<URI> healthyMembers();

    /** The members for requests that may fail. */
    List<URI> runningMembers();

    /** A member of the latest fault. */
    URI affectedMember();

    /** The directory of {@link #BUCKET}. */
    Path bucket();
}
