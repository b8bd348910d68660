package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.dev.keys.TokenGroup;
import io.concord.core.protocol.Headers;
import io.concord.core.protocol.Routes;
import io.concord.core.protocol.batch.ConnectionAnswer;
import io.concord.core.protocol.batch.ConnectionRequest;
import io.concord.core.protocol.batch.SingleRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A request gets the same answer by HTTP and over a standing connection. */
@OnBothHosts
@Tag("wide")
class DoorsIT {
    private static final String INCREMENT = "{\"then\":[{\"op\":\"increment\",\"key\":\"NAME\"}]}";
    private static final String GET = "{\"then\":[{\"op\":\"get\",\"key\":\"NAME\"}]}";
    private static final String PUT = "{\"then\":[{\"op\":\"put\",\"key\":\"NAME\",\"value\":\"xxx\"}]}";

    private final Host host;

    DoorsIT(Host host) {
        this.host = host;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            200 | WRITER | POST   | /v1/locks/NAME?ttl=5s&shared
            200 | WRITER | POST   | /v1/locks/NAME/?timeout=20s
            200 | WRITER | POST   | /v1/locks/NAME~2fa~
            200 | WRITER | POST   | /v1/locks/NAME%20%C3%A4+%25?%74tl=5s
            200 | WRITER | POST   | /v1/semaphores/NAME?permits=2
            200 | WRITER | DELETE | /v1/locks/NAME?token=1
            400 | WRITER | POST   | /v1/locks/NAME%2Fa
            400 | WRITER | POST   | /v1/locks/NAME;a
            400 | WRITER | POST   | /v1/locks/NAME~0A
            400 | WRITER | POST   | /v1/locks/NAME?unknown=1
            400 | WRITER | POST   | /v1/locks/NAME?permits=2
            400 | WRITER | POST   | /v1/locks/NAME?ttl=5s&ttl=6s
            400 | WRITER | POST   | /v1/locks/NAME?ttl=%FF
            400 | WRITER | POST   | /v1/locks/NAME?timeout=soon
            400 | WRITER | POST   | /v1/locks/NAME?token=1&wait=1s
            400 | WRITER | DELETE | /v1/semaphores/NAME
            404 | WRITER | POST   | /v1/locks/NAME?lease=999999999
            404 | WRITER | POST   | /v1/semaphores/NAME/a
            404 | WRITER | POST   | /v1/locks/
            404 | WRITER | POST   | /v1/%6Cocks/NAME
            405 | WRITER | PUT    | /v1/locks/NAME
            405 | WRITER | DELETE | /v1/txn
            412 | WRITER | POST   | /v1/locks/NAME?token=1
            403 | READER | POST   | /v1/locks/NAME
            403 | READER | POST   | /v1/locks/NAME?token=1
            403 | READER | DELETE | /v1/locks/NAME?token=1
            """)
    void a_request_for_a_lock_has_one_answer(int status, TokenGroup group, String method, String target)
            throws IOException {
        assertThat(statuses(group, door -> door.send(method, target, "", ""))).containsExactly(status);
    }

    @Test
    void a_lock_is_held_kept_waited_for_and_released_in_the_same_way() throws IOException {
        var statuses = statuses(TokenGroup.WRITER, door -> {
            var held = Client.json(door.send("POST", "/v1/locks/NAME", "", ""));
            var own = "/v1/locks/NAME?token=" + held.get("token");
            assertThat(door.send("POST", "/v1/locks/NAME", "", ""))
                    .contains("\"holder\":{\"token\":" + held.get("token"));
            assertThat(door.send("POST", own + "&ttl=1m", "", "")).contains("\"ttl\":\"PT1M\"");
            door.send("POST", "/v1/txn", held.getString("fence"), INCREMENT);
            door.send("POST", "/v1/txn", held.getString("fence"), GET);
            assertThat(door.send("DELETE", own, "", "")).isEqualTo("1");
            assertThat(door.send("DELETE", own, "", "")).isEqualTo("0");
            door.send("POST", "/v1/txn", held.getString("fence"), INCREMENT);
            door.send("POST", "/v1/locks/NAME?ttl=1s", "", "");
            door.send("POST", "/v1/locks/NAME?wait=20s", "", "");
        });

        assertThat(statuses).containsExactly(200, 409, 200, 200, 400, 200, 200, 412, 200, 200);
    }

    @Test
    void transactions_have_the_same_answers() throws IOException {
        var statuses = statuses(TokenGroup.WRITER, door -> {
            door.send("POST", "/v1/txn?dry-run", "", INCREMENT);
            assertThat(door.send("POST", "/v1/txn", "", PUT)).contains("\"succeeded\":true", "\"type\":\"written\"");
            assertThat(door.send("POST", "/v1/txn", "", GET)).contains("xxx");
            door.send("POST", "/v1/txn", "", INCREMENT);
            door.send("POST", "/v1/txn", "", "{");
            door.send("POST", "/v1/txn", "", "");
            door.send("POST", "/v1/txn?unknown", "", GET);
            door.send("POST", "/v1/txn", "no fence", PUT);
        });

        assertThat(statuses).containsExactly(200, 200, 200, 409, 400, 400, 400, 400);
    }

    @Test
    void a_reader_can_only_read_in_a_transaction() throws IOException {
        var statuses = statuses(TokenGroup.READER, door -> {
            door.send("POST", "/v1/txn", "", GET);
            door.send("POST", "/v1/txn", "", PUT);
        });

        assertThat(statuses).containsExactly(200, 403);
    }

    /** Sends the same requests in both ways, checks that the answers are equal, and returns their statuses. */
    private List<Integer> statuses(TokenGroup group, Requests requests) throws IOException {
        var client = host.client("n1", group);
        var http = new Http(client);
        var connection = new Standing(client);
        try {
            requests.sendTo(http);
            requests.sendTo(connection);
        } finally {
            connection.socket.abort();
        }
        assertThat(connection.answers).isEqualTo(http.answers);
        return http.answers.stream().map(Answer::status).toList();
    }

    private interface Requests {
        void sendTo(Door door) throws IOException;
    }

    private record Answer(int status, String body) {}

    /** Sends requests in which {@code NAME} stands for a name of its own, and keeps the answers. */
    private abstract static class Door {
        final List<Answer> answers = new ArrayList<>();
        private final String name = "through-a-door-" + UUID.randomUUID();

        abstract Answer exchange(String method, String target, String fence, byte[] body) throws IOException;

        /** Returns the body of the answer. The kept answer has no name, revision or time, because those always differ. */
        final String send(String method, String target, String fence, String json) throws IOException {
            var body = json.replace("NAME", name).getBytes(StandardCharsets.UTF_8);
            var answer = exchange(method, target.replace("NAME", name), fence, body);
            var general = answer.body()
                    .replace(name, "NAME")
                    .replaceAll("(token |token\":|evision\":|;)\\d+", "$1")
                    .replaceAll("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z", "TIME");
            answers.add(new Answer(answer.status(), general));
            return answer.body();
        }
    }

    private static final class Http extends Door {
        private final Client client;

        Http(Client client) {
            this.client = client;
        }

        @Override
        Answer exchange(String method, String target, String fence, byte[] body) throws IOException {
            var response = fence.isEmpty()
                    ? client.send(method, target, body, "Content-Type", "application/json")
                    : client.send(method, target, body, "Content-Type", "application/json", Headers.FENCE, fence);
            return response.statusCode() == 204
                    ? new Answer(200, Client.header(response, Headers.DELETED))
                    : new Answer(response.statusCode(), Client.text(response));
        }
    }

    private static final class Standing extends Door implements WebSocket.Listener {
        private final ByteArrayOutputStream message = new ByteArrayOutputStream();
        private final WebSocket socket;
        private volatile CompletableFuture<byte[]> received = new CompletableFuture<>();

        Standing(Client client) {
            socket = client.http()
                    .newWebSocketBuilder()
                    .header("Authorization", "Bearer " + client.token())
                    .subprotocols(SingleRequest.SUBPROTOCOL)
                    .buildAsync(URI.create("ws://" + client.endpoint().getAuthority() + Routes.CONNECTION), this)
                    .join();
        }

        @Override
        Answer exchange(String method, String target, String fence, byte[] body) {
            var parts = (target + "?").split("\\?", -1);
            var id = UUID.randomUUID().toString();
            var single = new SingleRequest(method, parts[0], parts[1], id, fence, ByteBuffer.wrap(body));
            var request = new ConnectionRequest(1, 20_000, 0, "", ByteBuffer.wrap(single.encode()));
            received = new CompletableFuture<>();
            socket.sendBinary(ByteBuffer.wrap(request.encode()), true).join();
            var answer = ConnectionAnswer.decode(
                    received.orTimeout(30, TimeUnit.SECONDS).join());
            return new Answer(
                    answer.status(),
                    StandardCharsets.UTF_8.decode(answer.body()).toString());
        }

        @Override
        public @Nullable CompletionStage<?> onBinary(WebSocket from, ByteBuffer data, boolean last) {
            var bytes = new byte[data.remaining()];
            data.get(bytes);
            message.writeBytes(bytes);
            if (last) {
                received.complete(message.toByteArray());
                message.reset();
            }
            from.request(1);
            return null;
        }
    }
}
