package io.concord.cli.flags;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.Terminal;
import io.concord.core.flags.Document;
import io.concord.core.flags.Flag;
import io.concord.core.flags.FlagSet;
import io.concord.core.flags.Mistake;
import io.concord.core.flags.Node;
import io.concord.core.flags.SharedRules;
import io.concord.core.format.Utf8;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A file with one flag, or a whole file of flagd: flags, shared rules, and metadata for all flags. */
final class FlagFile {
    private static final String FLAGS = "flags";
    private static final String KEY = "key";
    private static final List<String> MEMBERS = List.of(FLAGS, SharedRules.KEY, Flag.METADATA, "$schema");

    private final String name;
    private final Node root;
    private final List<Mistake> mistakes;
    private final Map<String, Node> flags = new LinkedHashMap<>();
    private final boolean isWhole;

    /**
     * @param name of the file, for messages
     * @param key of the only flag, or of the one to take from a whole file; null for all
     */
    FlagFile(String name, Document document, @Nullable String key) {
        this.name = name;
        root = document.root();
        mistakes = new ArrayList<>(document.mistakes());
        var members = root.members().keySet();
        isWhole = !members.contains(Flag.VARIANTS) && (key == null || members.contains(FLAGS));
        if (document.isBroken()) {
            return;
        }
        requireWellFormed(root);
        if (!isWhole) {
            add(key == null ? root.get(KEY).text() : key, root);
            return;
        }
        readWhole();
        if (key != null && mistakes.isEmpty()) {
            Finding.require(key, flags, "in " + name);
            flags.keySet().retainAll(Set.of(key));
        }
    }

    /** UTF-8 would have a question mark in the place of a lone surrogate. */
    private void requireWellFormed(Node node) {
        var texts = node.value() instanceof String text
                ? Set.of(text)
                : node.members().keySet();
        if (texts.stream().anyMatch(text -> Utf8.firstLoneSurrogate(text) >= 0)) {
            mistakes.add(Mistake.of(node, "a text has a lone surrogate, which is half of a character; remove it"));
        }
        node.members().values().forEach(this::requireWellFormed);
        node.elements().forEach(this::requireWellFormed);
    }

    private void readWhole() {
        root.members().forEach((member, value) -> {
            if (!MEMBERS.contains(member)) {
                mistakes.add(Mistake.unknown(value, "member", member, MEMBERS));
            }
        });
        var all = root.get(FLAGS);
        if (!all.isObject() && !all.isList()) {
            mistakes.add(Mistake.of(all, "the file needs the object 'flags', or for one flag the object 'variants'"));
        }
        var metadata = root.get(Flag.METADATA);
        if (metadata.value() != null && !metadata.isObject()) {
            mistakes.add(Mistake.of(metadata, "'metadata' is " + metadata.type() + "; it must be an object"));
        }
        all.members().forEach((key, flag) -> add(key, with(metadata, flag)));
        all.elements().forEach(flag -> add(flag.get(KEY).text(), with(metadata, flag)));
    }

    private void add(String key, Node flag) {
        if (key.isEmpty()) {
            mistakes.add(Mistake.of(
                    flag, "the flag has no key; give it " + (isWhole ? "one in the file" : "as the argument FLAG")));
        } else if (FlagSet.isSharedRules(key)) {
            mistakes.add(
                    Mistake.of(flag, "'" + key + "' is no flag; shared rules belong beside 'flags' in a whole file"));
        } else if (flags.put(key, flag) != null) {
            mistakes.add(Mistake.of(flag, "the flag '" + key + "' is there twice; remove one"));
        }
    }

    /** Returns the flag with the metadata of the file, which its own metadata overrides. */
    private static Node with(Node metadata, Node flag) {
        var own = flag.get(Flag.METADATA);
        if (metadata.members().isEmpty() || !flag.isObject() || (own.value() != null && !own.isObject())) {
            return flag;
        }
        var both = new LinkedHashMap<>(metadata.members());
        both.putAll(own.members());
        var members = new LinkedHashMap<>(flag.members());
        members.put(Flag.METADATA, new Node(both, own.line()));
        return new Node(members, flag.line());
    }

    /** Returns the shared rules in the file, which have the value null if there are none. */
    Node sharedRules() {
        return isWhole ? root.get(SharedRules.KEY) : new Node(null, 1);
    }

    /** Compiles the flags. A whole file uses its own shared rules, and a single flag the stored ones. */
    Checked check(StoredFlags stored) {
        var findings = new ArrayList<>(Finding.of("", mistakes));
        var shared = isWhole ? SharedRules.none() : stored.sharedRulesFor(root);
        if (sharedRules().value() != null) {
            shared = new SharedRules(Document.of(sharedRules()));
            findings.addAll(Finding.of(SharedRules.KEY, shared.mistakes()));
        }
        var compiled = new LinkedHashMap<String, Flag>();
        for (var flag : flags.entrySet()) {
            compiled.put(flag.getKey(), new Flag(flag.getKey(), Document.of(flag.getValue()), shared));
        }
        compiled.values().forEach(flag -> findings.addAll(Finding.of(flag)));
        findings.sort(Comparator.comparingInt(finding -> finding.mistake().line()));
        return new Checked(name, compiled, findings);
    }

    /** The compiled flags of a file, in its order, and all its mistakes. */
    record Checked(String name, Map<String, Flag> flags, List<Finding> findings) {

        /** Returns the flags. If the file has mistakes, prints them and fails. */
        Map<String, Flag> orFail(Terminal terminal, String consequence) {
            findings.forEach(finding -> terminal.warn(name + ": " + finding));
            if (!findings.isEmpty()) {
                throw CommandFailure.local(consequence + ", because " + name + " has mistakes");
            }
            return flags;
        }
    }
}
