package kontor.node.workbook;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;

/**
 * Walks through the elements of one part of a workbook in bounded memory. Names have no namespace, so that the strict
 * and the transitional form read alike.
 */
final class XmlPart implements AutoCloseable {
    /** Spreadsheets allow 32,767 characters in a cell, and a node 256 KiB in a row. */
    static final int LONGEST_TEXT = 1 << 20;

    private static final int LONGEST_TAG = 1 << 20;

    private final Metered in;
    private final XMLStreamReader xml;
    private int depth;

    /** The parser hands over text in pieces, but holds a tag or a comment whole. */
    private static final class Metered extends FilterInputStream {
        private long sinceEvent;

        Metered(InputStream in) {
            super(in);
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            int count = super.read(buffer, offset, length);
            sinceEvent += count;
            if (sinceEvent > LONGEST_TAG) {
                throw new IOException("a tag is longer than " + LONGEST_TAG + " bytes");
            }
            return count;
        }
    }

    XmlPart(InputStream bytes) throws XMLStreamException {
        var factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        // These limits count every &amp; of a part. Without a DTD there are no other entities.
        factory.setProperty("jdk.xml.maxGeneralEntitySizeLimit", 0);
        factory.setProperty("jdk.xml.totalEntitySizeLimit", 0);
        in = new Metered(bytes);
        xml = factory.createXMLStreamReader(in);
    }

    /** Returns the depth of the current element, for {@link #nextInside}. */
    int depth() {
        return depth;
    }

    /** Moves to the next element at any depth inside the one at this depth; returns false at its end. */
    boolean nextInside(int outer) throws XMLStreamException {
        while (depth >= outer && xml.hasNext()) {
            if (event() == XMLStreamConstants.START_ELEMENT) {
                return true;
            }
        }
        return false;
    }

    /** Moves to the next element with one of these names; returns false at the end of the part. */
    boolean next(String... names) throws XMLStreamException {
        while (nextInside(0)) {
            if (List.of(names).contains(name())) {
                return true;
            }
        }
        return false;
    }

    private int event() throws XMLStreamException {
        in.sinceEvent = 0;
        int event = xml.next();
        switch (event) {
            case XMLStreamConstants.START_ELEMENT -> depth++;
            case XMLStreamConstants.END_ELEMENT -> depth--;
            case XMLStreamConstants.DTD -> throw new XMLStreamException("a part has a DOCTYPE");
            default -> {}
        }
        return event;
    }

    String name() {
        return xml.getLocalName();
    }

    @Nullable
    String attribute(String name) {
        return xml.getAttributeValue(null, name);
    }

    String attribute(String name, String otherwise) {
        var value = attribute(name);
        return value == null ? otherwise : value;
    }

    int number(String name, int otherwise) throws XMLStreamException {
        var value = attribute(name);
        return value == null ? otherwise : whole(value);
    }

    static int whole(String text) throws XMLStreamException {
        try {
            return Integer.parseInt(text.strip());
        } catch (NumberFormatException e) {
            throw new XMLStreamException("the number of a row, a style or a text is unreadable", e);
        }
    }

    boolean isSet(String name) {
        var value = attribute(name);
        return "1".equals(value) || "true".equals(value);
    }

    /** Returns the text of the current element, cut after one character more than {@link #LONGEST_TEXT}. */
    String text() throws XMLStreamException {
        var text = new StringBuilder();
        append(text);
        return text.toString();
    }

    /** Returns the text of a string, whose runs may have several fonts, without its phonetic hints. */
    String runs() throws XMLStreamException {
        var text = new StringBuilder();
        for (int outer = depth; nextInside(outer); ) {
            switch (name()) {
                case "t" -> append(text);
                case "rPh" -> append(new StringBuilder());
                default -> {}
            }
        }
        return text.toString();
    }

    private void append(StringBuilder text) throws XMLStreamException {
        for (int outer = depth; depth >= outer; ) {
            int event = event();
            if (event == XMLStreamConstants.CHARACTERS || event == XMLStreamConstants.CDATA) {
                int room = LONGEST_TEXT + 1 - text.length();
                text.append(xml.getTextCharacters(), xml.getTextStart(), Math.min(room, xml.getTextLength()));
            }
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
