package io.akkord.actors.connection;

import akka.actor.Address;
import akka.actor.AddressFromURIString;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import com.typesafe.config.Config;
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.api.internal.concurrent.Stages;
import io.akkord.core.link.Route;
import io.akkord.core.protocol.Recipient;
import io.akkord.execution.handshake.Connection;
import io.akkord.execution.handshake.Handshake;
import io.akkord.execution.handshake.NodeAddresses;
import io.akkord.execution.transfer.OtherProtocol;
import io.akkord.execution.transfer.PortRange;
import io.akkord.execution.transfer.TransferServer;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Manages the direct TCP connections of a node, both incoming and outgoing. A node tells the others where it listens
 * when it connects to them, so that they can connect back. There are none until {@link #start}. Safe for use by several
 * threads.
 */
public final class DirectConnections implements Extension, OtherProtocol {

    private static final int MAGIC = 0x414B4C31;
    private static final String ANSWERS = "/temp/";
    private static final int MOST_OF_A_CLIENT = 64;
    private static final int MOST_TO_WORKERS = 32;
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(10);

    /**
     * Where a node listens for lines.
     *
     * @param node address of its actor system, as Akka writes it
     */
    public record Server(String node, String host, int port) {

        private static final int LAST_PORT = 65_535;

        boolean isPossible() {
            return AddressFromURIString.unapply(node).isDefined() && port > 0 && port <= LAST_PORT;
        }

        Address address() {
            return AddressFromURIString.parse(node);
        }

        InetSocketAddress socketAddress() {
            return InetSocketAddress.createUnresolved(host, port);
        }
    }

    /** Takes what comes for one actor, in the threads of lines instead of its own. */
    public interface Receiver<T> {

        /** Takes a frame; {@code more} if others have arrived behind it. */
        void arrived(T frame, boolean more);
    }

    private static final class Id extends ExtensionId<DirectConnections> {
        private static final Id INSTANCE = new Id();

        @Override
        public DirectConnections createExtension(ActorSystem<?> system) {
            return new DirectConnections(system);
        }
    }

    private final ActorRefResolver resolver;
    private final ActorSystem<?> system;
    private final Map<Address, Peer> peers = new ConcurrentHashMap<>();
    /** Nodes that are there only as long as they have a question. */
    private final Set<Address> clients = ConcurrentHashMap.newKeySet();

    private final Map<String, Receiver<Object>> receivers = new ConcurrentHashMap<>();
    private final ExecutorService executor = new ThreadPoolExecutor(
            0, Integer.MAX_VALUE, 2, TimeUnit.SECONDS, new SynchronousQueue<>(), DirectConnections::thread);
    private final Set<Socket> incoming = ConcurrentHashMap.newKeySet();
    private final ConnectionPolling polling = new ConnectionPolling();
    private volatile @Nullable FrameCodec codec;
    private volatile @Nullable Server server;
    private final PeerPool pool = new PeerPool(MOST_TO_WORKERS, IDLE_TIMEOUT, this::later);
    private volatile boolean closed;

    private DirectConnections(ActorSystem<?> system) {
        this.resolver = ActorRefResolver.get(system);
        this.system = system;
        Stages.whenDone(system.getWhenTerminated(), () -> close());
    }

    private void later(Duration delay, Runnable task) {
        try {
            system.scheduler().scheduleOnce(delay, task, system.executionContext());
        } catch (IllegalStateException e) {
            // The actor system ends, and all connections with it.
        }
    }

    private static Thread thread(Runnable body) {
        Thread thread = new Thread(body, "akkord-line");
        thread.setDaemon(true);
        return thread;
    }

    /** Those of an actor system, one for all. */
    public static DirectConnections get(ActorSystem<?> system) {
        return system.registerExtension(Id.INSTANCE);
    }

    /**
     * Begins to make lines; {@code host} and {@code port} are where this node's transfer server listens, which gets these lines.
     *
     * @param handshake begins each line
     */
    public synchronized void start(String host, int port, Handshake handshake) {
        server = new Server(system.address().toString(), host, port);
        codec = new FrameCodec(
                system,
                new OutgoingConnection.Opening(handshake, FrameCodec.greeting(MAGIC, system.address(), host, port)));
    }

    /**
     * As {@link #start}, for a client that is no node: it listens for lines only. Does nothing if there are lines already, or
     * if nobody could reach the client.
     */
    public synchronized void listen(Handshake handshake) {
        Optional<String> host = system.address().getHost();
        if (codec != null || host.isEmpty()) {
            return;
        }
        try {
            TransferServer own = portRange()
                    .listen(
                            0,
                            port -> TransferServer.start(
                                    NodeAddresses.of(host.get(), port),
                                    handshake,
                                    (graph, task) -> Optional.empty(),
                                    MOST_OF_A_CLIENT));
            own.speakToo(this);
            Stages.whenDone(system.getWhenTerminated(), () -> own.close());
            start(host.get(), own.port(), handshake);
        } catch (IOException e) {
            system.log().info("this client has no direct connections to coordinators: {}", e.toString());
        }
    }

    private PortRange portRange() {
        Config config = system.settings().config();
        return config.hasPath(PortRange.SETTING)
                ? PortRange.parse(config.getString(PortRange.SETTING)).orElseThrow()
                : PortRange.ANY;
    }

    /** Where this node listens for lines; empty if it has none. */
    public Optional<Server> server() {
        return Optional.ofNullable(server);
    }

    /** Notes where the node of an actor serves transfers. */
    public void listensAt(ActorRef<?> actor, String host, int port) {
        Address node = actor.path().address();
        FrameCodec present = codec;
        if (present != null && !node.hasLocalScope()) {
            peer(node, present).listensAt(InetSocketAddress.createUnresolved(host, port));
        }
    }

    /** Keeps a connection to the node of an actor, which serves transfers at this address. */
    public void keepOpen(ActorRef<?> actor, String host, int port) {
        listensAt(actor, host, port);
        Optional.ofNullable(peers.get(actor.path().address())).ifPresent(Peer::keepOpen);
    }

    /** The way to an actor, whose node serves transfers at this address. */
    public <T> Route<T> to(ActorRef<T> actor, String host, int port) {
        keepOpen(actor, host, port);
        return to(actor);
    }

    /** The way to an actor, on a permanent connection once it is known where its node listens. Until then frames go through Akka. */
    public <T> Route<T> to(ActorRef<T> actor) {
        return route(actor, null);
    }

    /** The way to another worker. Its frames wait for a connection, which is opened on demand and closed when it is idle. */
    public <T> Route<T> onDemand(ActorRef<T> actor) {
        return route(actor, pool);
    }

    private <T> Route<T> route(ActorRef<T> actor, @Nullable PeerPool from) {
        Address node = actor.path().address();
        FrameCodec present = codec;
        if (present == null || node.hasLocalScope()) {
            return actor::tell;
        }
        return new DirectRoute<>(actor, resolver.toSerializationFormat(actor), peer(node, present), present, from);
    }

    /** Makes a line to a client, if what it says of itself makes sense, and forgets the clients that are gone. */
    public void connect(Server client) {
        FrameCodec present = codec;
        if (present == null || !client.isPossible()) {
            return;
        }
        peers.entrySet().removeIf(each -> each.getValue().isGone() && clients.remove(each.getKey()));
        clients.add(client.address());
        Peer peer = peer(client.address(), present);
        peer.listensAt(client.socketAddress());
        peer.keepOpen();
    }

    /** Whether there is a line to the actor's node, or it is this one. */
    public boolean reach(ActorRef<?> actor) {
        return actor.path().address().hasLocalScope() || isConnectedTo(actor);
    }

    /** Whether there is a connection to the actor's node. */
    public boolean isConnectedTo(ActorRef<?> actor) {
        Peer peer = peers.get(actor.path().address());
        return peer != null && peer.hasLine();
    }

    /** Whether the actor's node has stopped listening, which means that it has ended and is not merely slow. */
    public boolean isRefusedBy(ActorRef<?> actor) {
        Peer peer = peers.get(actor.path().address());
        return peer != null && peer.refuses();
    }

    /** Closes the connection to a node that has left the cluster, if that node has closed its end; returns whether none is left. */
    public boolean drop(Address node) {
        Peer peer = peers.get(node);
        return peer == null || (peer.retire() && peers.remove(node, peer));
    }

    /** What was sent to the actor was not answered. */
    public void doubt(ActorRef<?> actor) {
        Peer peer = peers.get(actor.path().address());
        if (peer != null) {
            peer.doubt();
        }
    }

    /** Sends one message to an actor, which may be lost as any on a line. */
    public <T> void send(ActorRef<T> actor, T message) {
        if (peers.containsKey(actor.path().address())) {
            to(actor).send(message);
        } else {
            actor.tell(message);
        }
    }

    public <T> void send(Recipient<T> recipient, T message) {
        send(ActorRecipient.refOf(recipient), message);
    }

    private Peer peer(Address node, FrameCodec present) {
        return peers.computeIfAbsent(node, address -> new Peer(executor, present.opening()));
    }

    /** From now on what lines bring for this actor goes to the receiver instead of the actor's mailbox. */
    @SuppressWarnings("unchecked")
    public <T> void receive(ActorRef<T> actor, Receiver<T> receiver) {
        receivers.put(resolver.toSerializationFormat(actor), (Receiver<Object>) receiver);
        // Senders that know only the name of the actor address it without its incarnation.
        receivers.put(nameOf(actor), (Receiver<Object>) receiver);
    }

    /** The actor ends. */
    public void forget(ActorRef<?> actor) {
        receivers.remove(resolver.toSerializationFormat(actor));
        receivers.remove(nameOf(actor));
    }

    private String nameOf(ActorRef<?> actor) {
        return actor.path().toStringWithAddress(system.address());
    }

    @Override
    public int magic() {
        return MAGIC;
    }

    @Override
    public void serve(Connection connection, DataInputStream begin) throws IOException {
        Socket socket = connection.socket();
        incoming.add(socket);
        try {
            FrameCodec present = codec;
            if (present != null && !closed) {
                read(connection, begin, present);
            }
        } finally {
            incoming.remove(socket);
        }
    }

    private void read(Connection connection, DataInputStream begin, FrameCodec present) throws IOException {
        connection.socket().setSoTimeout(0);
        connection.socket().setKeepAlive(true);
        Server other = new Server(FrameCodec.text(begin), FrameCodec.text(begin), begin.readInt());
        if (!other.isPossible()) {
            throw new ProtocolException("a connection from an invalid node: " + other);
        }
        system.log().debug("{} has connected to this node", other.node());
        Peer peer = peer(other.address(), present);
        peer.listensAt(other.socketAddress());
        pool.portsAreOpen();
        // Who connects anew may have had a reason to doubt the line before, and then the way back is as doubtful.
        if (peer.isPermanent()) {
            peer.doubt();
        }
        new IncomingConnection(connection.in(), present, polling, this::receiver).read(begin);
    }

    /**
     * Takes what lines have brought, in the caller's thread. For threads that wait awake for work: as long as they call this
     * often, no other thread has to be woken. {@link #stopPolling} is to follow.
     */
    public void poll() {
        polling.poll();
    }

    /** The caller sleeps, or is busy for longer than a moment: threads of the lines' own read them again. */
    public void stopPolling() {
        polling.stop();
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // Its thread ends either way.
        }
    }

    private Receiver<Object> receiver(String path) {
        Receiver<Object> known = receivers.get(path);
        if (known != null) {
            return known;
        }
        ActorRef<Object> actor = resolver.resolveActorRef(path);
        // Who waits for an answer may do what it likes in the thread that brings it.
        return path.contains(ANSWERS)
                ? (frame, more) -> system.executionContext().execute(() -> actor.tell(frame))
                : (frame, more) -> actor.tell(frame);
    }

    /** The next actor system of this process has lines of its own, on the same transfer server. */
    private void close() {
        closed = true;
        peers.values().forEach(Peer::close);
        incoming.forEach(DirectConnections::close);
        receivers.clear();
        executor.shutdownNow();
    }
}
