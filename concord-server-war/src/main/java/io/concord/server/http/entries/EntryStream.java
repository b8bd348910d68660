package io.concord.server.http.entries;

import io.concord.core.model.Entry;
import io.concord.server.service.UnavailableException;
import io.concord.server.service.ViewStream;
import jakarta.json.JsonObject;
import jakarta.ws.rs.core.StreamingOutput;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;

/** Writes entries one by one, each as a line of JSON, so that even a large number of them needs little memory. */
record EntryStream(ViewStream<Entry> entries, Function<Entry, JsonObject> json) implements StreamingOutput {
    @Override
    public void write(OutputStream out) throws IOException {
        try {
            entries.writeTo(entry -> writeLine(out, json.apply(entry).toString()));
        } catch (UnavailableException ended) {
            // The status has been sent. A line that is no JSON fails even a caller that does not count the lines.
            writeLine(out, String.valueOf(ended.getMessage()));
        }
        // RESTEasy can end an asynchronous answer without its headers if nothing is written or flushed.
        out.flush();
    }

    private static void writeLine(OutputStream out, String line) throws IOException {
        out.write(line.getBytes(StandardCharsets.UTF_8));
        out.write('\n');
    }
}
