package io.concord.core.wire;

import io.concord.core.format.ByteReader;
import io.concord.core.format.FormatException;
import io.concord.core.model.InvalidValueException;
import java.util.function.Function;

/** Reads messages that consist of values of the model. */
public final class Messages {
    private Messages() {}

    /**
     * Reads the rest of the bytes as one message.
     *
     * @param invalid the beginning of the error for a value that the model refuses, such as "reply holds an invalid value"
     * @throws FormatException if the bytes are damaged, hold such a value, or go on after the message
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
