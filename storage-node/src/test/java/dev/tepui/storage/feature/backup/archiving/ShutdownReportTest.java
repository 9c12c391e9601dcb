package dev.tepui.storage.feature.backup.archiving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;

class ShutdownReportTest {
    @Test
    void shouldKeepItsWireFormat() {
        ShutdownReport report = new ShutdownReport(ShutdownReport.Phase.DRAINED, 258);
        byte[] encoded = {2, 0, 0, 0, 0, 0, 0, 1, 2};

        assertThat(report.encode()).isEqualTo(encoded);
        assertThat(ShutdownReport.decode(encoded)).isEqualTo(report);
    }

    @Test
    void shouldRejectAnUnknownPhase() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ShutdownReport.decode(new byte[] {3, 0, 0, 0, 0, 0, 0, 0, 0}))
                .withMessage("unknown shutdown phase 3");
    }
}
