package shop;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;

/** An instance of the application, which answers the commands of JCacheLibrariesIT. Its argument names the library. */
public final class Shop {
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final Library library;
    private CompletableFuture<String> slowRead;

    private Shop(String name) {
        Logger.getLogger("").addHandler(new StreamHandler() {
            @Override
            public void publish(LogRecord record) {
                if (record.getLevel() == Level.WARNING) {
                    warnings.add(record.getMessage().replace('\n', ' '));
                }
            }
        });
        library = switch (name) {
            case "shiro" -> new Shiro();
            case "resilience4j" -> new Resilience4j();
            case "cayenne" -> new Cayenne();
            case "dubbo" -> new Dubbo();
            case "camel" -> new Camel();
            case "mybatis" -> new MyBatis();
            case "users" -> new Users();
            case "gateway" -> new Gateway();
            default -> throw new IllegalArgumentException("unknown library " + name);
        };
    }

    public static void main(String[] arguments) {
        try {
            var shop = new Shop(arguments[0]);
            new BufferedReader(new InputStreamReader(System.in))
                    .lines()
                    .forEach(line -> System.out.println("answer: " + shop.execute(line.split(" "))));
        } catch (RuntimeException | Error e) {
            e.printStackTrace();
        }
        // The threads of a library could keep the JVM alive.
        System.exit(1);
    }

    private Object execute(String[] words) {
        return switch (words[0]) {
            case "read" -> library.read();
            case "loads" -> Database.LOADS.get();
            case "warnings" -> warnings;
            case "evict" -> {
                library.evict();
                yield "evicted";
            }
            case "begin-slow-read" -> {
                Database.PAUSE_NEXT_LOAD.set(true);
                slowRead = CompletableFuture.supplyAsync(library::read);
                yield CompletableFuture.anyOf(Database.PAUSED, slowRead).join();
            }
            case "end-slow-read" -> {
                Database.RESUMED.complete(null);
                yield slowRead.join();
            }
            default -> library.execute(words[0], words[1]);
        };
    }
}
