package io.concord.cache.adapter;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Logs a warning for uses of {@code get}, {@code put} and {@code containsKey} that work in one process, but not in several. Thread-safe. */
final class DirectCallWarnings {
    private final LocalEntries entries;
    private final Repetitions updates = new Repetitions();

    /** Null until a put replaces a value, so that most caches pay nothing. */
    private volatile @Nullable LastKeys hits;

    /** The keys for which threads have just called {@code containsKey}. Null until that call finds a value. */
    private volatile @Nullable LastKeys questions;

    DirectCallWarnings(LocalEntries entries) {
        this.entries = entries;
    }

    void hit(Object key) {
        forgetQuestion();
        var known = hits;
        if (known != null) {
            known.note(key);
        }
    }

    void contained(Object key) {
        var asked = Objects.requireNonNullElseGet(questions, LastKeys::new);
        questions = asked;
        asked.noteNow(key);
    }

    void evicted(Object key) {
        var asked = questions;
        if (asked != null && asked.isRecent(key)) {
            entries.warnOnce(
                    "has local values, but the application calls remove right after containsKey",
                    "containsKey sees only this instance, so a skipped remove leaves stale values in the other instances;"
                            + " call remove without that test. " + entries.remedyForState());
        }
    }

    void forgetQuestion() {
        var asked = questions;
        if (asked != null) {
            asked.forget();
        }
    }

    /** Notes a put over a present value. It is an update if the thread has just read that value. */
    void replaced(Object key) {
        var known = hits;
        if (known == null) {
            hits = new LastKeys();
        } else if (known.isLast(key)) {
            known.forget();
            if (updates.isRepeated(key)) {
                entries.warnOfCounter();
            }
        }
    }

    void loadsDoNotStop() {
        entries.warnOnce(
                "loads a key again and again with get and put",
                "the loads overlap, and each can be a change, so their puts evict each other. Load with @Cacheable or"
                        + " get(key, loader), or set put-after-miss=load for this cache");
    }
}
