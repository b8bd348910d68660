package io.concord.spring.shop;

import java.io.Serializable;

/** Deserialization runs the constructor again, which changes a text with an ampersand. */
public record Html(String text) implements Serializable {
    public Html {
        text = text.replace("&", "&amp;");
    }
}
