package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Translates a Pod with one container into the arguments of {@code podman run}.
 *
 * @param objects the Secrets, ConfigMaps and claims of the namespace, as {@link Kubernetes#objects} returns them
 * @param volumes the directory that holds the volumes of all pods
 */
record PodContainer(JsonNode pod, Map<String, JsonNode> objects, Path volumes) {
    String name() {
        return text(pod, "/metadata/name");
    }

    String uid() {
        return text(pod, "/metadata/uid");
    }

    String image() {
        return text(container(), "/image");
    }

    JsonNode container() {
        return pod.at("/spec/containers/0");
    }

    /** Returns whether every Secret, ConfigMap and claim of the volumes exists. */
    boolean hasVolumes() {
        return pod.at("/spec/volumes")
                .valueStream()
                .allMatch(volume -> volume.has("emptyDir") || !source(volume).isMissingNode());
    }

    /** Returns the options, the image and its arguments. */
    List<String> arguments(String address) {
        var arguments = new ArrayList<>(List.of(
                "--name=" + name(),
                "--hostname=" + name(),
                "--ip=" + address,
                "--user=" + text(pod, "/spec/securityContext/runAsUser") + ":"
                        + text(pod, "/spec/securityContext/runAsGroup"),
                "--group-add=" + group(),
                "--read-only=" + text(container(), "/securityContext/readOnlyRootFilesystem"),
                "--read-only-tmpfs=false",
                "--cap-drop=" + text(container(), "/securityContext/capabilities/drop/0"),
                "--security-opt=no-new-privileges",
                "--memory=" + text(container(), "/resources/limits/memory").replace("i", ""),
                "--stop-timeout=" + text(pod, "/spec/terminationGracePeriodSeconds")));
        variables(address).forEach((name, value) -> arguments.add("--env=" + name + "=" + value));
        for (var volume : pod.at("/spec/volumes")) {
            for (var mount : container().path("volumeMounts")) {
                if (mount.path("name").equals(volume.path("name"))) {
                    arguments.add("--volume=" + directory(volume) + ":" + text(mount, "/mountPath")
                            + (mount.has("readOnly") ? ":ro" : ""));
                }
            }
        }
        if (container().has("command")) {
            arguments.add("--entrypoint=" + container().path("command"));
        }
        arguments.add(image());
        container().path("args").forEach(argument -> arguments.add(argument.asString()));
        return arguments;
    }

    private Map<String, String> variables(String address) {
        var variables = new TreeMap<>(
                Map.of("KUBERNETES_SERVICE_HOST", Kubernetes.ADDRESS, "KUBERNETES_SERVICE_PORT", Kubernetes.PORT));
        for (var from : container().path("envFrom")) {
            var configMap = object("ConfigMap", from.at("/configMapRef/name"));
            assertThat(configMap.isObject() || from.at("/configMapRef/optional").asBoolean(false))
                    .as("%s exists", from)
                    .isTrue();
            configMap.path("data").forEachEntry((name, value) -> variables.put(name, value.asString()));
        }
        var fields = Map.of("metadata.name", name(), "status.podIP", address);
        for (var variable : container().path("env")) {
            var value = variable.has("value")
                    ? text(variable, "/value").replace("$(CONCORD_NODE_ID)", name())
                    : Objects.requireNonNull(fields.get(text(variable, "/valueFrom/fieldRef/fieldPath")));
            variables.put(text(variable, "/name"), value);
        }
        return variables;
    }

    /** Creates the volumes, or brings their files up to date. */
    void writeVolumes(Kubernetes kubernetes) throws IOException {
        for (var volume : pod.at("/spec/volumes")) {
            var directory = Files.createDirectories(directory(volume));
            share(directory, 02770);
            var source = source(volume);
            var mode = volume.findPath("defaultMode").asInt(0);
            for (var file : paths(volume, source).entrySet()) {
                var text = text(source, "/data/" + file.getKey());
                var content =
                        volume.has("secret") ? Base64.getDecoder().decode(text) : text.getBytes(StandardCharsets.UTF_8);
                write(directory.resolve(file.getValue()), content, mode);
            }
            if (volume.has("projected") && !Files.exists(directory.resolve("token"))) {
                // An upgrade may have deleted the account. It then deletes the pod, too.
                var token = kubernetes
                        .tryOut("create", "token", text(pod, "/spec/serviceAccountName"))
                        .out();
                write(directory.resolve("token"), token.getBytes(StandardCharsets.UTF_8), mode);
            }
        }
    }

    /** Returns the file name for each key that the volume takes from its source. */
    private static Map<String, String> paths(JsonNode volume, JsonNode source) {
        var paths = new TreeMap<String, String>();
        volume.at("/secret/items").forEach(item -> paths.put(text(item, "/key"), text(item, "/path")));
        if (paths.isEmpty()) {
            source.path("data").propertyNames().forEach(key -> paths.put(key, key));
        }
        return paths;
    }

    private void write(Path file, byte[] content, int mode) throws IOException {
        if (!Files.exists(file) || !Arrays.equals(Files.readAllBytes(file), content)) {
            var next = Files.write(file.resolveSibling(".next"), content);
            share(next, mode);
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        }
    }

    private void share(Path file, int mode) throws IOException {
        Files.setAttribute(file, "unix:gid", group());
        Files.setAttribute(file, "unix:mode", mode);
    }

    private int group() {
        return pod.at("/spec/securityContext/fsGroup").asInt();
    }

    /** The directory of a claim outlives the pod. A new claim with the same name gets an empty one. */
    private Path directory(JsonNode volume) {
        return volume.has("persistentVolumeClaim")
                ? volumes.resolve(text(source(volume), "/metadata/uid"))
                : volumes.resolve(name() + "-" + uid()).resolve(text(volume, "/name"));
    }

    private JsonNode source(JsonNode volume) {
        if (volume.has("persistentVolumeClaim")) {
            return object("PersistentVolumeClaim", volume.at("/persistentVolumeClaim/claimName"));
        }
        return volume.has("secret")
                ? object("Secret", volume.at("/secret/secretName"))
                : object("ConfigMap", volume.findPath("configMap").path("name"));
    }

    private JsonNode object(String kind, JsonNode name) {
        return objects.getOrDefault(kind + "/" + name.asString(""), MissingNode.getInstance());
    }

    private static String text(JsonNode node, String pointer) {
        return node.requiredAt(pointer).asString();
    }
}
