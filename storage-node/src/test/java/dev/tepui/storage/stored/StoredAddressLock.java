package dev.tepui.storage.stored;

import static org.awaitility.Awaitility.await;

import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.time.Duration;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** The stored data contains its member's address, so only one test class on this machine can use it at a time. */
final class StoredAddressLock implements BeforeAllCallback, AfterAllCallback {
    private static final InetSocketAddress LOCK = new InetSocketAddress(StoredDataWriter.ADDRESS, 7777);

    private DatagramSocket lock;

    @Override
    public void beforeAll(ExtensionContext context) {
        lock = await("no other test holds " + LOCK)
                .atMost(Duration.ofMinutes(10))
                .ignoreException(BindException.class)
                .until(() -> new DatagramSocket(LOCK), DatagramSocket::isBound);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        if (lock != null) {
            lock.close();
        }
    }
}
