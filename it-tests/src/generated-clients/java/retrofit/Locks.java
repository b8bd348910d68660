import org.openapitools.client.ApiClient;
import org.openapitools.client.api.CoordinationApi;

/** Takes a lock and reads its holders through the client of the library {@code retrofit2}. */
public class Locks {

    public static void main(String[] arguments) throws Exception {
        var locks = locks("CONCORD_ENDPOINTS");
        var lock = locks.acquireLock("retrofit", null, "5m", null, null, null, null, null, null, null)
                .execute()
                .body();
        check(lock.getFence(), "retrofit;" + lock.getToken());
        var queue = locks.getLock("retrofit", null, null).execute().body();
        check(queue.getHolders().get(0).getToken(), lock.getToken());

        var later = locks("LATER_RELEASE").getLock("later", null, null).execute().body();
        check(later.getHolders().size(), 1);
        System.out.println("done");
    }

    private static CoordinationApi locks(String variable) {
        var client = new ApiClient("token").setBearerToken(System.getenv("CONCORD_TOKEN"));
        client.getAdapterBuilder().baseUrl(System.getenv(variable));
        return client.createService(CoordinationApi.class);
    }

    private static void check(Object actual, Object expected) {
        if (!expected.equals(actual)) {
            throw new AssertionError("expected " + expected + ", but got " + actual);
        }
    }
}
