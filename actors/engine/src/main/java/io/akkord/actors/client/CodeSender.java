package io.akkord.actors.client;

import io.akkord.api.Results;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.CodePart;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.execution.client.GatewayClient;
import io.akkord.execution.client.ResultFetcher;
import io.akkord.execution.clock.AwakeClock;
import io.akkord.execution.code.CodeFile;
import io.akkord.execution.code.CodeStore;
import io.akkord.execution.code.ProgramFiles;
import io.akkord.execution.code.ProgramOrigin;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Brings the files of a session's programs to the cluster, as far as it lacks them. Safe for use by several threads, which wait. */
final class CodeSender {

    private static final Duration TRY = Duration.ofSeconds(3);

    /** With its last part a file is read again and synced. */
    private static final Duration LAST_PART_TRY = Duration.ofSeconds(10);

    /** So long the cluster's answer is believed: a session may outlive a cluster's files, and its settings. */
    private static final Duration BELIEVED = Duration.ofSeconds(10);

    private static final int MOST_PROGRAMS = 16;

    /** How often a file is begun again whose parts the cluster has lost. */
    private static final int MOST_SETBACKS = 5;

    /** How the last try ended. A program is packed once: what is compiled later is not what runs here. */
    private static final class Sending {
        List<CodeFile> files = List.of();
        String hindrance = "";
        long nanos = AwakeClock.nanoTime() - 2 * BELIEVED.toNanos();
    }

    private final GatewayClient gateway;
    private final Map<ProgramOrigin, Sending> programs = new LinkedHashMap<>(MOST_PROGRAMS, 0.75f, true);

    CodeSender(GatewayClient gateway) {
        this.gateway = gateway;
    }

    /**
     * The hash of a program, once all of it is durable.
     *
     * @throws IOException saying why it is not, and what to do
     */
    synchronized String send(ProgramOrigin origin) throws IOException {
        return hashOf(sent(origin));
    }

    /** As {@link #send(ProgramOrigin)}, with a jar that only one graph has. */
    synchronized String send(ProgramOrigin origin, CodeFile jar) throws IOException {
        List<CodeFile> more = ProgramFiles.addition(jar, sent(origin));
        uploadWanted(more);
        return hashOf(more);
    }

    private static String hashOf(List<CodeFile> program) {
        return program.getLast().hash();
    }

    private List<CodeFile> sent(ProgramOrigin origin) throws IOException {
        Sending sending = programs.computeIfAbsent(origin, first -> new Sending());
        if (programs.size() > MOST_PROGRAMS) {
            programs.remove(programs.keySet().iterator().next());
        }
        if (AwakeClock.isOver(BELIEVED, sending.nanos)) {
            sending.hindrance = tryToSend(origin, sending);
            sending.nanos = AwakeClock.nanoTime();
        }
        if (!sending.hindrance.isEmpty()) {
            throw new IOException(sending.hindrance);
        }
        return sending.files;
    }

    private String tryToSend(ProgramOrigin origin, Sending sending) {
        try {
            if (sending.files.isEmpty()) {
                // Nothing is read for a cluster that takes no code.
                offer(List.of());
                sending.files = ProgramFiles.of(origin);
            }
            uploadWanted(sending.files);
            return "";
        } catch (IOException e) {
            return e.getClass() == IOException.class ? String.valueOf(e.getMessage()) : e.toString();
        }
    }

    private void uploadWanted(List<CodeFile> files) throws IOException {
        List<String> wanted = offer(files.stream().map(CodeFile::hash).toList());
        for (CodeFile file : files) {
            if (wanted.contains(file.hash())) {
                upload(file);
            }
        }
    }

    private List<String> offer(List<String> hashes) throws IOException {
        ClientReply reply =
                Results.await(gateway.askGateway(client -> new GatewayCommand.OfferCode(hashes, client), TRY));
        if (reply instanceof ClientReply.CodeWanted wanted) {
            return wanted.hashes();
        }
        throw new IOException(ResultFetcher.exception(reply).getMessage());
    }

    private void upload(CodeFile file) throws IOException {
        long upload = UUID.randomUUID().getLeastSignificantBits();
        int setbacks = 0;
        for (int index = 0; index != CodeStore.WHOLE; ) {
            CodePart part = file.part(upload, index);
            ClientReply reply = Results.await(gateway.askGateway(
                    client -> new GatewayCommand.StoreCode(part, client), part.last() ? LAST_PART_TRY : TRY));
            if (!(reply instanceof ClientReply.PartTaken taken)) {
                throw new IOException(
                        file.origin() + ": " + ResultFetcher.exception(reply).getMessage());
            }
            if (taken.next() <= index && ++setbacks > MOST_SETBACKS) {
                throw new IOException("the cluster keeps losing parts of " + file.origin()
                        + "; give all coordinators the same akkord.storage.checkpoints");
            }
            index = taken.next();
        }
    }
}
