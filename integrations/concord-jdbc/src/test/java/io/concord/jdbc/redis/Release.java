package io.concord.jdbc.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;

/** The classes of values in one release of the application, with a class loader of their own. Each value prints its item. */
record Release(URLClassLoader classes) implements AutoCloseable {
    private static final String PACKAGE = Release.class.getPackageName() + ".shop";

    private static final String SOURCE = """
            package %1$s;

            public class Shop {
                public static class Cart implements java.io.Serializable {
                    private static final long serialVersionUID = 1;
                    /*NEW public String coupon = "spring"; public int count = 2; NEW*/
                    public String item;
                    public Cart() {}
                    public Cart(String item) { this.item = item; }
                    public String toString() { return item; }
                }

                public static class Bean {
                    /*NEW public String coupon = "spring"; NEW*/
                    public String item;
                    public Bean() {}
                    public Bean(String item) { this.item = item; }
                    public String toString() { return item; }
                }

                public record Line(/*NEW String coupon, NEW*/ String item) implements java.io.Serializable {
                    /*NEW public Line(String item) { this("spring", item); } NEW*/
                    public String toString() { return item; }
                }

                /*NEW
                public record Gift(String item) implements java.io.Serializable {
                    public String toString() { return item; }
                }
                NEW*/
            }
            """.formatted(PACKAGE);

    static Release old(Path directory) throws IOException {
        return compiled(directory, SOURCE);
    }

    /** Adds fields to each class, and the class {@code Gift}. */
    static Release next(Path directory) throws IOException {
        return compiled(directory, SOURCE.replace("/*NEW", "").replace("NEW*/", ""));
    }

    private static Release compiled(Path directory, String source) throws IOException {
        var file = Files.writeString(directory.resolve("Shop.java"), source);
        int status = ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", "-d", directory.toString(), file.toString());
        assertThat(status).as("exit code of javac").isZero();
        return new Release(new URLClassLoader(new URL[] {directory.toUri().toURL()}, Release.class.getClassLoader()));
    }

    Object create(String type, String item) throws ReflectiveOperationException {
        return classes.loadClass(PACKAGE + ".Shop$" + type)
                .getConstructor(String.class)
                .newInstance(item);
    }

    @Override
    public void close() throws IOException {
        classes.close();
    }
}
