package dev.tepui.storage.model.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.PlacementCodec;
import dev.tepui.storage.model.pool.MemberList.Member;
import java.util.HexFormat;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class MemberListChangeTest {
    private static final MemberList BEFORE = members("abc", 2);
    private static final MemberList AFTER = members("abx", 2);
    private static final Placement SETTLED = Placement.initial(BEFORE, 6).first();
    private static final Placement CHANGING = SETTLED.changing(BEFORE, AFTER);

    /** Each letter is a zone. */
    static MemberList members(String zones, int cells) {
        return MemberList.parse(
                zones.chars()
                        .boxed()
                        .flatMap(zone ->
                                IntStream.range(0, cells).mapToObj(cell -> "%c/%c%d".formatted(zone, zone, cell)))
                        .collect(Collectors.joining(",")),
                1);
    }

    private static Placement afterArrivalOf(Placement placement, int... groups) {
        Placement result = placement;
        for (int group : groups) {
            result = result.changed(group, placement.change().since());
        }
        return result;
    }

    @Test
    void shouldMoveOneGroupOfEachCellAtATime() {
        Placement placement = afterArrivalOf(CHANGING, 0);

        assertThat(placement.change().moving()).containsExactly(1, 2);
        assertThat(placement.holders(0)).map(Member::host).containsExactly("a0", "b0", "x0");
        assertThat(placement.holders(2)).map(Member::host).containsExactly("a0", "b0", "x0", "c0");
        assertThat(placement.holders(4)).map(Member::host).containsExactly("a0", "b0", "c0");
        assertThat(placement.groupsOf(AFTER.byHost("a0").orElseThrow())).containsExactly(-1, 0, 2, 4);
        assertThat(placement.groupsOf(AFTER.byHost("x0").orElseThrow())).containsExactly(-1, 0);
    }

    @Test
    void shouldMoveOnlyTheGroupsOfAReplacedMember() {
        MemberList replaced = MemberList.parse(BEFORE.text().replace("b1", "stand-in"), 1);

        assertThat(SETTLED.changing(BEFORE, replaced).change())
                .isEqualTo(new MemberListChange(2, BEFORE, Set.of(3, 5), Set.of(1)));
    }

    @Test
    void shouldEndWithTheCatalogue() {
        Member leaving = BEFORE.byHost("c0").orElseThrow();
        Placement almost = afterArrivalOf(CHANGING, 0, 1, 2, 3, 4);

        assertThat(afterArrivalOf(almost, Placement.CATALOGUE)).isSameAs(almost);
        assertThat(almost.excludes(leaving)).isFalse();
        assertThat(afterArrivalOf(almost, 5).excludes(leaving)).isTrue();
        assertThat(afterArrivalOf(almost, 5, Placement.CATALOGUE).allMembers()).isEqualTo(AFTER.members());
    }

    @Test
    void shouldKeepTheHoldersOfEveryGroupWhenItIsReversed() {
        Placement halfway = afterArrivalOf(CHANGING, 0);

        Placement reversed = halfway.changing(AFTER, BEFORE);

        for (int group = Placement.CATALOGUE; group < 6; group++) {
            assertThat(reversed.holders(group)).containsExactlyInAnyOrderElementsOf(halfway.holders(group));
        }
        assertThat(reversed.changed(2, halfway.change().since()))
                .as("after a late report")
                .isSameAs(reversed);
        assertThat(afterArrivalOf(reversed, 1, 2, 0, Placement.CATALOGUE).allMembers())
                .isEqualTo(BEFORE.members());
    }

    @Test
    void shouldRejectChangesThatConflict() {
        Stream.<ThrowingCallable>of(
                        () -> CHANGING.changing(AFTER, members("aby", 2)),
                        () -> CHANGING.moving(4, 1),
                        () -> CHANGING.splitting(4, CHANGING.layout().firstHash(4) + 1),
                        () -> CHANGING.with(members("abx", 3), 3),
                        () -> SETTLED.moving(0, 1).changing(BEFORE, AFTER),
                        () -> SETTLED.splitting(0, 1).changing(BEFORE, AFTER),
                        () -> SETTLED.changing(members("aby", 2), AFTER),
                        () -> SETTLED.changing(BEFORE, members("abx", 3)),
                        () -> SETTLED.changing(BEFORE, MemberList.parse("a/a1,a/a0", 1)))
                .forEach(change -> assertThatIllegalArgumentException().isThrownBy(change));
    }

    @Test
    void shouldKeepItsStoredFormat() {
        Placement placement = Placement.initial(members("a", 1), 2).first().changing(members("a", 1), members("b", 1));
        BinaryWriter out = new BinaryWriter(64);

        PlacementCodec.put(out, placement);
        PlacementCodec.putHistory(out, placement);

        assertThat(HexFormat.of().formatHex(out.toByteArray()))
                .endsWith("020000" + "02" + "04612f613001" + "0101" + "0100");
        assertThat(PlacementCodec.getWithHistory(new BinaryReader(out.toByteArray())))
                .isEqualTo(placement);
    }
}
