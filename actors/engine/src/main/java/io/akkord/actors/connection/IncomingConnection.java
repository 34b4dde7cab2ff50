package io.akkord.actors.connection;

import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A TCP connection on which frames arrive. A thread of its own reads it, which has to be woken whenever something has
 * come. As long as other threads look for work anyway they read it instead, and nobody has to be woken: on a virtual
 * machine that takes longer than all the rest of a frame's way.
 */
final class IncomingConnection {

    /**
     * The line's own thread reads again once nobody has looked for so long, though nobody has said so: only if a task takes
     * much longer than those before it. To find out it takes a processor from the tasks for a moment each time.
     */
    private static final long REST_NANOS = 10_000_000;

    /** At the latest then it does, since only it hears that the connection has ended. */
    private static final long LONGEST_REST_NANOS = 100_000_000;

    private final InputStream in;
    private final FrameBuffer frames;
    private final ConnectionPolling polling;
    private final Function<String, DirectConnections.Receiver<Object>> receivers;
    private final ReentrantLock reading = new ReentrantLock();
    private String path = "";
    private DirectConnections.Receiver<Object> receiver = (frame, more) -> {};
    private volatile @Nullable IOException failure;
    private volatile boolean resting;
    private volatile @Nullable Thread own;

    /** @param receivers who takes the frames to an actor, by its path */
    IncomingConnection(
            InputStream in,
            FrameCodec codec,
            ConnectionPolling polling,
            Function<String, DirectConnections.Receiver<Object>> receivers) {
        this.in = in;
        this.frames = new FrameBuffer(codec);
        this.polling = polling;
        this.receivers = receivers;
    }

    /**
     * Takes frames until the line ends.
     *
     * @param begin what was read of the connection already is in it
     */
    void read(InputStream begin) throws IOException {
        own = Thread.currentThread();
        for (boolean open = frames.fill(begin); open; open = frames.fill(in)) {
            deliver();
            if (polling.isActive(REST_NANOS) && polling.add(this)) {
                rest();
            }
        }
    }

    private void deliver() throws IOException {
        for (FrameBuffer.Frame frame = frames.next(); frame != null; ) {
            FrameBuffer.Frame following = frames.next();
            if (!frame.path().equals(path)) {
                path = frame.path();
                receiver = receivers.apply(path);
            }
            receiver.arrived(frame.content(), following != null);
            frame = following;
        }
    }

    private void rest() throws IOException {
        long since = System.nanoTime();
        resting = true;
        do {
            LockSupport.parkNanos(this, REST_NANOS);
        } while (polling.isActive(REST_NANOS) && failure == null && System.nanoTime() - since < LONGEST_REST_NANOS);
        polling.remove(this);
        reading.lock();
        try {
            resting = false;
        } finally {
            reading.unlock();
        }
        IOException found = failure;
        if (found != null) {
            throw found;
        }
    }

    /** The line's own thread looks whether it is to read again. */
    void wake() {
        LockSupport.unpark(own);
    }

    /** Takes what has come, in the caller's thread; never waits. */
    void poll() {
        if (!reading.tryLock()) {
            return;
        }
        try {
            if (resting && in.available() > 0) {
                frames.fill(in);
                deliver();
            }
        } catch (IOException e) {
            failure = e;
        } catch (RuntimeException e) {
            // It is the line's fault, not the caller's.
            failure = new IOException("the received data cannot be processed: " + e, e);
        } finally {
            reading.unlock();
        }
    }
}
