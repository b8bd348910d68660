package io.concord.contract.transactions;

import io.concord.contract.transactions.Shop.Form;
import io.concord.contract.transactions.Shop.Manager;
import io.concord.contract.transactions.Shop.Phase;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/** Generates the steps of one request. */
final class Program {
    private static final int DEPTH_MAX = 3;

    private final Random random;
    private final Shop shop;
    private final boolean isCutOff;

    sealed interface Step {}

    enum Plain implements Step {
        /** The request reads both rows through the cache. */
        READ,
        /** The request reads without the cache, which begins its snapshot. */
        QUERY,
        /** Other requests read in both instances. */
        OTHERS_READ,
        /** The other instance changes the second row. */
        OTHER_CHANGES
    }

    /** The request changes the first row. */
    record Change(Form form, boolean losesAnswer) implements Step {}

    enum End {
        COMMIT,
        ROLLBACK,
        LOST_ANSWER
    }

    record Transaction(Manager manager, List<Step> body, End end) implements Step {}

    record Listener(Phase phase, List<Step> body) implements Step {}

    /**
     * The position of a step.
     *
     * @param isAfterEnd whether the step may run after the commit of the database
     */
    private record Place(int depth, boolean isInTransaction, boolean hasDatabase, boolean isAfterEnd) {}

    /** @param isCutOff leaves out the writes that no setting can roll back: those with auto-commit, and those after a commit */
    Program(long seed, Shop shop, boolean isCutOff) {
        this.random = new Random(seed);
        this.shop = shop;
        this.isCutOff = isCutOff;
    }

    Step next() {
        var outside = new Place(0, false, false, false);
        return random.nextInt(6) == 0 ? change(outside) : transaction(outside);
    }

    private List<Step> body(Place place) {
        return Stream.generate(() -> step(place)).limit(2 + random.nextInt(4)).toList();
    }

    private Step step(Place place) {
        int choice = random.nextInt(place.depth() < DEPTH_MAX ? 10 : 7);
        if (choice < 4) {
            return pick(Set.of(Plain.values()));
        }
        if (choice < 7) {
            return choice == 4 ? Plain.READ : change(place);
        }
        return choice == 7 || place.isAfterEnd() ? transaction(place) : listener(place);
    }

    private Step change(Place place) {
        var form = pick(shop.forms());
        boolean hasAutoCommit = form == Form.PLAIN && !place.hasDatabase();
        return isCutOff && (hasAutoCommit || place.isAfterEnd())
                ? Plain.READ
                : new Change(form, !place.isInTransaction() && !hasAutoCommit && random.nextBoolean());
    }

    /** Only the outermost transaction fails, because an exception ends all that enclose it. */
    private Step transaction(Place place) {
        var manager = random.nextBoolean() && place.depth() == 0 ? Manager.DATABASE : pick(shop.managers());
        var inside = new Place(
                place.depth() + 1, true, place.hasDatabase() || manager == Manager.DATABASE, place.isAfterEnd());
        var end = place.depth() == 0 && random.nextBoolean() ? pick(Set.of(End.values())) : End.COMMIT;
        return new Transaction(
                manager, body(inside), end == End.LOST_ANSWER && manager != Manager.DATABASE ? End.COMMIT : end);
    }

    private Step listener(Place place) {
        var phase = pick(Set.of(Phase.values()));
        return new Listener(
                phase, body(new Place(place.depth() + 1, true, place.hasDatabase(), phase != Phase.BEFORE_COMMIT)));
    }

    private <T extends Enum<T>> T pick(Set<T> choices) {
        return choices.stream().sorted().toList().get(random.nextInt(choices.size()));
    }
}
