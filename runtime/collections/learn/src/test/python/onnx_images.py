"""Writes image classifiers into FOLDER, and prints what ONNX Runtime makes of the images N.npy there.

An image is resized to a shorter side of 16, cropped to 14 x 14 and normalised for ImageNet. Its lines are the probabilities and
the layer "pooled".
"""

import os
import pathlib
import sys

os.environ["ORT_DISABLE_TELEMETRY"] = "1"

import numpy
import onnx
import onnxruntime

folder = pathlib.Path(sys.argv[1])
HEADER = '<ir_version: 9, opset_import: ["" : 19]>'
random = numpy.random.default_rng(0)
weights = {"kernel": random.normal(0, 0.2, (4, 3, 3, 3)), "head": random.normal(0, 0.3, (16, 5))}


def network(shape: str, order: str, outputs: str = "") -> bytes:
    model = onnx.parser.parse_model(f"""{HEADER} net (float[{shape}] x) => (float[n, 5] logits {outputs}) {{
        first = Transpose <perm = [{order}]> (x)
        filtered = Conv(first, kernel)
        active = Relu(filtered)
        pooled = AveragePool <kernel_shape = [6, 6], strides = [6, 6]> (active)
        flat = Flatten(pooled)
        logits = MatMul(flat, head)
    }}""")
    model.graph.initializer.extend(onnx.numpy_helper.from_array(value.astype("f"), name) for name, value in weights.items())
    return bytes(model.SerializeToString())


(folder / "first.onnx").write_bytes(network("n, 3, 14, 14", "0, 1, 2, 3"))
(folder / "last.onnx").write_bytes(network("n, 14, 14, 3", "0, 3, 1, 2"))
(folder / "open.onnx").write_bytes(network("n, 3, h, w", "0, 1, 2, 3"))
oracle = onnxruntime.InferenceSession(network("n, 14, 14, 3", "0, 3, 1, 2", ", float[n, 4, 2, 2] pooled"))
resizing = onnx.parser.parse_model(f"""{HEADER} resize (float[1, 3, h, w] x, int64[4] size) => (float[1, 3, a, b] y) {{
    y = Resize <mode = "linear", antialias = 1, exclude_outside = 1> (x, , , size)
}}""")
resize = onnxruntime.InferenceSession(resizing.SerializeToString())

for file in sorted(folder.glob("*.npy")):
    image = numpy.load(file).astype("f").transpose(2, 0, 1)
    sides = [16 * side // min(image.shape[1:]) for side in image.shape[1:]]
    top, left = (round((side - 14) / 2) for side in sides)
    resized = resize.run(None, {"x": image[None], "size": numpy.array([1, 3, *sides])})[0]
    crop = resized[:, :, top : top + 14, left : left + 14].transpose(0, 2, 3, 1)
    normalised = (crop / 255 - [0.485, 0.456, 0.406]) / [0.229, 0.224, 0.225]
    logits, pooled = oracle.run(None, {"x": normalised.astype("f")})
    print(*(numpy.exp(logits) / numpy.exp(logits).sum()).flat)
    print(*pooled.flat)
