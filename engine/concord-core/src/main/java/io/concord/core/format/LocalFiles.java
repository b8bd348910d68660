package io.concord.core.format;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;

/**
 * File operations that differ between POSIX and Windows. A private file is one that only its owner can use: by its mode, or else by
 * its access control list (ACL). A file system with neither, such as FAT, has no private files.
 */
public final class LocalFiles {
    private LocalFiles() {}

    /** Returns false on Windows. On Linux and macOS it is true for every mounted file system. */
    public static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    /** Makes the names in a directory survive a loss of power. Does nothing on Windows, where Java cannot open a directory. */
    public static void syncDirectory(Path directory) throws IOException {
        if (isPosix(directory)) {
            try (var channel = FileChannel.open(directory, StandardOpenOption.READ)) {
                channel.force(true);
            }
        }
    }

    /** Creates a directory and its parents, unless it exists. Before JDK 17.0.14, {@code Files} refuses a symbolic link to a directory. */
    public static void createDirectories(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(directory);
        }
    }

    /** Creates an empty private file with a random name. */
    public static Path createPrivateFile(Path directory, String prefix, String suffix) throws IOException {
        return isPosix(directory)
                ? Files.createTempFile(directory, prefix, suffix, mode("rw-------"))
                : restrictOrDelete(Files.createTempFile(directory, prefix, suffix));
    }

    /** Creates a directory whose files only its owner can reach. */
    public static Path createPrivateDirectory(Path directory) throws IOException {
        return isPosix(directory)
                ? Files.createDirectory(directory, mode("rwx------"))
                : restrictOrDelete(
                        Files.createDirectory(directory), AclEntryFlag.FILE_INHERIT, AclEntryFlag.DIRECTORY_INHERIT);
    }

    /** Makes an existing file private. */
    public static void makePrivate(Path file) throws IOException {
        if (Files.getFileStore(file).supportsFileAttributeView("posix")) {
            Files.setPosixFilePermissions(file, mode("rw-------").value());
        } else {
            restrict(file);
        }
    }

    /** Gives a file the permissions of another one on the same file system. */
    public static void copyPermissions(Path from, Path to) throws IOException {
        if (isPosix(from)) {
            Files.setPosixFilePermissions(to, Files.getPosixFilePermissions(from));
        } else if (hasAcl(from)) {
            acl(to).setAcl(acl(from).getAcl());
        }
    }

    private static Path restrictOrDelete(Path created, AclEntryFlag... flags) throws IOException {
        try {
            restrict(created, flags);
            return created;
        } catch (IOException e) {
            Files.deleteIfExists(created);
            throw e;
        }
    }

    private static void restrict(Path path, AclEntryFlag... flags) throws IOException {
        if (hasAcl(path)) {
            var owner = AclEntry.newBuilder()
                    .setType(AclEntryType.ALLOW)
                    .setPrincipal(Files.getOwner(path))
                    .setPermissions(AclEntryPermission.values())
                    .setFlags(flags);
            acl(path).setAcl(List.of(owner.build()));
        }
    }

    private static boolean hasAcl(Path path) throws IOException {
        return Files.getFileStore(path).supportsFileAttributeView("acl");
    }

    private static AclFileAttributeView acl(Path path) {
        return Files.getFileAttributeView(path, AclFileAttributeView.class);
    }

    private static FileAttribute<Set<PosixFilePermission>> mode(String text) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(text));
    }
}
