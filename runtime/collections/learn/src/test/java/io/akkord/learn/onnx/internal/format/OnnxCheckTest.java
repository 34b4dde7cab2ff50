package io.akkord.learn.onnx.internal.format;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class OnnxCheckTest {
    private static byte[] model(int location, int... fields) {
        Message inner = new Message().text(8, "weights").number(14, location);
        for (int depth = fields.length - 1; depth >= 0; depth--) {
            inner = new Message().message(fields[depth], inner);
        }
        return inner.toBytes();
    }

    @Test
    void aTensorThatNamesAnotherFileIsFoundWhereverItStands() {
        int[] initializer = {7, 5};
        int[] sparse = {7, 15, 1};
        int[] constant = {7, 1, 5, 5};
        int[] inABranch = {7, 1, 5, 6, 5};
        int[] inAFunction = {25, 7, 5, 5};
        for (int[] place : List.of(initializer, sparse, constant, inABranch, inAFunction)) {
            OnnxCheck.requireSelfContained(model(0, place));
            assertThatThrownBy(() -> OnnxCheck.requireSelfContained(model(1, place)))
                    .hasMessageContaining("in other files");
        }
    }
}
