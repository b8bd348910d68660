package io.concord.it.mappings;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.persistence.Entity;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import javax.tools.ToolProvider;
import org.hibernate.Session;

/**
 * The source of three generated entities, their subclasses and their relations. Five models in a row have all kinds of attributes,
 * relations and inheritance between them.
 *
 * @param name of the class that contains the entities
 */
record Model(String name, String source, boolean hasTenants) {
    static final List<String> ENTITIES = List.of("Shop", "Shelf", "Item");

    private static final int ROUND = 5;
    private static final List<String> STRATEGIES = List.of("READ_WRITE", "NONSTRICT_READ_WRITE", "TRANSACTIONAL");
    private static final List<String> INHERITANCE = List.of("", "", "SINGLE_TABLE", "JOINED", "TABLE_PER_CLASS");

    static Model generate(long seed, int number) {
        var round = new Random(31 * seed + number / ROUND);
        var random = new Random(round.nextLong() + number);
        var relations = share(List.of(Relation.values()), round, number, 3);
        var attributes = share(List.of(Attribute.values()), round, number, 3);
        var inheritance = share(INHERITANCE, round, number, 1).get(0);
        boolean hasTenants = share(List.of(true, false, false, false, false), round, number, 1)
                .get(0);

        var bodies = ENTITIES.stream().map(entity -> new StringBuilder()).toList();
        for (int i = 0; i < attributes.size(); i++) {
            bodies.get(i)
                    .append(attributes.get(i).declaration.formatted("content"))
                    .append('\n');
        }
        for (int i = 0; i < relations.size(); i++) {
            int child = 1 + random.nextInt(2);
            var relation = relations.get(i);
            // An entity can be its own parent.
            int parent = random.nextInt(relation == Relation.ONE_TO_ONE ? child : child + 1);
            // The tenants share the first entity. Its relations would show them the rows of the others, also without a
            // cache.
            if (hasTenants && parent == 0 && relation.inParent.contains("@JoinColumn")) {
                parent = child;
            }
            if (!hasTenants || parent > 0) {
                bodies.get(parent).append(named(relation.inParent, i, parent, child));
            }
            bodies.get(child).append(named(relation.inChild, i, parent, child));
        }
        int extended = random.nextInt(ENTITIES.size());
        // Hibernate itself cannot load a join table of a single parent from a table per class.
        if (inheritance.equals("TABLE_PER_CLASS") && bodies.get(extended).indexOf("LAZY) @JoinTable") >= 0) {
            inheritance = "JOINED";
        }
        var classes = new StringBuilder(Attribute.CLASSES);
        for (int i = 0; i < ENTITIES.size(); i++) {
            var tenant = hasTenants && i > 0 ? "@TenantId public String tenant;\n" : "";
            classes.append(entity(ENTITIES.get(i), i == extended ? inheritance : "", tenant + bodies.get(i), random));
        }
        var cached = "@Cache(usage = CacheConcurrencyStrategy.%s)".formatted(STRATEGIES.get(number % 3));
        var source = """
            import jakarta.persistence.*;
            import java.util.*;
            import org.hibernate.annotations.Cache;
            import org.hibernate.annotations.CacheConcurrencyStrategy;
            import org.hibernate.annotations.DynamicUpdate;
            import org.hibernate.annotations.Formula;
            import org.hibernate.annotations.JdbcTypeCode;
            import org.hibernate.annotations.OnDelete;
            import org.hibernate.annotations.OnDeleteAction;
            import org.hibernate.annotations.SQLRestriction;
            import org.hibernate.annotations.TenantId;
            import org.hibernate.type.SqlTypes;
            public class Model%d {
            %s}
            """.formatted(number, classes.toString().replace("CACHED", cached));
        return new Model("Model" + number, source, hasTenants);
    }

    /** Deals the kinds to the models of a round. */
    private static <T> List<T> share(List<T> kinds, Random round, int number, int count) {
        var shuffled = new ArrayList<>(kinds);
        Collections.shuffle(shuffled, round);
        return IntStream.range(0, count)
                .mapToObj(i -> shuffled.get((number % ROUND * count + i) % shuffled.size()))
                .toList();
    }

    private static String named(String declaration, int relation, int parent, int child) {
        return declaration
                        .replace("DOWN", "down" + relation)
                        .replace("UP", "up" + relation)
                        .replace("PARENT", ENTITIES.get(parent))
                        .replace("CHILD", ENTITIES.get(child))
                + '\n';
    }

    private static String entity(String name, String inheritance, String body, Random random) {
        var annotations = (random.nextInt(5) == 0 ? "" : " CACHED")
                + (random.nextInt(4) == 0 ? " @DynamicUpdate" : "")
                + (inheritance.isEmpty() ? "" : " @Inheritance(strategy = InheritanceType." + inheritance + ")");
        var version = random.nextInt(3) == 0 ? "@Version public int version;" : "";
        var root =
                "@Entity(name = \"%1$s\")%2$s public static class %1$s {\n@Id public int id; public int score; %3$s\n%4$s}\n"
                        .formatted(name, annotations, version, body);
        var subclass =
                "@Entity(name = \"Special%1$s\") public static class Special%1$s extends %1$s { public byte[] extra = {0}; }\n";
        return inheritance.isEmpty() ? root : root + subclass.formatted(name);
    }

    /** Writes the classes of the models into a folder. */
    static void compile(List<Model> models, Path folder) throws IOException, URISyntaxException {
        var arguments = new ArrayList<>(List.of(
                "-proc:none", "-nowarn", "-cp", jarOf(Entity.class) + File.pathSeparator + jarOf(Session.class)));
        for (var model : models) {
            arguments.add(Files.writeString(folder.resolve(model.name + ".java"), model.source)
                    .toString());
        }
        var messages = new ByteArrayOutputStream();
        int result =
                ToolProvider.getSystemJavaCompiler().run(null, messages, messages, arguments.toArray(String[]::new));
        assertThat(result).as(messages.toString(StandardCharsets.UTF_8)).isZero();
    }

    private static Path jarOf(Class<?> type) throws URISyntaxException {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }

    @Override
    public String toString() {
        return name;
    }
}
