package io.akkord.cluster.console;

import io.akkord.api.Session;
import io.akkord.cluster.console.page.Site;
import io.akkord.cluster.console.run.RunningCluster;
import io.akkord.cluster.http.server.Server;
import io.akkord.cluster.settings.HttpSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;

/** The console on a port of its own, on loopback. */
public final class ConsoleServer implements AutoCloseable {

    private final Site site;
    private final Server server;

    /**
     * @param port 0 for any free one
     * @throws IOException if it cannot listen
     */
    ConsoleServer(Site site, int port) throws IOException {
        this.site = site;
        InetAddress loopback = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
        this.server =
                Server.start(new HttpSettings(new InetSocketAddress(loopback, port), Optional.empty()), site.routes());
    }

    /** Shows the cluster of a program, on any free port. Closing it leaves the session open. */
    public static ConsoleServer of(Session session) throws IOException {
        return new ConsoleServer(Site.asGuest(RunningCluster.of(session), Optional.empty()), 0);
    }

    /** As {@link #of(Session)}, with the newest images of a folder. */
    public static ConsoleServer of(Session session, Path images) throws IOException {
        return new ConsoleServer(Site.asGuest(RunningCluster.of(session), Optional.of(images)), 0);
    }

    /** As {@link #of(Session)}, but the key also shows values and logs, and acts on graphs with the rights of the session. */
    public static ConsoleServer withFullAccess(Session session) throws IOException {
        return new ConsoleServer(new Site(RunningCluster.of(session), Optional.empty(), Site.GUEST_BYTES, true), 0);
    }

    /** With the key that lets its holder in. */
    public URI address() {
        return server.url().resolve(site.entry());
    }

    @Override
    public void close() {
        site.close();
        server.close();
    }
}
