package dev.tepui.storage.feature.migration.source.sdk;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;

/** Fails a response that is larger than any of DynamoDB's, so that a faulty source cannot exhaust the heap. */
final class ResponseLimit implements ExecutionInterceptor {
    /** BatchGetItem returns 16 MB of items, and JSON adds to that. */
    private static final long MAX_BYTES = 48L << 20;

    @Override
    public Optional<InputStream> modifyHttpResponseContent(
            Context.ModifyHttpResponse context, ExecutionAttributes attributes) {
        return context.responseBody().map(LimitedStream::new);
    }

    private static final class LimitedStream extends FilterInputStream {
        private long bytes;

        LimitedStream(InputStream in) {
            super(in);
        }

        @Override
        public int read() throws IOException {
            count(1);
            return in.read();
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            int read = in.read(target, offset, length);
            count(read);
            return read;
        }

        private void count(int read) throws IOException {
            bytes += read;
            if (bytes > MAX_BYTES) {
                throw new IOException("the response is larger than " + MAX_BYTES + " bytes");
            }
        }
    }
}
