package dev.tepui.storage.group.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class LargeItemPermitsTest {

    private final LargeItemPermits permits = new LargeItemPermits(256L << 20);

    @Test
    @Timeout(30)
    void shouldLetOneEntryAtATimeBufferMegabytesBesideOneWithALargeItem() throws InterruptedException {
        Thread second = new Thread(() -> {
            try (LargeItemPermits.Use use = permits.begin()) {
                use.retain(3 << 20);
            }
        });
        try (LargeItemPermits.Use first = permits.begin();
                LargeItemPermits.Use third = permits.begin()) {
            first.retain(3 << 20);
            second.start();

            await().until(() -> second.getState() == Thread.State.WAITING);
            assertThat(third.admit(new byte[400_000])).hasSize(400_000);
        }
        second.join();
    }
}
