package dev.tepui.operator.model;

import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Runs a {@link RandomUser} against the model. {@code -Dseed} and {@code -Druns} select other histories. */
class RandomChangesTest {
    @Test
    void shouldConvergeWithoutHarm() {
        String first = System.getProperty("seed", "1");
        long seed = "random".equals(first) ? new SplittableRandom().nextInt(Integer.MAX_VALUE) : Long.parseLong(first);

        for (long end = seed + Integer.getInteger("runs", 60); seed < end; seed++) {
            RandomUser user = seed % 3 == 0 ? new RandomUser(seed).withFailingExpansions() : new RandomUser(seed);
            assertThatCode(user::runWithAccidents)
                    .as("-Dseed=%d -Druns=1", seed)
                    .doesNotThrowAnyException();
        }
    }

    @Test
    void shouldWaitWhileALostNodeKeepsTheClaimOfAnEarlierStandIn() {
        assertThatCode(new RandomUser(445_810_601)::run).doesNotThrowAnyException();
        assertThatCode(new RandomUser(771_205_580)::run).doesNotThrowAnyException();
    }

    @Test
    void shouldReplaceTheVolumeOfAMemberThatStoppedBeforeItJoined() {
        assertThatCode(new RandomUser(771_202_358)::run).doesNotThrowAnyException();
    }

    @Test
    void shouldNameAPendingClaimThatDelaysARollingRestart() {
        assertThatCode(new RandomUser(771_207_193)::run).doesNotThrowAnyException();
    }

    @Test
    void shouldKeepAStatefulSetThatHasJustCreatedAPod() {
        assertThatCode(new RandomUser(583_204_824)::run).doesNotThrowAnyException();
    }

    @Test
    void shouldMoveNoReplicaWhileARestartIsReleased() {
        assertThatCode(new RandomUser(295_715_855)::run).doesNotThrowAnyException();
    }

    @Test
    void shouldReturnNoReplicaToAClaimWhoseDeletionTheCacheLacks() {
        assertThatCode(new RandomUser(91_002_342)::runWithAccidents).doesNotThrowAnyException();
    }

    @Test
    void shouldReplaceAVolumeInPlaceDuringAnAccidentIfThatIsConfirmed() {
        assertThatCode(new RandomUser(91_002_045)::runWithAccidents).doesNotThrowAnyException();
    }

    @Test
    void shouldAcceptTheLossOfAVolumeThatIsMarkedForAConfirmedDeletion() {
        assertThatCode(new RandomUser(540_002_125)::runWithAccidents).doesNotThrowAnyException();
    }

    @Test
    void shouldFinishNoChangeOfClassOnTheEmptyVolumesOfDeletedClaims() {
        assertThatCode(new RandomUser(500_902_387)::runWithAccidents).doesNotThrowAnyException();
    }

    @Test
    void shouldReattachVolumesAfterAWithdrawnExpansion() {
        assertThatCode(new RandomUser(510_002_397).withFailingExpansions()::runWithAccidents)
                .doesNotThrowAnyException();
        assertThatCode(new RandomUser(510_006_813).withFailingExpansions()::runWithAccidents)
                .doesNotThrowAnyException();
    }

    @Test
    void shouldReleaseAVolumeThatIsReservedForAFormerMember() {
        assertThatCode(new RandomUser(510_003_398)::runWithAccidents).doesNotThrowAnyException();
    }

    @Test
    void shouldReattachVolumesThatAreSmallerThanTheClaimTemplate() {
        assertThatCode(new RandomUser(530_005_158).withFailingExpansions()::runWithAccidents)
                .doesNotThrowAnyException();
    }

    @Test
    void shouldPlaceNoGroupOnANewCellBeforeItsVolumesAreProtected() {
        assertThatCode(new RandomUser(540_001_465)::runWithAccidents).doesNotThrowAnyException();
    }

    @Test
    void shouldNotWaitForARestartThatWaitsForTheArrivingMember() {
        assertThatCode(new RandomUser(510_003_501).withFailingExpansions()::runWithAccidents)
                .doesNotThrowAnyException();
    }

    @Test
    void shouldRevertAnExpansionThatBeganJustBeforeThePoolWasReplaced() {
        assertThatCode(new RandomUser(510_004_882)::runWithAccidents).doesNotThrowAnyException();
    }

    @Test
    void shouldKeepAStatefulSetThatHasAdoptedItsPodsLate() {
        assertThatCode(new RandomUser(92_000_315)::runWithAccidents).doesNotThrowAnyException();
    }

    @Test
    void shouldStartANewMemberWhosePodHoldsADeletedClaim() {
        assertThatCode(new RandomUser(92_001_840)::runWithAccidents).doesNotThrowAnyException();
    }

    @Test
    void shouldReattachTheVolumeThatGotTheOnlyCopyWhileItWasJoining() {
        assertThatCode(new RandomUser(93_004_889)::runWithAccidents).doesNotThrowAnyException();
    }

    @Test
    void shouldReplaceAReattachedVolumeWhosePvcNamesTheNewClass() {
        assertThatCode(new RandomUser(93_003_979)::runWithAccidents).doesNotThrowAnyException();
    }

    @Test
    void shouldReleaseNoPodWhenTheOnlyUpdatedOnesAreRemoved() {
        assertThatCode(new RandomUser(838_147_657)::run).doesNotThrowAnyException();
    }

    @Test
    void shouldGiveNoNewCellTheUnboundClaimsOfAWithdrawnClass() {
        assertThatCode(new RandomUser(660_000_849).withFailingExpansions()::runWithAccidents)
                .doesNotThrowAnyException();
    }
}
