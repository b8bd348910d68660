package io.concord.server.service.cache;

import io.concord.core.model.Namespace;
import io.concord.core.protocol.client.ClientInstance;
import io.concord.core.protocol.client.InstanceReport;
import io.concord.core.protocol.client.InstanceReport.Question;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Asks the instances about their local values. All members hand a question out with their responses to reports, and the next reports
 * bring the answers. Thread-safe.
 */
public final class InstanceQuestions {
    private static final long WAIT_MILLIS = InstanceReport.INTERVAL_MILLIS + 2_000;
    private static final int OPEN_MAX = 8;
    private static final int OFFERED_MAX = 64;
    private static final int ANSWERS_CHARACTERS_MAX = 1 << 20;

    /** The text is from a client, so do not trust it. */
    public record Answer(Namespace namespace, String instance, String text) {}

    /** The answers, and the names of the instances whose answers are late, or have found no room */
    public record Answers(List<Answer> answers, List<String> unanswered) {}

    private record Asked(CacheReports.Id instance, Namespace namespace) {}

    private record Offer(Question question, long sinceNanos) {}

    private static final class Open {
        final Map<Asked, String> missing = new HashMap<>();
        final List<Answer> answers = new ArrayList<>();
        final CompletableFuture<Boolean> ended = new CompletableFuture<>();
        final Map<String, String> texts = new HashMap<>();
        long characters;

        /** Most instances of a fleet give equal answers, which take their room once. */
        String shared(String text) {
            var known = texts.putIfAbsent(text, text);
            characters += known == null ? text.length() : 0;
            return known == null ? text : known;
        }
    }

    private final CacheReports.Host host;
    private final Function<Namespace, List<CacheReports.User>> users;

    // Guarded by this.
    private final Map<Long, Open> open = new HashMap<>();
    private final Queue<Offer> offers = new ArrayDeque<>();

    InstanceQuestions(CacheReports.Host host, Function<Namespace, List<CacheReports.User>> users) {
        this.host = host;
        this.users = users;
    }

    /** Asks the active instances that have local values of these caches, and waits seven seconds at most. Never fails. */
    public CompletionStage<Answers> ask(Set<Namespace> namespaces, String text) {
        return ask(namespaces, text, false);
    }

    /** Also asks the instances with shared values. */
    public CompletionStage<Answers> askAll(Set<Namespace> namespaces, String text) {
        return ask(namespaces, text, true);
    }

    private CompletionStage<Answers> ask(Set<Namespace> namespaces, String text, boolean alsoShared) {
        var asking = new Open();
        for (var namespace : namespaces) {
            for (var user : users.apply(namespace)) {
                if (user.isActive() && (alsoShared || user.cache().isLocal())) {
                    asking.missing.put(new Asked(user.id(), namespace), user.name());
                }
            }
        }
        // After the start of an instance or of this member, the first report may be missing.
        for (var subscriber : host.presentSubscribers()) {
            var id = CacheReports.Id.ofClient(subscriber.author(), subscriber.client());
            namespaces.stream()
                    .filter(subscriber::has)
                    .forEach(name -> asking.missing.putIfAbsent(
                            new Asked(id, name), ClientInstance.nameOf(subscriber.client())));
        }
        var question = new Question(
                ThreadLocalRandom.current().nextLong(),
                asking.missing.keySet().stream()
                        .map(Asked::namespace)
                        .distinct()
                        .toList(),
                text);
        if (!begin(question, asking)) {
            return CompletableFuture.completedFuture(end(question, asking));
        }
        var answers = asking.ended
                .completeOnTimeout(false, WAIT_MILLIS, TimeUnit.MILLISECONDS)
                .thenApplyAsync(all -> end(question, asking), host.answers());
        host.share(question);
        return answers;
    }

    private synchronized boolean begin(Question question, Open asking) {
        if (asking.missing.isEmpty() || open.size() >= OPEN_MAX) {
            return false;
        }
        open.put(question.id(), asking);
        offer(question);
        return true;
    }

    private synchronized Answers end(Question question, Open asking) {
        open.remove(question.id());
        return new Answers(List.copyOf(asking.answers), List.copyOf(new TreeSet<>(asking.missing.values())));
    }

    /** Hands out a question of any member for a while. */
    public synchronized void offer(Question question) {
        offers.add(new Offer(question, System.nanoTime()));
        if (offers.size() > OFFERED_MAX) {
            offers.remove();
        }
    }

    /** Returns the present questions, as far as they concern some namespaces. */
    public synchronized List<Question> about(Predicate<Namespace> wanted) {
        offers.removeIf(offer -> System.nanoTime() - offer.sinceNanos() > TimeUnit.MILLISECONDS.toNanos(WAIT_MILLIS));
        return offers.stream()
                .map(Offer::question)
                .map(all -> new Question(
                        all.id(), all.namespaces().stream().filter(wanted).toList(), all.text()))
                .filter(question -> !question.namespaces().isEmpty())
                .toList();
    }

    synchronized void answered(CacheReports.Id instance, List<InstanceReport.Answer> answers) {
        for (var answer : answers) {
            var asking = open.get(answer.question());
            var name = asking == null ? null : asking.missing.remove(new Asked(instance, answer.namespace()));
            if (asking != null && name != null) {
                asking.answers.add(new Answer(answer.namespace(), name, asking.shared(answer.text())));
                if (asking.missing.isEmpty() || asking.characters > ANSWERS_CHARACTERS_MAX) {
                    open.remove(answer.question());
                    asking.ended.complete(true);
                }
            }
        }
    }
}
