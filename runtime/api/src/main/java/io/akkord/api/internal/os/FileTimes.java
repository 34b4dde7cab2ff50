package io.akkord.api.internal.os;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;

/** Reads the times of files that differ between operating systems. */
public final class FileTimes {

    private FileTimes() {}

    /**
     * Returns when the content, name or attributes of a file last changed. Unlike the modification time, no program can set it. Java
     * cannot read that time on Windows, and gives the time of creation there.
     */
    public static FileTime changed(Path file) throws IOException {
        boolean isUnix = file.getFileSystem().supportedFileAttributeViews().contains("unix");
        return (FileTime) Files.getAttribute(file, isUnix ? "unix:ctime" : "creationTime");
    }
}
