"""Writes small networks into FOLDER that have the inputs and outputs of real classifiers, detectors and segmentation networks.

The classifiers and segmentation networks take each color for a class. The detectors always propose the same boxes.
"""

import pathlib
import sys
from typing import Any

import numpy
import onnx

folder = pathlib.Path(sys.argv[1])


def write(name: str, graph: str, metadata: dict[str, str] | None = None, **constants: Any) -> None:
    model = onnx.parser.parse_model(f'<ir_version: 9, opset_import: ["" : 19]> net {graph}')
    for key, value in constants.items():
        model.graph.initializer.append(onnx.numpy_helper.from_array(numpy.asarray(value, "f"), key))
    onnx.helper.set_model_props(model, metadata or {})
    onnx.save(model, folder / f"{name}.onnx")


def classifier(name: str, kind: str, batch: str, metadata: dict[str, str] | None = None) -> None:
    """Its layer "means" has the mean of each input channel, and these are also its logits."""
    write(name, f"""({kind}[{batch}, 3, 4, 4] x) => (float[{batch}, 3] logits) {{
        numbers = Cast <to = 1> (x)
        pooled = GlobalAveragePool(numbers)
        means = Flatten(pooled)
        logits = Add(means, zero)
    }}""", metadata, zero=0)


def detector(name: str, **outputs: Any) -> None:
    declared = ", ".join(f"float{list(numpy.shape(value))} {key}" for key, value in outputs.items())
    nodes = "\n".join(f"{key} = Identity(given_{key})" for key in outputs)
    write(name, f"(float[1, 3, 32, 32] x) => ({declared}) {{ {nodes} }}", None, **{f"given_{k}": v for k, v in outputs.items()})


classifier("open", "float", "n")
classifier("fixed", "float", "3")
classifier("bytes", "uint8", "1")
classifier("declared", "float", "1", {"Image.BitmapPixelFormat": "Bgr8", "Image.NominalPixelRange": "NominalRange_0_255"})
write("half", """(float16[1, 3, 4, 4] x) => (float16[1, 3, 1, 1] probabilities) {
    pooled = GlobalAveragePool(x)
    probabilities = Softmax <axis = 1> (pooled)
}""")
write("sized", "(float[n, 3, 4, 4] x, float[1] gain) => (float[n, 3, 1, 1] y) { pooled = GlobalAveragePool(x)\n y = Mul(pooled, gain) }")
write("listing", """(float[n, 3, 4, 4] x) => (float[found, 3] y) {
    axes = Constant <value = int64[3] {0, 2, 3}> ()
    mean = ReduceMean <keepdims = 0> (x, axes)
    y = Mul(mean, twice)
}""", twice=[[1], [1]])
write("types", """(float16[n] half, uint8[2] small, string[1] text) => (float16[n] sum, uint16[2] wide, string[1] same, int64[k, m] places) {
    sum = Add(half, half)
    numbers = Cast <to = 1> (small)
    scaled = Mul(numbers, factor)
    wide = Cast <to = 4> (scaled)
    same = Identity(text)
    places = NonZero(small)
}""", factor=257)

write("first", "(float[n, 3, 8, 8] x) => (float[n, 3, 8, 8] y) { y = Identity(x) }")
write("last", "(float[1, 3, 8, 8] x) => (float[1, 8, 8, 3] y) { y = Transpose <perm = [0, 2, 3, 1]> (x) }")
write("indexes", "(float[1, 8, 8, 3] x) => (int64[1, 8, 8] y) { y = ArgMax <axis = 3, keepdims = 0> (x) }")
write("blue", "(float[1, 8, 8, 3] x) => (float[1, 8, 8, 1] y) { y = MatMul(x, blue) }", blue=[[0], [0], [1]])

# In pixels of the input: a cat, a worse one that overlaps it, a dog in the same place, and a box below the threshold.
centres = numpy.array([[12, 16, 8, 8], [13, 16, 8, 8], [12, 16, 8, 8], [24, 16, 4, 4]], "f")
scores = numpy.array([[0.9, 0], [0.8, 0], [0, 0.7], [0.2, 0.1]], "f")
corners = numpy.hstack([centres[:, :2] - centres[:, 2:] / 2, centres[:, :2] + centres[:, 2:] / 2])
detector("ssd", scores=[numpy.hstack([1 - scores.sum(1, keepdims=True), scores])], boxes=[corners / 32])
detector("yolov5", y=[numpy.hstack([centres, scores.max(1, keepdims=True), scores > 0.5])])
detector("yolov8", y=[numpy.hstack([centres, scores]).T])
detector("fractions", y=[numpy.hstack([centres / 32, scores]).T])
levels = {f"{kind}_{stride}": numpy.zeros((1, (32 // stride) ** 2, width)) for stride in (8, 16, 32) for kind, width in (("cls", 1), ("obj", 1), ("bbox", 4))}
levels["cls_8"][0, 9], levels["obj_8"][0, 9], levels["bbox_8"][0, 9] = 0.81, 1, [0.5, 0, 0, 0]
detector("yunet", **levels)
