package io.concord.cache.statistics;

import io.concord.core.model.Namespace;
import io.concord.core.protocol.client.CacheCounts;
import io.concord.core.protocol.client.ClientInstance;
import io.concord.core.protocol.client.InstanceReport;
import io.concord.core.protocol.client.InstanceReport.Answer;
import io.concord.core.protocol.client.InstanceReport.Question;
import io.concord.core.protocol.client.InstanceReport.Setting;
import io.concord.core.protocol.client.InstanceReportJson;
import io.concord.core.protocol.client.Json;
import io.concord.transport.ReportChannel;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sends the statistics and settings of one manager's caches to the cluster, and answers the operators' queries that the responses
 * carry. A report is resent unchanged until a member has it, so each event counts once. It has no thread, and sends nothing without
 * caches. Thread-safe.
 */
public final class Reporter implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Reporter.class.getName());
    private static final long SOON_MILLIS = 1_000;
    private static final long CLOSE_MILLIS = 500;

    /** More questions usually follow the first, so this many reports come sooner. */
    private static final int HURRIED_REPORTS = 60;

    /** The present state of a cache. */
    public record Status(String mode, List<Setting> settings, long localEntries, boolean closed) {}

    private static final class Source {
        final Namespace namespace;
        final CacheActivity activity;
        final Supplier<Status> status;
        CacheCounts reported = CacheCounts.NONE;

        @Nullable Status reportedStatus;

        String lacking = "";

        Source(Namespace namespace, CacheActivity activity, Supplier<Status> status) {
            this.namespace = namespace;
            this.activity = activity;
            this.status = status;
        }
    }

    private final ReportChannel channel;
    private final List<Source> sources = new CopyOnWriteArrayList<>();

    // Guarded by this.
    private final Queue<InstanceReport.Cache> news = new ArrayDeque<>();
    private final Queue<Answer> answers = new ArrayDeque<>();
    private ClientInstance instance;
    private List<Question> asked = List.of();
    private @Nullable String unconfirmed;
    private CompletableFuture<?> sending = CompletableFuture.completedFuture(true);
    private long number;
    private long refreshAtNanos = System.nanoTime();
    private int hurried;
    private long retryMillis;
    private boolean running;
    private boolean closed;

    public Reporter(ClientInstance instance, ReportChannel channel) {
        this.instance = instance;
        this.channel = channel;
    }

    /** Reports a cache until its status says that it is closed. */
    public synchronized void add(Namespace namespace, CacheActivity activity, Supplier<Status> status) {
        sources.add(new Source(namespace, activity, status));
        if (!running) {
            running = true;
            channel.after(SOON_MILLIS, this::report);
        }
    }

    /** Sends the later reports for another instance. */
    public synchronized void continueAs(ClientInstance next) {
        instance = next;
        refreshAtNanos = System.nanoTime();
    }

    private void report() {
        var ended = new CompletableFuture<Boolean>();
        String json;
        synchronized (this) {
            if (!channel.isReady() || unconfirmed != null) {
                // Closed caches must not pile up while no member takes reports.
                sources.removeIf(source -> source.status.get().closed());
            }
            running = !closed && !(sources.isEmpty() && news.isEmpty());
            if (!running) {
                return;
            }
            if (!channel.isReady()) {
                channel.after(SOON_MILLIS, this::report);
                return;
            }
            json = next();
            sending = ended;
        }
        channel.send(json)
                .thenApply(response ->
                        response.map(Json::parse).map(this::confirmed).orElseGet(this::backOff))
                .whenComplete((pauseMillis, failure) -> {
                    if (failure != null) {
                        LOG.log(Level.DEBUG, "the response to a report was not understood", failure);
                    }
                    ended.complete(true);
                    channel.after(failure == null ? pauseMillis : InstanceReport.INTERVAL_MILLIS, this::report);
                });
    }

    private synchronized long backOff() {
        retryMillis = Math.min(InstanceReport.REFRESH_MILLIS, Math.max(SOON_MILLIS, 2 * retryMillis));
        return retryMillis;
    }

    private synchronized String next() {
        if (unconfirmed == null) {
            if (news.isEmpty()) {
                collectNews();
            }
            unconfirmed = InstanceReportJson.write(new InstanceReport(
                    instance,
                    ++number,
                    take(news, cache -> 0),
                    take(answers, answer -> answer.text().length())));
        }
        return unconfirmed;
    }

    private void collectNews() {
        boolean all = System.nanoTime() - refreshAtNanos >= 0;
        if (all) {
            refreshAtNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(InstanceReport.REFRESH_MILLIS);
        }
        for (var source : List.copyOf(sources)) {
            var status = source.status.get();
            var counts = source.activity.totals().minus(source.reported);
            if (all || !counts.isEmpty() || !status.equals(source.reportedStatus)) {
                news.add(new InstanceReport.Cache(
                        source.namespace,
                        status.mode(),
                        status.settings(),
                        counts,
                        status.localEntries(),
                        source.activity.recentProblem(),
                        status.closed(),
                        source.activity.tables(),
                        source.activity.keyKinds()));
                source.reported = source.reported.plus(counts);
                source.reportedStatus = status;
            }
            if (status.closed()) {
                sources.remove(source);
            }
        }
    }

    /** Takes as many elements as fit into one report. */
    private static <T> List<T> take(Queue<T> queue, ToLongFunction<T> characters) {
        var taken = new ArrayList<T>();
        long sum = 0;
        while (!queue.isEmpty()
                && taken.size() < InstanceReport.CACHES_MAX
                && sum < InstanceReport.ANSWER_CHARACTERS_MAX) {
            sum += characters.applyAsLong(queue.element());
            taken.add(queue.remove());
        }
        return taken;
    }

    /** Returns the pause before the next report. */
    private long confirmed(Json response) {
        var found = newQuestions(response).stream().flatMap(this::answers).toList();
        synchronized (this) {
            answers.addAll(found);
            hurried = found.isEmpty() ? Math.max(0, hurried - 1) : HURRIED_REPORTS;
            if (!news.isEmpty() || !answers.isEmpty()) {
                return 0;
            }
            return hurried > 0
                    ? Math.max(SOON_MILLIS, InstanceReportJson.pauseMillis(response))
                    : InstanceReport.INTERVAL_MILLIS;
        }
    }

    private synchronized List<Question> newQuestions(Json response) {
        unconfirmed = null;
        retryMillis = 0;
        if (!response.get("known").isTrue()) {
            refreshAtNanos = System.nanoTime();
        }
        InstanceReportJson.lacking(response).forEach(this::warnOfLack);
        var before = asked;
        asked = InstanceReportJson.questions(response);
        return asked.stream().filter(question -> !before.contains(question)).toList();
    }

    private void warnOfLack(Namespace namespace, String text) {
        for (var source : sources) {
            if (source.namespace.equals(namespace) && !source.lacking.equals(text)) {
                source.lacking = text;
                LOG.log(
                        Level.WARNING,
                        "cache '" + namespace + "' lacks a permission: " + text.replaceAll("\\p{Cntrl}", "?"));
            }
        }
    }

    private Stream<Answer> answers(Question question) {
        return sources.stream()
                .filter(source -> question.namespaces().contains(source.namespace))
                .map(source -> new Answer(question.id(), source.namespace, source.activity.answer(question.text())));
    }

    /** Sends the last counts of the closed caches, if the cluster has taken the earlier reports. Waits half a second at most. */
    @Override
    public void close() {
        CompletableFuture<?> last;
        synchronized (this) {
            closed = true;
            if (number == 0) {
                return;
            }
            last = sending;
        }
        try {
            last.thenCompose(ended -> sendRest()).get(CLOSE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            LOG.log(Level.DEBUG, "the last report was not confirmed", e);
        }
    }

    private synchronized CompletableFuture<Boolean> sendRest() {
        if (unconfirmed != null || (sources.isEmpty() && news.isEmpty())) {
            return CompletableFuture.completedFuture(true);
        }
        return channel.send(next()).thenCompose(response -> {
            response.map(Json::parse).ifPresent(this::newQuestions);
            return sendRest();
        });
    }
}
