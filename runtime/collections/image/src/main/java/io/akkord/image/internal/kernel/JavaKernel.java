package io.akkord.image.internal.kernel;

import io.akkord.image.internal.format.ByteInput;
import io.akkord.image.internal.format.ImageHeader;
import io.akkord.image.internal.format.JpegEnd;
import io.akkord.image.internal.format.Pages;
import io.akkord.image.internal.format.UnknownFormatException;
import io.akkord.image.raster.ImageException;
import io.akkord.image.raster.ImageStep;
import io.akkord.image.raster.Raster;
import java.awt.Transparency;
import java.awt.color.ColorSpace;
import java.awt.image.BufferedImage;
import java.awt.image.ComponentColorModel;
import java.awt.image.DataBuffer;
import java.awt.image.DataBufferByte;
import java.awt.image.WritableRaster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Iterator;
import java.util.Locale;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageWriteParam;
import javax.imageio.ImageWriter;
import javax.imageio.stream.MemoryCacheImageOutputStream;

/** The JDK's readers and writers, and steps in Java. Reads and writes PNG, JPEG, TIFF and BMP. */
final class JavaKernel implements Kernel {

    private record JavaPicture(Raster raster) implements Picture {

        @Override
        public Picture apply(ImageStep step) {
            return new JavaPicture(JavaSteps.apply(raster, step));
        }

        @Override
        public byte[] encode(String format, int quality) {
            SideLimits.require(format, raster.width(), raster.height());
            Iterator<ImageWriter> writers = ImageIO.getImageWritersByFormatName(format.toLowerCase(Locale.ROOT));
            if (!writers.hasNext()) {
                throw new ImageException("the JDK does not write " + format + "; use png, jpeg, tiff or bmp");
            }
            ImageWriter writer = writers.next();
            try {
                boolean isWide = raster.bits() == Short.SIZE && Depth.isKeptBy(format);
                return JavaKernel.encode(writer, isWide ? buffered16Bits(raster) : buffered(raster), format, quality);
            } catch (IOException e) {
                throw new ImageException("the image cannot be written as " + format + ": " + e.getMessage(), e);
            } finally {
                writer.dispose();
            }
        }

        @Override
        public boolean has16Bits() {
            return raster.bits() == Short.SIZE;
        }

        @Override
        public void close() {}
    }

    @Override
    public String name() {
        return "java";
    }

    @Override
    public Picture decode(String name, byte[] encoded, Decoding decoding) {
        ImageHeader header = decoding.check(name, encoded);
        JpegEnd.check(name, encoded);
        Pages.warnOfFurther(name, new ByteInput(encoded));
        try {
            Raster stored = JavaDecoder.decode(encoded, header, decoding.reductionOf(header), decoding.keepsDepth());
            return Orientation.upright(new JavaPicture(stored), encoded);
        } catch (UnknownFormatException e) {
            throw new ImageException("the image " + name + " cannot be read: " + e.getMessage(), e);
        } catch (IOException | RuntimeException e) {
            // The JDK's readers meet some damage with an unchecked exception.
            throw new ImageException("the image " + name + " is damaged, or not readable here: " + e.getMessage(), e);
        }
    }

    @Override
    public Picture of(Raster raster) {
        return new JavaPicture(raster);
    }

    private static byte[] encode(ImageWriter writer, BufferedImage image, String format, int quality)
            throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new MemoryCacheImageOutputStream(bytes)) {
            ImageWriteParam settings = writer.getDefaultWriteParam();
            if (format.equals("jpeg")) {
                settings.setCompressionMode(ImageWriteParam.MODE_EXPLICIT);
                settings.setCompressionQuality(quality / 100f);
            }
            writer.setOutput(out);
            writer.write(null, new IIOImage(image, null, null), settings);
        }
        return bytes.toByteArray();
    }

    private static BufferedImage buffered16Bits(Raster raster) {
        ColorSpace space = ColorSpace.getInstance(raster.channels() == 1 ? ColorSpace.CS_GRAY : ColorSpace.CS_sRGB);
        var model = new ComponentColorModel(space, false, false, Transparency.OPAQUE, DataBuffer.TYPE_USHORT);
        WritableRaster samples = model.createCompatibleWritableRaster(raster.width(), raster.height());
        samples.setDataElements(0, 0, raster.width(), raster.height(), Depth.shorts(raster));
        return new BufferedImage(model, samples, false, null);
    }

    private static BufferedImage buffered(Raster raster) {
        boolean grey = raster.channels() == 1;
        var image = new BufferedImage(
                raster.width(), raster.height(), grey ? BufferedImage.TYPE_BYTE_GRAY : BufferedImage.TYPE_3BYTE_BGR);
        byte[] to = ((DataBufferByte) image.getRaster().getDataBuffer()).getData();
        if (grey) {
            System.arraycopy(raster.pixels(), 0, to, 0, to.length);
        } else {
            JavaDecoder.swapRedAndBlue(raster.pixels(), to);
        }
        return image;
    }
}
