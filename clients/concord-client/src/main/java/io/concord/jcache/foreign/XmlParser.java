package io.concord.jcache.foreign;

import java.io.StringReader;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** Parses XML without opening any other file. Only this class needs the module {@code java.xml}. */
final class XmlParser {
    /** An empty DOCTYPE is harmless, and Eclipse asks for one. */
    private static final Pattern DEFINITIONS = Pattern.compile("<!DOCTYPE[^>]*(\\[|SYSTEM|PUBLIC)");

    private XmlParser() {}

    /** @throws IllegalArgumentException if the text is not well-formed, or needs a DTD; the message begins with the line */
    static XmlElement parse(String text) {
        var factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        try {
            return root(
                    factory.createXMLStreamReader(new StringReader(text)),
                    DEFINITIONS.matcher(text).find());
        } catch (XMLStreamException e) {
            int line = e.getLocation() == null ? 1 : e.getLocation().getLineNumber();
            throw new IllegalArgumentException(
                    "line " + line + ": " + String.valueOf(e.getMessage()).replaceFirst("(?s).*?Message: ", ""), e);
        }
    }

    private static XmlElement root(XMLStreamReader reader, boolean hasDefinitions) throws XMLStreamException {
        var open = new ArrayDeque<XmlElement>();
        open.push(new XmlElement("", 0, Map.of()));
        while (reader.hasNext()) {
            int event = reader.next();
            if (event == XMLStreamConstants.START_ELEMENT) {
                var element = element(reader);
                open.element().add(element);
                open.push(element);
            } else if (event == XMLStreamConstants.END_ELEMENT) {
                open.pop();
            } else if (event == XMLStreamConstants.CHARACTERS || event == XMLStreamConstants.CDATA) {
                open.element().append(reader.getText());
            } else if (event == XMLStreamConstants.ENTITY_REFERENCE
                    || (event == XMLStreamConstants.DTD && hasDefinitions)) {
                throw new XMLStreamException(
                        "Concord reads no DTD and no entity; write the contents into the file", reader.getLocation());
            }
        }
        return open.element().children().get(0);
    }

    private static XmlElement element(XMLStreamReader reader) throws XMLStreamException {
        var attributes = new HashMap<String, String>();
        for (int i = 0; i < reader.getAttributeCount(); i++) {
            if (reader.getAttributeNamespace(i) == null) {
                attributes.put(reader.getAttributeLocalName(i), reader.getAttributeValue(i));
            }
        }
        var namespace = Objects.requireNonNullElse(reader.getNamespaceURI(), "");
        if (namespace.endsWith("/XInclude")) {
            throw new XMLStreamException(
                    "Concord follows no XInclude; write the contents into the file", reader.getLocation());
        }
        return new XmlElement(
                XmlElement.name(namespace, reader.getLocalName()),
                reader.getLocation().getLineNumber(),
                attributes);
    }
}
