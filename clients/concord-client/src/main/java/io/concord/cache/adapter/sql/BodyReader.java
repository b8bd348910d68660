package io.concord.cache.adapter.sql;

import io.concord.cache.adapter.sql.Lexer.Token;
import io.concord.cache.adapter.sql.Words.Trait;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Removes the control flow from the body of a routine, and gives its statements and expressions to {@link Words}. Each branch counts.
 * A form that this class does not know arrives there as an unknown statement, which can change any table.
 */
final class BodyReader {
    private static final Set<String> BEFORE_EXECUTE =
            Set.of("query", "in", "for", "explain", "analyze", "verbose", "as", ")");
    private static final Token FOR = new Token(Lexer.Kind.WORD, "for");
    private static final Set<String> AFTER_VARIABLE = Set.of(":", "=", ".", "[");

    private final Words words;
    private final boolean isMysql;
    private List<Token> rest = List.of();

    /** In PL/pgSQL, one {@code declare} begins all declarations of a block. */
    private boolean inDeclarations;

    BodyReader(Words words, boolean isMysql) {
        this.words = words;
        this.isMysql = isMysql;
    }

    /** Reads the tokens between two semicolons. */
    void read(List<Token> tokens) {
        rest = tokens;
        if (hasDynamicQuery() || tokens.contains(Token.OPEN_END)) {
            giveUp();
        }
        while (!rest.isEmpty()) {
            readNext();
        }
    }

    /** Finds forms such as {@code return query execute}. A column can have that name, too. A plain {@code execute} is an unknown statement. */
    private boolean hasDynamicQuery() {
        return IntStream.range(1, rest.size())
                .anyMatch(at -> word(at).equals("execute")
                        && BEFORE_EXECUTE.contains(word(at - 1))
                        && !word(at + 1).matches(",|from"));
    }

    private void readNext() {
        if (word(0).equals("begin")) {
            inDeclarations = false;
            take(word(1).equals("not") ? 3 : word(1).equals("atomic") ? 2 : 1);
        } else if (inDeclarations) {
            readCursor();
        } else if (word(0).equals("<") && word(4).equals(">")) {
            take(5); // <<label>>
        } else if (word(0).equals("#")) {
            take(3); // #variable_conflict use_column
        } else if (isMysql && word(1).equals(":")) {
            take(2); // label:
        } else if (!isMysql && isAssignment()) {
            readExpression();
        } else {
            readKeyword();
        }
    }

    /** The point in {@code if .5 > random()} belongs to a number. */
    private boolean isAssignment() {
        return AFTER_VARIABLE.contains(word(1)) && !(word(1) + word(2)).matches("[.]\\d.*");
    }

    private void readKeyword() {
        switch (word(0)) {
            case "else", "loop", "repeat", "exception", "instead" -> take(1);
            case "if", "elsif", "elseif", "case", "when" -> readUpTo("then");
            case "while", "for", "foreach" -> readUpTo(isMysql ? "do" : "loop");
            case "rule" -> readUpTo("do");
            case "declare" -> readDeclare();
            case "open" -> readCursor();
            case "return", "perform", "raise", "assert", "exit", "continue", "until", "signal", "resignal" ->
                readExpression();
            case "end", "leave", "iterate", "get", "close", "null", "nothing", ")" -> takeRest();
            default -> readStatement();
        }
    }

    private void readStatement() {
        if (isMysql && word(0).matches("do|fetch")) {
            readExpression();
        } else if ((word(0) + " " + word(1)).matches("(create|drop) temp(orary)?|refresh materialized|move .*")) {
            words.traits.add(Trait.READS_UNSEEN);
            readExpression();
        } else {
            words.add(takeRest());
        }
    }

    private void readExpression() {
        words.addExpression(takeRest());
    }

    /** In {@code open c for update role set ...}, the words {@code for update} are no lock. */
    private void readCursor() {
        var tokens = new ArrayList<>(takeRest());
        int at = tokens.indexOf(FOR);
        if (at >= 0 && Words.token(tokens, at + 2).kind() != Lexer.Kind.SYMBOL) {
            tokens.remove(at);
        }
        words.addExpression(tokens);
    }

    private void readDeclare() {
        if (!isMysql) {
            inDeclarations = true;
            take(1);
        } else if (word(2).equals("handler")) {
            take(3);
            do {
                // A condition has up to three tokens, as in "sqlstate value '23000'", and follows "for" or a comma.
                take(!word(1).matches("sqlstate|not") ? 2 : word(2).equals("value") ? 4 : 3);
            } while (word(0).equals(","));
        } else {
            readExpression();
        }
    }

    /** Reads the head of a branch or loop. An expression with {@code case} has a {@code then} of its own. */
    private void readUpTo(String keyword) {
        int depth = 0;
        for (int at = 1; at < rest.size(); at++) {
            var word = word(at - 1).equals(".") ? "" : word(at);
            if (depth == 0 && word.equals(keyword)) {
                words.addExpression(take(at + 1).subList(1, at));
                return;
            }
            depth += word.equals("(") || word.equals("case") ? 1 : word.equals(")") || word.equals("end") ? -1 : 0;
        }
        giveUp();
    }

    private void giveUp() {
        words.traits.addAll(List.of(Trait.READS_UNSEEN, Trait.WRITES_UNSEEN));
        takeRest();
    }

    private String word(int at) {
        return Words.token(rest, at).plain();
    }

    private List<Token> takeRest() {
        return take(rest.size());
    }

    private List<Token> take(int count) {
        var taken = rest.subList(0, Math.min(count, rest.size()));
        rest = rest.subList(taken.size(), rest.size());
        return taken;
    }
}
