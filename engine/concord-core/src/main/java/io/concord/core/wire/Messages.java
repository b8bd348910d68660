package io.concord.core.wire;

import io.concord.core.format.ByteReader;
import io.concord.core.format.FormatException;
import io.concord.core.model.InvalidValueException;
import java.util.function.Function;

/** Reads a binary message, such as a command or a reply, and reports invalid content as a {@link FormatException}. */
public final class Messages {
    private Messages() {}

    /**
     * Reads the rest of the bytes as one message.
     *
     * @param invalid begins the error message for an invalid key, namespace or other value, such as "reply holds an invalid value"
     * @throws FormatException if the bytes are damaged, hold an invalid value, or continue after the message
     */
    public static <T> T read(ByteReader in, Function<ByteReader, T> format, String invalid) {
        try {
            var message = format.apply(in);
            in.expectEnd();
            return message;
        } catch (InvalidValueException e) {
            throw new FormatException(invalid + ": " + e.getMessage(), e);
        }
    }
}
