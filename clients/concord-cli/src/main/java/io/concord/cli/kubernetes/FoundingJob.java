package io.concord.cli.kubernetes;

import io.concord.cli.console.ExitCodes;
import io.concord.transport.http.Tls;
import jakarta.json.Json;
import java.io.IOException;
import java.io.StringReader;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Optional;

/**
 * Deletes the ConfigMap that allows founding, as soon as a pod of the StatefulSet is ready. One pod is enough, because the first
 * election needs the votes of all members. After a failure, Kubernetes starts the program again.
 */
public final class FoundingJob {
    private static final Path ACCOUNT = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final URI server;
    private final HttpClient client;

    private FoundingJob() throws IOException, GeneralSecurityException, URISyntaxException {
        var port = Integer.parseInt(System.getenv("KUBERNETES_SERVICE_PORT"));
        server = new URI("https", null, System.getenv("KUBERNETES_SERVICE_HOST"), port, null, null, null);
        client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(Tls.trusting(ACCOUNT.resolve("ca.crt")))
                .build();
    }

    /** Takes the names of the namespace, the StatefulSet and the ConfigMap. */
    public static void main(String[] names) throws InterruptedException {
        try {
            new FoundingJob().run(names[0], names[1], names[2]);
        } catch (IOException | GeneralSecurityException | URISyntaxException e) {
            System.err.printf(
                    "Error: this Job cannot use the API of Kubernetes: %s%n"
                            + "Allow that, or run this command when a pod is ready: kubectl --namespace %s delete configmap %s%n",
                    e, names[0], names[2]);
            System.exit(ExitCodes.FAILED);
        }
    }

    private void run(String namespace, String statefulSet, String configMap) throws IOException, InterruptedException {
        System.out.println("Waiting until a pod of " + statefulSet + " is ready.");
        var path = "/apis/apps/v1/namespaces/" + namespace + "/statefulsets/" + statefulSet;
        while (send("GET", path).filter(FoundingJob::hasReadyPod).isEmpty()) {
            Thread.sleep(INTERVAL.toMillis());
        }
        send("DELETE", "/api/v1/namespaces/" + namespace + "/configmaps/" + configMap);
        System.out.println("The cluster is founded. Pods with an empty volume now join it as learners.");
    }

    private static boolean hasReadyPod(String statefulSet) {
        try (var reader = Json.createReader(new StringReader(statefulSet))) {
            return reader.readObject().getJsonObject("status").getInt("readyReplicas", 0) > 0;
        }
    }

    /** Returns the answer; empty if the object does not exist. Reads the token each time, because Kubernetes renews it. */
    private Optional<String> send(String method, String path) throws IOException, InterruptedException {
        var token = Files.readString(ACCOUNT.resolve("token")).strip();
        var request = HttpRequest.newBuilder(server.resolve(path))
                .method(method, HttpRequest.BodyPublishers.noBody())
                .header("Authorization", "Bearer " + token)
                .timeout(TIMEOUT)
                .build();
        var answer = client.send(request, HttpResponse.BodyHandlers.ofString());
        return switch (answer.statusCode()) {
            case HttpURLConnection.HTTP_OK, HttpURLConnection.HTTP_ACCEPTED -> Optional.of(answer.body());
            case HttpURLConnection.HTTP_NOT_FOUND -> Optional.empty();
            default ->
                throw new IOException(method + " " + path + " got " + answer.statusCode() + ": " + answer.body());
        };
    }
}
