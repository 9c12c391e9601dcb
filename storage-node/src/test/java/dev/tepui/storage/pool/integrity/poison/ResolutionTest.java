package dev.tepui.storage.pool.integrity.poison;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.pool.MemberList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResolutionTest {

    private static final List<MemberList.Member> MEMBERS =
            MemberList.parse("a/a,b/b,c/c", 8010).members();

    @ParameterizedTest
    @CsvSource({
        "UNAPPLIED, UNAPPLIED, UNAPPLIED, AwaitConfirmation",
        "HELD, HELD, UNAPPLIED, AwaitConfirmation",
        "HELD, HELD, UNKNOWN, Wait",
        "HELD, HELD, APPLIED_EARLIER, Wait",
        "HELD, HELD, HELD, Reject",
        "HELD, REJECTED, UNKNOWN, Reject",
        "HELD, REJECTED, APPLIED, Reject",
        "HELD, HELD, APPLIED, Rebuild",
        "HELD, UNKNOWN, APPLIED, Wait",
        "UNAPPLIED, UNKNOWN, APPLIED, Rebuild",
        "REBUILDING, UNKNOWN, APPLIED, Rebuild",
        "UNAPPLIED, REBUILDING, UNAPPLIED, Wait",
        "UNAPPLIED, STOPPED_EARLIER, UNAPPLIED, Wait",
        "UNAPPLIED, NEWER_VERSION, NEWER_VERSION, Wait"
    })
    void shouldRejectOnlyWhatNoMemberCanApply(EntryState own, EntryState second, EntryState third, String expected) {
        Resolution resolution =
                Resolution.of(own, Map.of(MEMBERS.get(0), own, MEMBERS.get(1), second, MEMBERS.get(2), third));

        assertThat(resolution.getClass().getSimpleName()).isEqualTo(expected);
    }
}
