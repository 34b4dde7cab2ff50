package io.akkord.cluster.http.server;

import java.io.IOException;

/** What answers one path. A route for GET also answers HEAD. */
public record Route(Method method, String path, Audience audience, Handler handler) {

    public Route(String path, Audience audience, Handler handler) {
        this(Method.GET, path, audience, handler);
    }

    public enum Method {
        GET,
        /** The request may change something, so it is refused if a page of another site has sent it. */
        POST
    }

    /** Who is answered. */
    public enum Audience {
        /** Also probes, which have no certificate. */
        ANYBODY,
        /** As {@link #TRUSTED}, but with TLS no certificate is needed. The route has to check credentials itself. */
        BROWSERS,
        /** See {@link Exchange#isTrusted}. */
        TRUSTED
    }

    /** It may block, and may leave the answer to another thread. */
    public interface Handler {
        void answer(Exchange exchange) throws IOException;
    }
}
