package io.akkord.execution.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Parts;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.value.ValueCodec;
import io.akkord.execution.value.encoded.EncodedParts;
import io.akkord.execution.value.encoded.EncodedValue;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PartsWireTest {

    @Test
    void damageThatIsFoundWhileALargeResponseIsSentFailsItsChecksum(@TempDir Path directory) throws IOException {
        ValueCodec codec = new ValueCodec(AllowList.everything(), PartsWireTest.class.getClassLoader());
        List<String> parts = List.of("first", "x".repeat(EncodedParts.MOST_CHECKED_FIRST), "last");
        byte[] bytes = codec.encode(Parts.of(parts));
        Path file = Files.write(directory.resolve("result"), bytes);
        assertThat(transfer(file)).map(part -> codec.decode(part)).isEqualTo(parts);

        bytes[bytes.length / 2] = 1;
        Files.write(file, bytes);
        assertThatThrownBy(() -> transfer(file))
                .isInstanceOf(ProtocolException.class)
                .hasMessageContaining("checksum");
    }

    private static List<byte[]> transfer(Path file) throws IOException {
        EncodedValue body =
                PartsWire.body(EncodedParts.toSend(file, 0, new int[] {0, 1, 2}).orElseThrow());
        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        Wire.write(new DataOutputStream(sent), new Wire.Response(Wire.FOUND, body));
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(sent.toByteArray()));
        return Objects.requireNonNull(Wire.readResponse(in.readUnsignedByte(), in, PartsWire.intake(3, Intake::bytes))
                .value());
    }

    @Test
    void aResponseWithMoreThanItsPartsOrWithANeedlessLongLengthIsRefused() {
        assertRefused(new byte[] {0, 0, 0, 1, 7, 0, 0, 0, 1, 8}, "5 bytes behind the 1 parts");
        assertRefused(new byte[] {-1, -1, -1, -1, 0, 0, 0, 0, 0, 0, 0, 1, 7}, "long length");
    }

    private static void assertRefused(byte[] body, String reason) {
        assertThatThrownBy(() -> PartsWire.intake(1, Intake::bytes).take(new ByteArrayInputStream(body), body.length))
                .isInstanceOf(ProtocolException.class)
                .hasMessageContaining(reason);
    }
}
