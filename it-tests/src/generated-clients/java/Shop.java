import java.io.BufferedReader;
import java.io.File;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.openapitools.client.api.CoordinationApi;
import org.openapitools.client.api.EntriesApi;
import org.openapitools.client.api.FlagsApi;
import org.openapitools.client.api.LeasesApi;
import org.openapitools.client.api.TransactionsApi;
import org.openapitools.client.model.Comparison;
import org.openapitools.client.model.OfrepRequest;
import org.openapitools.client.model.Step;
import org.openapitools.client.model.Transaction;

/** Uses Concord through a generated Java client. Each library of the generator has its own {@code Connection}. */
public class Shop {

    private final Connection concord =
            new Connection(System.getenv("CONCORD_ENDPOINTS"), System.getenv("CONCORD_TOKEN"));
    private final EntriesApi entries = concord.api(EntriesApi.class);
    private final String name;

    private Shop(String name) throws Exception {
        this.name = name;
    }

    public static void main(String[] arguments) throws Exception {
        var shop = new Shop(arguments[0]);
        shop.putAndGet();
        shop.transact();
        shop.list();
        shop.lock();
        shop.count();
        shop.readFlag();
        shop.readUnknownMembers();
        shop.concord.watch(shop.name + "/", 1, shop::follow);
    }

    private void putAndGet() throws Exception {
        put(new byte[] {0, -1}, null);
        var value = entries.getEntryByQuery(name + "/bytes", null, null, null, null, null, null);
        check(Arrays.toString(Files.readAllBytes(value.toPath())), "[0, -1]");
    }

    private File put(byte[] value, String fence) throws Exception {
        var file = Files.write(Path.of(name + ".bin"), value).toFile();
        return entries.putEntryByQuery(
                name + "/bytes", null, null, null, null, null, null, null, null, null, null, fence, null, file);
    }

    private void transact() throws Exception {
        var key = name + "/colour";
        var create = new Transaction()
                .addCompareItem(new Comparison()
                        .key(key)
                        .target(Comparison.TargetEnum.EXISTS)
                        .operand(false))
                .addThenItem(new Step().op(Step.OpEnum.PUT).key(key).value("green"))
                .addThenItem(new Step().op(Step.OpEnum.DELETE).key(name + "/old"))
                .addElseItem(new Step().op(Step.OpEnum.GET).key(key));
        check(succeeds(create), true);
        check(succeeds(create), false);
    }

    private boolean succeeds(Transaction transaction) throws Exception {
        return concord.api(TransactionsApi.class)
                .transact(transaction, null, null, null, null, null, null)
                .getSucceeded();
    }

    private void list() throws Exception {
        var page = entries.getEntries(
                null, null, name + "/", null, null, null, null, null, null, null, null, null, null, null, null, null);
        check(page.getEntries().stream().map(entry -> entry.getValue()).toList(), List.of("AP8=", "green"));
    }

    private void lock() throws Exception {
        var locks = concord.api(CoordinationApi.class);
        var lease =
                concord.api(LeasesApi.class).grantLease("5m", null, null, null).getId();
        // Jersey sends a single empty header here.
        concord.api(LeasesApi.class).keepLeaseAlive(lease, null, "renewal-" + name, null);
        var lock = locks.acquireLock(name, null, null, lease, null, null, null, null, null, null);
        check(statusOf(() -> locks.acquireLock(name, null, null, null, null, null, null, null, null, null)), 409);
        put(new byte[1], lock.getFence());
        locks.releaseLock(lock.getToken(), name, null, null, null, null, null);
        check(statusOf(() -> put(new byte[1], lock.getFence())), 412);
    }

    private void count() throws Exception {
        check(
                entries.operateOnEntry(
                        name, "increment", null, 2L, null, null, null, null, null, null, null, null, null, null, "1m"),
                "2");
    }

    private void readFlag() throws Exception {
        var flag = Map.of("variants", Map.of("off", false), "defaultVariant", "off");
        succeeds(new Transaction()
                .addThenItem(new Step().op(Step.OpEnum.PUT).key("flags/" + name).value(flag)));
        check(
                concord.api(FlagsApi.class)
                        .resolveFlag(name, null, null, null, new OfrepRequest())
                        .getValue(),
                false);
    }

    private void readUnknownMembers() throws Exception {
        var later = new Connection(System.getenv("LATER_RELEASE"), "unused").api(CoordinationApi.class);
        check(later.getLock("later", null, null).getHolders().size(), 1);
    }

    /** Reads an earlier change and a new one. Then it ends the program, because a watch has no end. */
    private void follow(InputStream events) {
        var reader = new BufferedReader(new InputStreamReader(events, StandardCharsets.UTF_8));
        check(reader.lines().anyMatch(line -> line.contains("\"value\":\"green\"")), true);
        check(statusOf(() -> put(new byte[] {1, 2, 3}, null)), 200);
        check(reader.lines().anyMatch(line -> line.contains("\"value\":\"AQID\"")), true);
        System.out.println("done");
        System.exit(0);
    }

    private static int statusOf(Callable<?> call) {
        try {
            call.call();
            return 200;
        } catch (Exception refusal) {
            return Connection.status(refusal);
        }
    }

    private static void check(Object actual, Object expected) {
        if (!expected.equals(actual)) {
            throw new AssertionError("expected " + expected + ", but got " + actual);
        }
    }
}
