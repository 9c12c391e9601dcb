package dev.tepui.storage.pool.request.admission;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PaceTest {
    private static final Demand CACHED = SimulatedMember.write(1, 1, 1);

    /** Offers writes for a second to a pace of a tenth of a CPU, and returns the highest cost of one later round. */
    private static long largestBurst(Demand write) {
        Pace pace = new Pace(Gate.PROPOSALS);
        pace.limitTo(0.1);
        long largest = 0;
        for (int round = 1; round <= 10 * Admission.ROUNDS_PER_INTERVAL; round++) {
            pace.startRound(1);
            long admitted = 0;
            for (; pace.hasRoom(); admitted += write.cost()) {
                Ticket ticket = new Ticket(null, Gate.PROPOSALS, write, null, 0);
                ticket.cost = write.cost();
                pace.add(ticket);
            }
            largest = round > Admission.ROUNDS_PER_INTERVAL ? Math.max(largest, admitted) : 0;
            if (round % Admission.ROUNDS_PER_INTERVAL == 0) {
                pace.advance(1, Delays.Summary.NONE, false, false);
            }
        }
        return largest;
    }

    @Test
    void shouldProposeWritesThatReadTheDiskInSmallBursts() {
        assertThat(largestBurst(CACHED)).isGreaterThan(Gate.PROPOSALS.burst());
        assertThat(largestBurst(CACHED.withDiskReads(1))).isLessThan(Gate.PROPOSALS.burst() / 2);
    }
}
