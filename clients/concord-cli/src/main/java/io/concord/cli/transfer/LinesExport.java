package io.concord.cli.transfer;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/**
 * Writes JSON lines as the entries arrive. The end of each line is written with the next line. So an export that breaks off
 * ends within a line, and an import that reads it from a pipe refuses it.
 */
final class LinesExport implements Export {
    private static final String END = "}\n";

    private final ExportFile file;
    private final OutputStream out;
    private String pending = "";

    LinesExport(ExportFile file) {
        this.file = file;
        this.out = new BufferedOutputStream(file.stream(), 64 * 1024);
    }

    @Override
    public void add(String name, FileEntry entry) throws IOException {
        var line = JsonLines.line(entry);
        out.write((pending + line.substring(0, line.length() - 1)).getBytes(StandardCharsets.UTF_8));
        pending = END;
    }

    @Override
    public void finish() throws IOException {
        out.write(pending.getBytes(StandardCharsets.UTF_8));
        out.flush();
        file.finish();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
