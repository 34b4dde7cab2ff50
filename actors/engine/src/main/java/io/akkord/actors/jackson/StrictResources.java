package io.akkord.actors.jackson;

import io.akkord.api.internal.reference.ClassBytes;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.util.Collections;
import java.util.Enumeration;

/**
 * Gives the HOCON parser the resources of a loader after it has read them. The parser itself would skip a file or an include that
 * it cannot read, but it lets the error of {@link ClassBytes} pass.
 */
final class StrictResources extends ClassLoader {

    StrictResources(ClassLoader loader) {
        super(loader);
    }

    @Override
    public Enumeration<URL> getResources(String name) {
        return Collections.enumeration(ClassBytes.ofResources(getParent(), name).entrySet().stream()
                .map(file -> inMemory(file.getKey(), file.getValue()))
                .toList());
    }

    private static URL inMemory(String location, byte[] content) {
        try {
            return URL.of(new URI("resource", location, null), new URLStreamHandler() {
                @Override
                protected URLConnection openConnection(URL url) {
                    return new URLConnection(url) {
                        @Override
                        public void connect() {}

                        @Override
                        public InputStream getInputStream() {
                            return new ByteArrayInputStream(content);
                        }
                    };
                }
            });
        } catch (URISyntaxException | MalformedURLException e) {
            throw new IllegalArgumentException(location + " is not the location of a resource", e);
        }
    }
}
