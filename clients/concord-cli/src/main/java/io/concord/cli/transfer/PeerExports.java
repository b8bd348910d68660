package io.concord.cli.transfer;

import io.concord.cli.transfer.FileEntry.Life;
import io.concord.core.format.Utf8;
import io.concord.core.model.Tags;
import jakarta.json.stream.JsonParser.Event;
import java.io.IOException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/** Reads the output of {@code consul kv export} and of {@code etcdctl get --write-out json}, one entry at a time. */
final class PeerExports {
    private final TextInput input;
    private final JsonTokens tokens;
    private final Consumer<FileEntry> entries;
    private boolean hasValues;

    private PeerExports(TextInput input, Consumer<FileEntry> entries) {
        this.input = input;
        this.tokens = new JsonTokens(input, 0);
        this.entries = entries;
    }

    static void readConsul(TextInput input, Consumer<FileEntry> entries) throws IOException {
        var reader = new PeerExports(input, entries);
        reader.tokens.readAll(() -> reader.tokens.elements(index -> reader.consulEntry()));
    }

    static void readEtcd(TextInput input, Consumer<FileEntry> entries) throws IOException {
        var reader = new PeerExports(input, entries);
        reader.tokens.readAll(() -> reader.tokens.members(reader::etcdMember));
    }

    /** Consul's HTTP API has the same members with capitals, and {@code Session} for the holder of a lock. */
    private void consulEntry() {
        long line = tokens.line();
        var members = members();
        var entry = FileEntry.plain(line, key(members), tokens.base64("value", members.getOrDefault("value", "")));
        var flags = members.getOrDefault("flags", "0");
        entries.accept(entry.with(
                flags.equals("0") ? Tags.NONE : Tags.of("consul-flags=" + flags),
                members.getOrDefault("session", "").isEmpty() ? Life.BY_DEFAULT : Life.LEASED));
    }

    private void etcdMember(String name) {
        switch (name) {
            case "kvs" -> {
                if (tokens.elements(index -> etcdEntry()) > 0 && !hasValues) {
                    throw tokens.mistake("no entry has a value; run etcdctl without --keys-only");
                }
            }
            case "more" -> {
                if (tokens.text().equals("true")) {
                    throw tokens.mistake("etcd has more entries than this output; run etcdctl without --limit");
                }
            }
            default -> tokens.json();
        }
    }

    /** etcd leaves out empty values and zeros. */
    private void etcdEntry() {
        long line = tokens.line();
        var members = members();
        var encoded = key(members);
        var key = Utf8.decode(tokens.base64("key", encoded))
                .orElseThrow(() -> tokens.mistake("the key " + FileMistake.quoted(encoded)
                        + " (base64) is not text in UTF-8, as keys in Concord are; remove the entry"));
        hasValues |= members.containsKey("value");
        var entry = FileEntry.plain(line, key, tokens.base64("value", members.getOrDefault("value", "")));
        entries.accept(
                entry.with(Tags.NONE, members.getOrDefault("lease", "0").equals("0") ? Life.BY_DEFAULT : Life.LEASED));
    }

    /** Reads an entry, and returns its members that are not null, with names in lower case. */
    private Map<String, String> members() {
        input.nextEntry();
        var members = new HashMap<String, String>();
        tokens.members(name -> {
            var known = name.toLowerCase(Locale.ROOT);
            if (tokens.current() != Event.VALUE_NULL) {
                members.put(known, known.equals("key") || known.equals("value") ? tokens.string() : tokens.text());
            }
        });
        return members;
    }

    private String key(Map<String, String> members) {
        var key = members.get("key");
        if (key == null) {
            throw tokens.mistake("an entry has no 'key'");
        }
        return key;
    }
}
