package io.akkord.table.internal.excel;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.akkord.api.internal.UnicodeText;
import io.akkord.table.internal.engine.Workspace;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.IntBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.xml.stream.XMLStreamException;

/** The strings to which cells refer by number. The first few megabytes are kept in the heap, and the rest in mapped temporary files. */
final class SharedStrings {

    private static final int HEAP_BYTES = 8 << 20;
    private static final int STRING_OVERHEAD = 48;

    private final List<String> first = new ArrayList<>();
    private ByteBuffer texts = ByteBuffer.allocate(0);
    private IntBuffer ends = IntBuffer.allocate(0);

    /** @param xml has at most 2 GiB, so offsets fit an int */
    void load(XmlPart xml, Workspace workspace) throws IOException, XMLStreamException {
        for (long bytes = 0; bytes < HEAP_BYTES; ) {
            if (!nextString(xml)) {
                return;
            }
            String text = xml.richText();
            first.add(text);
            bytes += STRING_OVERHEAD + 2L * text.length();
        }
        Path textFile = workspace.newFile(".strings");
        Path endFile = workspace.newFile(".offsets");
        try (DataOutputStream textOut = create(textFile);
                DataOutputStream endOut = create(endFile)) {
            while (nextString(xml)) {
                textOut.write(UnicodeText.toUtf8("a string", xml.richText()));
                endOut.writeInt(textOut.size());
            }
        }
        texts = map(textFile);
        ends = map(endFile).asIntBuffer();
    }

    String get(int number) {
        int spilled = number - first.size();
        if (number < 0 || spilled >= ends.limit()) {
            throw BadWorkbook.damaged("a cell refers to the missing string " + number);
        }
        if (spilled < 0) {
            return first.get(number);
        }
        int start = spilled == 0 ? 0 : ends.get(spilled - 1);
        byte[] bytes = new byte[ends.get(spilled) - start];
        texts.get(start, bytes);
        return new String(bytes, UTF_8);
    }

    private static boolean nextString(XmlPart xml) throws XMLStreamException {
        while (xml.next()) {
            if (xml.is("si")) {
                return true;
            }
        }
        return false;
    }

    private static DataOutputStream create(Path file) throws IOException {
        return new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file)));
    }

    private static ByteBuffer map(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            return channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size());
        }
    }
}
