package io.akkord.table.internal.excel;

import com.ctc.wstx.api.WstxInputProperties;
import com.ctc.wstx.stax.WstxInputFactory;
import io.akkord.storage.internal.store.BlockStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.regex.Pattern;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** Streams through one XML part of a workbook. Names are compared without their namespaces, which differ in Strict Open XML. */
final class XmlPart {

    /** Excel itself allows 32,767 characters in a cell. */
    private static final int MAX_TEXT = 1 << 20;

    /** How a workbook spells a character that XML cannot hold. */
    private static final Pattern ESCAPE =
            Pattern.compile("_x(00[01]\\p{XDigit}|005[fF]|[fF]{3}[eEfF]|[dD][89a-fA-F]\\p{XDigit}{2})_");

    /** The parser limits texts, but not names. */
    private static final int MAX_EVENT_BYTES = 8 * MAX_TEXT;

    private final XMLStreamReader reader;
    private long eventBytes;

    XmlPart(InputStream in) throws XMLStreamException {
        WstxInputFactory factory = new WstxInputFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        factory.setProperty(WstxInputProperties.P_MAX_TEXT_LENGTH, MAX_TEXT);
        factory.getConfig().doParseLazily(false);
        reader = factory.createXMLStreamReader(new BlockStream() {
            @Override
            protected int readSome(byte[] into, int offset, int length) throws IOException {
                int count = in.read(into, offset, length);
                eventBytes += count;
                if (eventBytes > MAX_EVENT_BYTES) {
                    throw BadWorkbook.damaged("a tag or text has more than the limit of " + MAX_EVENT_BYTES + " bytes");
                }
                return count;
            }
        });
    }

    /** Goes to the next element at any depth, and returns false at the end of the part. */
    boolean next() throws XMLStreamException {
        return nextWithin("");
    }

    /** Goes to the next element at any depth, and returns false at the end of the named one. */
    boolean nextWithin(String parent) throws XMLStreamException {
        while (reader.hasNext()) {
            eventBytes = 0;
            int event = reader.next();
            if (event == XMLStreamConstants.START_ELEMENT) {
                return true;
            }
            if (event == XMLStreamConstants.END_ELEMENT && is(parent)) {
                return false;
            }
        }
        return false;
    }

    boolean is(String name) {
        return reader.getLocalName().equals(name);
    }

    /** Returns an empty string if the element has no such attribute. */
    String attribute(String name) {
        for (int i = 0; i < reader.getAttributeCount(); i++) {
            if (reader.getAttributeLocalName(i).equals(name)) {
                return reader.getAttributeValue(i);
            }
        }
        return "";
    }

    String text() throws XMLStreamException {
        return unescaped(reader.getElementText());
    }

    /** Joins the runs of a formatted string, without its phonetic guide. */
    String richText() throws XMLStreamException {
        String element = reader.getLocalName();
        StringBuilder text = new StringBuilder();
        boolean isPhonetic = false;
        while (nextWithin(element)) {
            isPhonetic |= is("rPh");
            if (is("t") && !isPhonetic && text.append(text()).length() > MAX_TEXT) {
                throw BadWorkbook.damaged("a cell has more than the limit of " + MAX_TEXT + " characters");
            }
        }
        return text.toString();
    }

    private static String unescaped(String text) {
        return !text.contains("_x")
                ? text
                : ESCAPE.matcher(text).replaceAll(escape -> Character.toString(Integer.parseInt(escape.group(1), 16)));
    }
}
