package dev.tepui.storage.model.pool;

import dev.tepui.storage.model.pool.MemberList.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The assignment of replication groups to members, as stored in the catalogue. A group lives on a cell, with one
 * replica in every zone; while it moves, its replicas are on two cells. The catalogue's voters are always cell 0, and
 * all other members follow it as learners. Immutable.
 *
 * @param version incremented by every change; 0 until the placement has been stored, during which each node uses its
 *     own configuration
 * @param cells the number of cells that should hold groups, 1 to {@code members.cells()}; the remaining cells are being
 *     drained
 * @param places the location of each group
 * @param layout the hash ranges of the groups
 * @param planned the pending split, or null; there is at most one at a time
 * @param change the change that leads to {@code members}, or null; groups neither split nor change cells meanwhile
 */
public record Placement(
        long version,
        MemberList members,
        int cells,
        List<Place> places,
        GroupLayout layout,
        PlannedSplit planned,
        MemberListChange change) {
    /** The catalogue's number, as in {@code consensus.Replica.CATALOGUE}. */
    static final int CATALOGUE = -1;

    /**
     * The location of a group.
     *
     * @param cell the group's cell, or its destination while it moves
     * @param from the source cell of a move; equal to {@code cell} if the group is not moving
     */
    public record Place(int cell, int from) {
        /** Whether the group is moving. */
        public boolean isMoving() {
            return cell != from;
        }

        /** Whether the group has, or may have, replicas on a cell. */
        public boolean touches(int other) {
            return cell == other || from == other;
        }
    }

    /**
     * A pending split. The new group gets the next number and starts on the same members.
     *
     * @param group the group to split
     * @param firstHash the first hash of the new group
     */
    public record PlannedSplit(int group, int firstHash) {}

    /** Creates the placement of a pool whose groups have never been split. */
    public Placement(long version, MemberList members, int cells, List<Place> places) {
        this(version, members, cells, places, GroupLayout.of(places.size()), null, null);
    }

    /** Copies the list and checks the cells. */
    public Placement {
        places = List.copyOf(places);
        if (cells < 1 || cells > members.cells()) {
            throw new IllegalArgumentException("a pool of " + members.cells() + " cells cannot use " + cells);
        }
        if (places.size() != layout.count()) {
            throw new IllegalArgumentException(places.size() + " places for " + layout);
        }
    }

    /** Returns the default placement of a new pool: group g on cell {@code g mod cells}. */
    public static Placement initial(MemberList members, int groups) {
        List<Place> places = IntStream.range(0, groups)
                .map(group -> group % members.cells())
                .mapToObj(cell -> new Place(cell, cell))
                .toList();
        return new Placement(0, members, members.cells(), places);
    }

    /** Returns a configured placement in which a member also looks for its pool among these members. */
    public Placement alsoOn(MemberList others) {
        MemberListChange unknown = new MemberListChange(0, others, Set.of(), Set.of());
        return others.equals(members) ? this : new Placement(version, members, cells, places, layout, planned, unknown);
    }

    /** The members before the change in progress; the present ones if there is none. */
    public MemberList formerMembers() {
        return change == null ? members : change.former();
    }

    /** All members, including those that are leaving. */
    public List<Member> allMembers() {
        return change == null
                ? members.members()
                : union(members.members(), change.former().members());
    }

    private static List<Member> union(List<Member> some, List<Member> others) {
        return Stream.concat(some.stream(), others.stream()).distinct().toList();
    }

    /** Whether a member has been, or is about to be, removed from the catalogue. */
    public boolean excludes(Member member) {
        return version > 0
                && !members.contains(member)
                && !(keepsFormerMembers() && change.former().contains(member));
    }

    /** Whether members that are leaving may still hold data groups. */
    boolean keepsFormerMembers() {
        return change != null && change.groupsLeft() > 0;
    }

    /** Whether groups have several replicas, or may have them during the change in progress. */
    public boolean isReplicated() {
        return allMembers().stream().filter(member -> member.cell() == 0).count() > 1;
    }

    /** Whether groups are moving to other cells or members. */
    public boolean hasMoves() {
        return change != null || places.stream().anyMatch(Place::isMoving);
    }

    /**
     * Whether this placement includes a group. A newly created group may have replicas before a lagging member learns
     * that its split was planned.
     */
    public boolean knows(int group) {
        return group < places.size() || group == plannedChild();
    }

    /** Returns the location of a data group. The child of a planned split starts at its parent's location. */
    public Place place(int group) {
        return places.get(group == places.size() && planned != null ? planned.group() : group);
    }

    /** Whether the split of a group is planned and not finished. */
    public boolean isSplitting(int group) {
        return planned != null && planned.group() == group;
    }

    /** The group that the planned split will create, or {@link #CATALOGUE} if none is planned. */
    public int plannedChild() {
        return planned == null ? CATALOGUE : places.size();
    }

    /** Whether a group is moving to another cell or to other members. */
    public boolean isMoving(int group) {
        return change != null
                ? change.moves(group)
                : group != CATALOGUE && place(group).isMoving();
    }

    /** The voters of a group, or its future voters while it moves, in zone order. */
    public List<Member> voters(int group) {
        return (change != null && change.waiting().contains(group) ? change.former() : members).cell(cellOf(group));
    }

    /** The voters that a moving group is leaving; otherwise its voters. */
    public List<Member> formerVoters(int group) {
        return isMoving(group)
                ? formerMembers().cell(group == CATALOGUE ? 0 : place(group).from())
                : voters(group);
    }

    /** The members that may hold a voting replica of a group; the future and the former ones while it moves. */
    public List<Member> holders(int group) {
        return isMoving(group) ? union(voters(group), formerVoters(group)) : voters(group);
    }

    /** The members that follow a group as non-voting learners. */
    public List<Member> learners(int group) {
        if (group != CATALOGUE) {
            return List.of();
        }
        return allMembers().stream().filter(m -> m.cell() != 0).toList();
    }

    /**
     * The groups of which a member needs a replica to serve requests: the catalogue first, then data groups in order.
     * Groups that move to or from the member are excluded, because their replicas are added and removed one by one.
     */
    public List<Integer> groupsOf(Member member) {
        return groupsWhere(group -> isSettledOn(member, group));
    }

    /** Whether a group is the catalogue, or is on the member and stays there. */
    public boolean isSettledOn(Member member, int group) {
        return group == CATALOGUE
                || voters(group).contains(member) && formerVoters(group).contains(member);
    }

    /** The groups of which a member has, may have or will have a replica, ordered as in {@link #groupsOf}. */
    public List<Integer> groupsTouching(Member member) {
        return groupsWhere(
                group -> place(group).touches(member.cell()) && holders(group).contains(member));
    }

    /** The groups that are moving to another cell. */
    public List<Integer> groupsMoving() {
        return IntStream.range(0, places.size())
                .filter(group -> place(group).isMoving())
                .boxed()
                .toList();
    }

    private List<Integer> groupsWhere(IntPredicate holds) {
        List<Integer> groups = new ArrayList<>();
        groups.add(CATALOGUE);
        IntStream.range(0, places.size()).filter(holds).forEach(groups::add);
        return groups;
    }

    private int cellOf(int group) {
        return group == CATALOGUE ? 0 : place(group).cell();
    }

    /**
     * Returns this placement with other members and another number of cells to use.
     *
     * @throws IllegalArgumentException if members that may still hold data would be removed, or members would change
     *     cells
     */
    public Placement with(MemberList newMembers, int newCells) {
        requireNoChange();
        int needed = 1
                + places.stream()
                        .mapToInt(place -> Math.max(place.cell(), place.from()))
                        .max()
                        .orElse(0);
        if (newMembers.cells() < needed) {
            throw new IllegalArgumentException("cell " + (needed - 1) + " still holds replication groups");
        }
        int kept = Math.min(newMembers.cells(), members.cells());
        if (!IntStream.range(0, kept).allMatch(cell -> newMembers.cell(cell).equals(members.cell(cell)))) {
            throw new IllegalArgumentException("members can be added or removed only at the end of each zone");
        }
        return next(newMembers, newCells, places);
    }

    private void requireNoChange() {
        if (change != null) {
            throw new IllegalArgumentException("a change of members is in progress");
        }
    }

    /**
     * Returns this placement with its groups moving to other members. A change in progress can only be reversed.
     *
     * @throws IllegalArgumentException if the members are neither list, or cannot change now
     */
    public Placement changing(MemberList from, MemberList to) {
        if (to.equals(members)) {
            return this;
        }
        if (!from.equals(members)) {
            throw new IllegalArgumentException("the pool's members are " + members);
        }
        return new Placement(version + 1, to, cells, places, layout, planned, MemberListChange.begin(this, to));
    }

    /**
     * Returns this placement with a group on its new members. The catalogue's arrival ends the change. A report about
     * an earlier change has no effect.
     */
    public Placement changed(int group, long since) {
        if (change == null
                || change.since() != since
                || !change.moves(group)
                || group == CATALOGUE && keepsFormerMembers()) {
            return this;
        }
        MemberListChange rest = group == CATALOGUE ? null : change.after(group, this);
        return new Placement(version + 1, members, cells, places, layout, planned, rest);
    }

    /**
     * Returns this placement with a group moving to another cell. A group that is already moving can only be sent back,
     * and a group with a pending split cannot move until the split has finished.
     *
     * @throws IllegalArgumentException if the group cannot move there
     */
    public Placement moving(int group, int to) {
        requireNoChange();
        Place place = place(group);
        if (to < 0 || to >= members.cells()) {
            throw new IllegalArgumentException("there is no cell " + to);
        }
        if (planned != null && planned.group() == group) {
            throw new IllegalArgumentException("group " + group + " is being split");
        }
        if (place.isMoving() && to != place.from()) {
            throw new IllegalArgumentException("group " + group + " is moving to cell " + place.cell());
        }
        return to == place.cell() ? this : withPlace(group, new Place(to, place.cell()));
    }

    /** Returns this placement with a group's move completed. It is unchanged if the group has been sent elsewhere. */
    public Placement arrived(int group, int at) {
        Place place = place(group);
        return place.isMoving() && place.cell() == at ? withPlace(group, new Place(at, at)) : this;
    }

    /**
     * Returns this placement with a planned split.
     *
     * @throws IllegalArgumentException if the split is invalid or not possible now
     */
    public Placement splitting(int group, int firstHash) {
        requireNoChange();
        PlannedSplit wanted = new PlannedSplit(group, firstHash);
        if (wanted.equals(planned)) {
            return this;
        }
        if (planned != null || isMoving(group)) {
            throw new IllegalArgumentException("a group is being split, or group " + group + " is moving");
        }
        if (places.size() >= GroupLayout.GROUPS_MAX) {
            throw new IllegalArgumentException("a pool can have at most " + GroupLayout.GROUPS_MAX + " groups");
        }
        // Throws if the group cannot be split at that hash.
        layout.with(new GroupLayout.Split(group, layout.count(), firstHash, 0, 0));
        return new Placement(version + 1, members, cells, places, layout, wanted, null);
    }

    /**
     * Returns this placement with the planned split completed. It is unchanged if the split is already recorded.
     *
     * @throws IllegalArgumentException if the split was not planned
     */
    public Placement split(GroupLayout.Split done) {
        if (layout.splits().contains(done)) {
            return this;
        }
        if (!new PlannedSplit(done.parent(), done.firstHash()).equals(planned)) {
            throw new IllegalArgumentException(
                    "the split of group " + done.parent() + " at hash " + done.firstHash() + " was not planned");
        }
        List<Place> grown = new ArrayList<>(places);
        grown.add(place(done.parent()));
        return new Placement(version + 1, members, cells, grown, layout.with(done), null, null);
    }

    private Placement withPlace(int group, Place place) {
        List<Place> changed = new ArrayList<>(places);
        changed.set(group, place);
        return next(members, cells, changed);
    }

    /** Returns the changed placement with the next version, or this one if nothing changes. */
    private Placement next(MemberList newMembers, int newCells, List<Place> newPlaces) {
        Placement same = new Placement(version, newMembers, newCells, newPlaces, layout, planned, null);
        return same.equals(this)
                ? this
                : new Placement(version + 1, newMembers, newCells, newPlaces, layout, planned, null);
    }

    /** Returns this placement as its first stored version. */
    public Placement first() {
        return new Placement(1, members, cells, places, layout, planned, null);
    }
}
