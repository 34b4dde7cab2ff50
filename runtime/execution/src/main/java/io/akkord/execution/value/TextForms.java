package io.akkord.execution.value;

import io.akkord.execution.value.type.UndecodableException;
import io.akkord.execution.value.type.Unencodable;
import java.io.File;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.UnknownHostException;
import java.nio.charset.Charset;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.Currency;
import java.util.TimeZone;
import java.util.regex.Pattern;

/** Values of the JDK that have a name or a text from which they can be had again. */
final class TextForms {

    private TextForms() {}

    static void addTo(Forms.Table table) {
        table.add(
                Tags.CURRENCY,
                Currency.class,
                (out, value) -> out.text(value.getCurrencyCode()),
                TextForms::readCurrency);
        table.add(Tags.FILE, File.class, (out, value) -> writeString(out, value.getPath()), in -> new File(text(in)));
        table.add(Tags.URL, URL.class, (out, value) -> writeString(out, value.toExternalForm()), TextForms::readUrl);
        table.add(Tags.PATTERN, Pattern.class, PatternForm::write, PatternForm::read);
        table.add(
                Tags.STRING_BUILDER,
                StringBuilder.class,
                (out, value) -> writeString(out, value.toString()),
                TextForms::readBuilder);
        addAbstract(table);
        table.add(
                Tags.SOCKET_ADDRESS,
                InetSocketAddress.class,
                (out, value) -> {
                    out.signed(value.getPort());
                    Forms.write(out, value.isUnresolved() ? value.getHostString() : value.getAddress());
                },
                TextForms::readSocketAddress);
    }

    /** Their classes are not public, or there are several. */
    private static void addAbstract(Forms.Table table) {
        table.addAll(Tags.PATH, Path.class, TextForms::write, in -> Path.of(text(in)));
        table.addAll(
                Tags.CHARSET, Charset.class, (out, value) -> out.text(value.name()), in -> Charset.forName(in.text()));
        table.addAll(Tags.TIME_ZONE, TimeZone.class, TextForms::write, in -> TimeZone.getTimeZone(in.text()));
        table.addAll(Tags.INTERNET_ADDRESS, InetAddress.class, TextForms::write, TextForms::readAddress);
    }

    @SuppressWarnings("ReferenceEquality")
    private static void write(ValueWriter out, Path path) {
        if (path.getFileSystem() != FileSystems.getDefault()) {
            throw new Unencodable("a path of the file system " + path.getFileSystem()
                    + " cannot be encoded; pass the file's content, or its path outside of it");
        }
        writeString(out, path.toString());
    }

    private static void write(ValueWriter out, TimeZone zone) {
        if (!TimeZone.getTimeZone(zone.getID()).equals(zone)) {
            throw new Unencodable("the time zone " + zone.getID()
                    + " cannot be encoded, because it has rules of its own; pass a java.time.ZoneId");
        }
        out.text(zone.getID());
    }

    /** Its name if it has one already: to ask for it would look it up. */
    private static void write(ValueWriter out, InetAddress address) {
        if (address.toString().contains("%")) {
            throw new Unencodable(address + " cannot be encoded, because it is valid on one machine only");
        }
        String shown = address.toString();
        out.text(shown.substring(0, Math.max(0, shown.lastIndexOf('/'))));
        Forms.write(out, address.getAddress());
    }

    private static Object readCurrency(ValueReader in) {
        String code = in.text();
        try {
            return Currency.getInstance(code);
        } catch (IllegalArgumentException unknown) {
            throw new UndecodableException("the JDK of this node has no currency \"" + code + "\"", unknown);
        }
    }

    private static Object readAddress(ValueReader in) {
        String name = in.text();
        try {
            return InetAddress.getByAddress(name.isEmpty() ? null : name, in.expect(byte[].class));
        } catch (UnknownHostException e) {
            throw in.damaged(String.valueOf(e.getMessage()));
        }
    }

    private static Object readSocketAddress(ValueReader in) {
        int port = in.signedInt();
        Object host = in.value();
        if (host instanceof InetAddress address) {
            return new InetSocketAddress(address, port);
        }
        return InetSocketAddress.createUnresolved(in.require(String.class, host), port);
    }

    @SuppressWarnings("UnnecessaryStringBuilder") // it is the value
    private static Object readBuilder(ValueReader in) {
        return new StringBuilder(text(in));
    }

    private static void writeString(ValueWriter out, String value) {
        ScalarForms.writeString(out, value);
    }

    private static String text(ValueReader in) {
        return in.expect(String.class);
    }

    @SuppressWarnings("deprecation") // URI rejects text that URL accepts.
    private static Object readUrl(ValueReader in) {
        try {
            return new URL(text(in));
        } catch (MalformedURLException e) {
            throw in.damaged(String.valueOf(e.getMessage()));
        }
    }
}
