"""Makes transparent.zip, which has images as Pillow saves them. Beside each is what Pillow shows of it on a gray background.

    python3 transparent.py ../resources/io/akkord/image
"""

import io
import sys
import zipfile
from typing import Any

import numpy as np
from PIL import Image

samples = np.random.default_rng(1).integers(0, 256, (6, 9, 4), dtype="u1")
samples[0, 0] = 0
clear = Image.fromarray(samples)
opaque = clear.convert("RGB").convert("RGBA")
palette = clear.convert("RGB").quantize(16)
FILES: dict[str, tuple[Any, dict[str, Any]]] = {}
FILES |= {f"clear-{mode}.{ending}": (clear.convert(mode), {}) for mode in ("RGBA", "LA") for ending in ("png", "tif")}
FILES |= {f"opaque-{mode}.{ending}": (opaque.convert(mode), {}) for mode in ("RGBA", "LA") for ending in ("png", "tif")}
FILES |= {
    "clear-lossless.webp": (clear, dict(lossless=True)),
    "opaque-lossless.webp": (opaque, dict(lossless=True)),
    "clear-palette.png": (palette, dict(transparency=bytes(range(0, 200, 20)), bits=4)),
    "clear-palette.gif": (palette, dict(transparency=3)),
    "opaque-palette.gif": (palette, {}),
    "clear-RGB.png": (clear.convert("RGB"), dict(transparency=(0, 0, 0))),
    "opaque-RGB.png": (clear.convert("RGB"), dict(transparency=(1, 2, 3))),
    "clear-L.png": (clear.convert("L"), dict(transparency=0)),
    "clear-1.png": (clear.convert("1"), dict(transparency=0)),
    "opaque-RGBA.bmp": (opaque, {}),
}

with zipfile.ZipFile(f"{sys.argv[1]}/transparent.zip", "w", zipfile.ZIP_DEFLATED) as out:
    for name, (image, options) in FILES.items():
        file = io.BytesIO()
        image.save(file, Image.registered_extensions()[name[name.index(".") :]], **options)
        shown = Image.alpha_composite(Image.new("RGBA", image.size, "#c8c8c8"), Image.open(file).convert("RGBA"))
        out.writestr(name, file.getvalue())
        out.writestr(name + ".rgb", shown.convert("RGB").tobytes())
