package io.akkord.core.link;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * One end of a link between two actors: messages of any size go in and come out once and in order, as frames of at most
 * 128 KiB. A receiver in the same JVM gets the message itself. For one actor's thread.
 *
 * @param <O> what is sent
 * @param <I> what is received
 */
public final class LinkEnd<O, I> {

    /** Hands a frame to the network; {@code number} 0 is a bare acknowledgement. */
    public interface Transmit {
        void frame(long number, Payload payload, long acknowledged);
    }

    private static final int FRAME_BYTES = 128 * 1024;
    private static final Payload NOTHING = new Payload.Piece(new byte[0], false);

    private final boolean local;
    private final MessageCodec<O> out;
    private final MessageCodec<I> in;
    private final Transmit transmit;
    private final LinkSender<Payload> sender;
    private final LinkReceiver<Payload> receiver = new LinkReceiver<>();
    private final ByteArrayOutputStream partial = new ByteArrayOutputStream(0);
    private final List<O> waiting = new ArrayList<>();

    /**
     * A fresh link.
     *
     * @param local whether the other end is in this JVM
     * @param window frames that may be unacknowledged
     */
    public LinkEnd(boolean local, int window, MessageCodec<O> out, MessageCodec<I> in, Transmit transmit) {
        this.local = local;
        this.out = out;
        this.in = in;
        this.transmit = transmit;
        this.sender = new LinkSender<>(window);
    }

    /** Puts a message behind those that wait; {@link #flush} sends them, as few frames. */
    public void send(O message) {
        waiting.add(message);
    }

    /** Like {@link #send}, but returns a number for {@link #isAcknowledged}. */
    public long sendTracked(O message) {
        send(message);
        offerWaiting();
        return sender.lastOffered();
    }

    /** Whether the other end has acknowledged the frame with this number. */
    public boolean isAcknowledged(long number) {
        return number <= sender.lastOffered() - sender.backlog();
    }

    private void offerWaiting() {
        if (waiting.isEmpty()) {
            return;
        }
        if (local) {
            sender.offer(
                    waiting.size() == 1
                            ? new Payload.Whole(waiting.getFirst())
                            : new Payload.Several(List.copyOf(waiting)));
        } else {
            List<byte[]> encoded = new ArrayList<>(waiting.size());
            waiting.forEach(message -> encoded.add(out.encode(message)));
            MessageBatching.pack(encoded, FRAME_BYTES).forEach(this::offer);
        }
        waiting.clear();
    }

    private void offer(byte[] bytes) {
        int from = 0;
        do {
            int to = Math.min(bytes.length, from + FRAME_BYTES);
            byte[] piece = from == 0 && to == bytes.length ? bytes : java.util.Arrays.copyOfRange(bytes, from, to);
            sender.offer(new Payload.Piece(piece, to < bytes.length));
            from = to;
        } while (from < bytes.length);
    }

    /** Takes a frame of the other end; returns the messages that are whole by it. */
    public List<I> receive(long number, Payload payload, long acknowledged, long nowNanos) {
        sender.acknowledged(acknowledged, nowNanos);
        if (number == 0) {
            return List.of();
        }
        List<I> messages = new ArrayList<>();
        for (Payload next : receiver.receive(number, payload)) {
            assemble(next, messages);
        }
        return messages;
    }

    @SuppressWarnings("unchecked")
    private void assemble(Payload payload, List<I> messages) {
        switch (payload) {
            case Payload.Whole(var message) -> messages.add((I) message);
            case Payload.Several several -> messages.addAll((List<I>) several.messages());
            case Payload.Piece(var bytes, var more) -> {
                if (!more && partial.size() == 0) {
                    decode(bytes, messages);
                    return;
                }
                partial.writeBytes(bytes);
                if (!more) {
                    decode(partial.toByteArray(), messages);
                    partial.reset();
                }
            }
        }
    }

    private void decode(byte[] bytes, List<I> messages) {
        MessageBatching.unpack(bytes).forEach(message -> messages.add(in.decode(message)));
    }

    /** Sends what may go out, and the acknowledgement that is due if nothing carries it. */
    public void flush(long nowNanos) {
        offerWaiting();
        for (LinkSender.Numbered<Payload> frame : sender.sendable(nowNanos)) {
            transmit(frame);
        }
        if (receiver.isAcknowledgementDue()) {
            transmit.frame(0, NOTHING, receiver.acknowledgement());
        }
    }

    /**
     * Sends again what is overdue, and any acknowledgement that is owed; to be called every 100 ms or so.
     *
     * @return whether frames were sent again so often that their route is in doubt
     */
    public boolean tick(long nowNanos) {
        List<LinkSender.Numbered<Payload>> overdue = sender.overdue(nowNanos);
        overdue.forEach(this::transmit);
        flush(nowNanos);
        if (receiver.owesAcknowledgement()) {
            transmit.frame(0, NOTHING, receiver.acknowledgement());
        }
        return !overdue.isEmpty() && sender.isInDoubt();
    }

    /** See {@link LinkSender#postpone}. */
    public void postponeResending(long nowNanos) {
        sender.postpone(nowNanos);
    }

    private void transmit(LinkSender.Numbered<Payload> frame) {
        transmit.frame(frame.number(), frame.content(), receiver.acknowledgement());
    }

    /** Whether something is not acknowledged that was sent, or is to be. */
    public boolean awaitsAcknowledgement() {
        return sender.backlog() > 0;
    }

    /** Whether {@link #tick} has nothing to do until the next message or frame. */
    public boolean isIdle() {
        return waiting.isEmpty() && !awaitsAcknowledgement() && !receiver.owesAcknowledgement();
    }

    /** Whether the other end has been silent for longer than a pause explains. */
    public boolean isUnanswered() {
        return sender.isUnanswered();
    }

    public boolean hasRoom() {
        return waiting.isEmpty() && sender.hasRoom();
    }
}
