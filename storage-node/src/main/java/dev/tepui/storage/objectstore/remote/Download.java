package dev.tepui.storage.objectstore.remote;

import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.objectstore.ObjectStoreException.Kind;
import java.io.IOException;
import java.io.InputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An input stream over an object that reconnects and resumes at the current position if the connection breaks. */
final class Download extends InputStream {
    /** See {@link Bucket#get}. */
    interface Source {
        Bucket.Part from(long position, String versionOrNull);
    }

    private static final Logger LOG = LoggerFactory.getLogger(Download.class);

    /** Limit of consecutive connection failures without a byte received. */
    private static final int BREAKS_MAX = 3;

    private final Source source;
    private final String version;
    private final Long length;
    private Bucket.Part part;
    private long position;
    private int breaks;

    Download(Source source) {
        this.source = source;
        part = source.from(0, null);
        version = part.version();
        length = part.objectBytes();
    }

    @Override
    public int read() {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] into, int offset, int wanted) {
        while (length == null || position < length) {
            Exception broken = null;
            try {
                int read = part.content().read(into, offset, wanted);
                if (read < 0 && length == null) {
                    return read;
                }
                if (read >= 0) {
                    position += read;
                    breaks = read > 0 ? 0 : breaks;
                    return read;
                }
            } catch (IOException | RuntimeException failure) {
                broken = failure;
            }
            close();
            // A store that transforms the content ignores a range.
            if (++breaks > BREAKS_MAX || length == null && position > 0) {
                throw new ObjectStoreException(
                        Kind.UNAVAILABLE,
                        "object store: a download was interrupted after " + position
                                + (length == null ? "" : " of " + length) + " bytes and could not be resumed",
                        broken);
            }
            part = source.from(position, version);
        }
        return -1;
    }

    @Override
    public void close() {
        try {
            part.abort().close();
        } catch (IOException broken) {
            LOG.debug("cannot abort a download", broken);
        }
    }
}
