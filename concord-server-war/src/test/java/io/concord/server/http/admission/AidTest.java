package io.concord.server.http.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The checks of the aids, on stand-ins for the classes of Open Liberty. */
class AidTest {
    static class Word {
        String name = "GET";
    }

    static final class Versions {
        static final List<Object> allKeys = new ArrayList<>();
        static final Versions myMatcher = new Versions();
        final Object[] list = {"0.9", "1.1", "2.0"};
    }

    static final class Words extends Word {
        static final List<Object> allKeys = new ArrayList<>();
    }

    static final class OtherWords extends Word {
        @SuppressWarnings("JdkObsolete")
        static final List<Object> allKeys = new LinkedList<>();
    }

    public static final class Status {
        static final Map<Integer, Status> ALL =
                Map.of(404, new Status(), 409, new Status(), 410, new Status(), 412, new Status());

        @Nullable Object myError = "error";

        boolean staysError;

        public static @Nullable Status getByOrdinal(int number) {
            return ALL.get(number);
        }

        public boolean isErrorCode() {
            return staysError || myError != null;
        }
    }

    public interface Buffer {
        ByteBuffer getWrappedByteBuffer();
    }

    public static class Request {
        final Object request = this;
        final Object message = this;
        final Buffer[] parseBuffers = {};

        public Object getIRequest() {
            return this;
        }
    }

    public static final class KnownRequest extends Request {
        int parseIndex;
    }

    public static final class OtherRequest extends Request {
        long parseIndex;
    }

    private static LibertyClasses tablesWithLast(Class<?> last) {
        return name -> name.endsWith("VersionValues")
                ? Versions.class
                : name.endsWith("TransferEncodingValues") ? last : Words.class;
    }

    @Test
    void the_tables_of_the_parser_are_limited_all_or_none() throws ReflectiveOperationException {
        assertThatThrownBy(() -> ParserTables.limit(tablesWithLast(Word.class))).hasMessageContaining("allKeys");
        assertThatThrownBy(() -> ParserTables.limit(tablesWithLast(OtherWords.class)))
                .hasMessageContaining("LinkedList");
        assertThat(List.of(keysOf(Versions.class), keysOf(Words.class))).allMatch(ArrayList.class::isInstance);
        assertThat(Versions.myMatcher.list).doesNotContainNull();

        ParserTables.limit(tablesWithLast(Words.class));
        var guarded = keysOf(Words.class);
        ParserTables.limit(tablesWithLast(Words.class));

        assertThat(keysOf(Words.class)).isSameAs(guarded).isNotInstanceOf(ArrayList.class);
        assertThat(Versions.myMatcher.list).containsExactly(null, "1.1", null);
        assertThatIllegalArgumentException().isThrownBy(() -> Versions.allKeys.add("7.1"));
    }

    private static Object keysOf(Class<?> table) throws ReflectiveOperationException {
        return table.getDeclaredField("allKeys").get(null);
    }

    @Test
    void the_statuses_keep_the_connection_all_or_none() throws ReflectiveOperationException {
        var last = Objects.requireNonNull(Status.getByOrdinal(412));
        last.staysError = true;
        assertThatThrownBy(() -> KeptConnections.keep(name -> Status.class)).hasMessageContaining("412");
        assertThat(Status.ALL.values()).allMatch(status -> "error".equals(status.myError));

        last.staysError = false;
        KeptConnections.keep(name -> Status.class);

        assertThat(Status.ALL.values()).noneMatch(Status::isErrorCode);
    }

    @Test
    void a_field_of_another_type_fails_the_check_of_the_buffers() throws ReflectiveOperationException {
        Wire.requireBuffers(name -> KnownRequest.class);

        assertThatThrownBy(() -> Wire.requireBuffers(name -> OtherRequest.class))
                .hasMessageContaining("parseIndex");
    }

    @Test
    void a_class_that_cannot_be_loaded_costs_the_aid_but_not_the_start() {
        var works = Aid.KEPT_CONNECTIONS.setUp(KeptConnections::keep, name -> {
            throw new NoClassDefFoundError(name);
        });

        assertThat(works).isFalse();
        assertThat(Aid.losses()).anyMatch(loss -> loss.contains("404, 409, 410 and 412"));
    }
}
