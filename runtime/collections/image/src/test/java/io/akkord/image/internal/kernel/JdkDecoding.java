package io.akkord.image.internal.kernel;

import io.akkord.image.raster.Raster;

/** Decodes every file with the JDK, which otherwise gets only unusual ones. */
final class JdkDecoding implements Kernel {

    @Override
    public String name() {
        return "the JDK";
    }

    @Override
    public Picture decode(String name, byte[] encoded, Decoding decoding) {
        return OpenCvKernel.INSTANCE.byJdk(name, encoded, decoding);
    }

    @Override
    public Picture of(Raster raster) {
        return Kernel.load().of(raster);
    }
}
