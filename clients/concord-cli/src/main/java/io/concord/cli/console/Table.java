package io.concord.cli.console;

import io.concord.core.model.Escaped;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Rows under headings. Each column is as wide as its widest cell. Cells are escaped, so that none can move the cursor. */
public final class Table {
    private static final String GAP = "  ";

    /** A wider cell does not widen its column, because every row would grow by its length. */
    private static final int WIDTH_MAX = 256;

    private final List<List<String>> rows = new ArrayList<>();

    public Table(String... headings) {
        rows.add(List.of(headings));
    }

    /** Returns a table with a row for each member of the object. */
    public static Table of(JsonObject object) {
        var table = new Table("WHAT", "VALUE");
        object.forEach((name, value) -> table.row(name, JsonValues.text(value)));
        return table;
    }

    /** Adds a row with as many cells as there are headings. */
    public Table row(String... cells) {
        if (cells.length != rows.get(0).size()) {
            throw new IllegalArgumentException(
                    "row of " + cells.length + " cells under " + rows.get(0).size() + " headings");
        }
        var row = new ArrayList<String>();
        for (var cell : cells) {
            row.add(cell.isEmpty() ? "-" : Escaped.text(cell));
        }
        rows.add(row);
        return this;
    }

    /** Adds a row for each object, with the values of these members. */
    public Table rows(List<JsonObject> objects, String... members) {
        objects.forEach(object ->
                row(Arrays.stream(members).map(name -> cell(object.get(name))).toArray(String[]::new)));
        return this;
    }

    private static String cell(@Nullable JsonValue value) {
        if (JsonValue.TRUE.equals(value)) {
            return "yes";
        }
        return JsonValue.FALSE.equals(value) ? "no" : JsonValues.text(value);
    }

    /** Returns all lines. */
    @Override
    public String toString() {
        int[] widths = IntStream.range(0, rows.get(0).size()).map(this::width).toArray();
        return rows.stream().map(row -> line(row, widths)).collect(Collectors.joining("\n"));
    }

    private static String line(List<String> row, int[] widths) {
        var line = new StringBuilder();
        for (int column = 0; column < row.size(); column++) {
            var cell = row.get(column);
            line.append(cell);
            if (column < row.size() - 1) {
                line.append(" ".repeat(Math.max(0, widths[column] - cell.length())))
                        .append(GAP);
            }
        }
        return line.toString();
    }

    private int width(int column) {
        return rows.stream()
                .mapToInt(row -> row.get(column).length())
                .filter(length -> length <= WIDTH_MAX)
                .max()
                .orElse(0);
    }
}
