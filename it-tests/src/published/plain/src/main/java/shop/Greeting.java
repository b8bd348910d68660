package shop;

import io.concord.embedded.EmbeddedConcord;

public class Greeting {
    public static void main(String[] arguments) {
        try (var store = EmbeddedConcord.start();
                var concord = store.connect()) {
            concord.entries().put("greeting", "hello");
            System.out.println(concord.entries().get("greeting").orElseThrow().value() + " from the store");
        }
    }
}
