package io.concord.server.provider;

import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.util.JSONObjectUtils;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.text.ParseException;
import java.time.Instant;
import java.util.Map;

/** The last keys from a URL, for a restart while the provider is down. A failure of the file is only logged. */
record SavedKeys(Path file, String location) {
    private static final System.Logger LOG = System.getLogger(SavedKeys.class.getName());

    /** Returns no keys if the file is missing, damaged, or from another location. */
    KeySet load() {
        try {
            var json = JSONObjectUtils.parse(Files.readString(file));
            return location.equals(json.get("location"))
                    ? new KeySet(
                            JWKSet.parse(json).getKeys(), Instant.ofEpochMilli(JSONObjectUtils.getLong(json, "readAt")))
                    : KeySet.NONE;
        } catch (NoSuchFileException e) {
            return KeySet.NONE;
        } catch (IOException | ParseException | RuntimeException e) {
            LOG.log(Level.WARNING, "the saved keys of the identity provider in " + file + " are ignored: " + e);
            return KeySet.NONE;
        }
    }

    void save(KeySet set) {
        var json = new JWKSet(
                set.keys(), Map.of("location", location, "readAt", set.readAt().toEpochMilli()));
        var next = file.resolveSibling(file.getFileName() + ".new");
        try {
            Files.deleteIfExists(next);
            Files.writeString(next, json.toString(), StandardOpenOption.CREATE_NEW, StandardOpenOption.DSYNC);
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            // The older copy would bring a removed key back at the next start.
            var deleted = !load().keys().equals(set.keys()) && file.toFile().delete();
            LOG.log(
                    Level.WARNING,
                    "the keys of the identity provider cannot be saved in " + file + ": " + e
                            + (deleted ? "; the older copy is deleted" : ""));
        }
    }
}
