package io.concord.cache.codec.keys;

import io.concord.cache.codec.keys.MethodCode.Member;
import io.concord.cache.codec.reflect.ObjectShape;
import java.io.IOException;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Proves from its bytecode that an {@code equals} compares certain fields. No annotation tells that: a class of Lombok can exclude
 * a field or override a getter, and a data class of Kotlin can override {@code equals}.
 *
 * <p>The proof assumes that two objects differ in one field, and knows nothing about the other fields. It follows every possible
 * branch, and each must return false. An unknown instruction ends the proof. No code of the application runs.
 */
final class EqualsProof {
    private static final String EQUALS = "(Ljava/lang/Object;)Z";
    private static final int CALL_DEPTH_MAX = 8;
    private static final int STEPS_MAX = 500_000;

    /** These static methods return false for different values. */
    private static final Pattern TESTS = Pattern.compile(
            "java.util.(Objects|Arrays).(equals|deepEquals)|org.springframework.util.ObjectUtils.nullSafeEquals");

    /** These return 0 only for equal values. */
    private static final Pattern ORDERS = Pattern.compile("java.lang.(Double|Float|Long|Integer).compare");

    /** These return different results for different primitive values. */
    private static final Pattern CONVERSIONS =
            Pattern.compile("java.lang.[A-Za-z]+.(valueOf|doubleToLongBits|floatToIntBits)[(].[)].*");

    private enum Value {
        SELF,
        OTHER,
        /** The differing field or class of {@code this}, which is not null. */
        MINE,
        THEIRS,
        /** Also false and null. */
        ZERO,
        NOT_ZERO,
        ANY;

        boolean differsFrom(Value other) {
            var both = EnumSet.of(this, other);
            return both.equals(EnumSet.of(SELF, OTHER)) || both.equals(EnumSet.of(MINE, THEIRS));
        }

        boolean isKey() {
            return this == SELF || this == OTHER;
        }
    }

    /** @param field null if the other object is no instance of the class */
    private record Difference(@Nullable Field field, Value mine, Value theirs) {}

    /** The state before an instruction. A long or a double is one element of the stack. */
    private record Frame(int offset, List<Value> stack, Map<Integer, Value> locals) {
        Value top(int below) {
            return stack.get(stack.size() - 1 - below);
        }

        Frame next(int distance, int popped, Value... pushed) {
            var changed = new ArrayList<>(stack.subList(0, stack.size() - popped));
            changed.addAll(List.of(pushed));
            return new Frame(offset + distance, changed, locals);
        }

        Frame load(int distance, int local) {
            return next(distance, 0, locals.getOrDefault(local, Value.ANY));
        }

        Frame store(int distance, int local) {
            var changed = new HashMap<>(locals);
            changed.put(local, top(0));
            return new Frame(offset, stack, changed).next(distance, 1);
        }
    }

    private final Class<?> type;
    private final List<Field> fields;
    private final Map<Member, MethodCode> methods = new HashMap<>();
    private Difference assumed = new Difference(null, Value.MINE, Value.THEIRS);
    private int steps;

    private EqualsProof(Class<?> type, List<Field> fields) {
        this.type = type;
        this.fields = fields;
    }

    /** Returns true only if {@code equals} needs an instance of the class, compares all these fields exactly, and reads no others. */
    static boolean holds(Class<?> type, List<Field> fields) {
        var proof = new EqualsProof(type, fields);
        var differences = new ArrayList<>(List.of(proof.assumed));
        for (var field : fields) {
            differences.add(new Difference(field, Value.MINE, Value.THEIRS));
            if (!field.getType().isPrimitive()) {
                differences.add(new Difference(field, Value.MINE, Value.ZERO));
                differences.add(new Difference(field, Value.ZERO, Value.THEIRS));
            }
        }
        return differences.stream().allMatch(proof::notices);
    }

    private boolean notices(Difference difference) {
        assumed = difference;
        try {
            var equals = code(new Member(type.getName(), "equals", EQUALS));
            return EnumSet.of(Value.ZERO).containsAll(results(equals, Map.of(0, Value.SELF, 1, Value.OTHER), 0));
        } catch (IOException | ReflectiveOperationException | RuntimeException | LinkageError e) {
            return false;
        }
    }

    /** Returns all that a method can return. The numbers are the opcodes of chapter 6 of the JVM specification. */
    private Set<Value> results(MethodCode code, Map<Integer, Value> arguments, int depth)
            throws IOException, ReflectiveOperationException {
        var results = EnumSet.noneOf(Value.class);
        var seen = new HashSet<Frame>();
        var open = new ArrayDeque<>(List.of(new Frame(0, List.of(), arguments)));
        while (!open.isEmpty()) {
            require(++steps < STEPS_MAX && depth < CALL_DEPTH_MAX);
            var frame = open.pop();
            if (seen.add(frame)) {
                switch (code.byteAt(frame.offset())) {
                    case 172, 173, 174, 175, 176 -> results.add(frame.top(0)); // return
                    case 153, 154, 159, 160, 165, 166, 198, 199 -> open.addAll(branch(code, frame));
                    case 182, 183, 184, 185 -> open.addAll(invoke(code, frame, depth));
                    default -> open.add(step(code, frame));
                }
            }
        }
        return results;
    }

    private Frame step(MethodCode code, Frame frame) throws ReflectiveOperationException {
        int at = frame.offset();
        int opcode = code.byteAt(at);
        if (opcode >= 26 && opcode <= 45) {
            return frame.load(1, (opcode - 26) % 4);
        }
        if (opcode >= 59 && opcode <= 78) {
            return frame.store(1, (opcode - 59) % 4);
        }
        return switch (opcode) {
            case 1, 3 -> frame.next(1, 0, Value.ZERO); // aconst_null, iconst_0
            case 4 -> frame.next(1, 0, Value.NOT_ZERO); // iconst_1
            case 18 -> frame.next(2, 0, Value.ANY); // ldc
            case 19 -> frame.next(3, 0, Value.ANY); // ldc_w
            case 21, 22, 23, 24, 25 -> frame.load(2, code.byteAt(at + 1));
            case 54, 55, 56, 57, 58 -> frame.store(2, code.byteAt(at + 1));
            case 87 -> frame.next(1, 1); // pop
            case 89 -> frame.next(1, 0, frame.top(0)); // dup
            case 148 -> frame.next(1, 2, order(frame.top(0), frame.top(1))); // lcmp
            case 167 -> frame.next(code.instructions().getShort(at + 1), 0); // goto
            case 180 -> frame.next(3, 1, field(frame.top(0), code.memberAt(at)));
            case 192 -> frame.next(3, 0); // checkcast
            case 193 -> frame.next(3, 1, instanceOf(frame.top(0), code.classAt(at)));
            default -> throw new UnsupportedOperationException("opcode " + opcode);
        };
    }

    private static List<Frame> branch(MethodCode code, Frame frame) {
        int opcode = code.byteAt(frame.offset());
        int operands = opcode >= 159 && opcode <= 166 ? 2 : 1;
        var jump = frame.next(code.instructions().getShort(frame.offset() + 1), operands);
        var stay = frame.next(3, operands);
        var one = frame.top(0);
        var other = operands == 2 ? frame.top(1) : Value.ZERO;
        boolean areReferences = opcode >= 165;
        boolean jumpsIfSame = opcode == 153 || opcode == 159 || opcode == 165 || opcode == 198;
        if (one == Value.ZERO && other == Value.ZERO) {
            return List.of(jumpsIfSame ? jump : stay);
        }
        boolean differ = areReferences
                ? areUnequal(one, other)
                : one.differsFrom(other) || (one == Value.NOT_ZERO && other == Value.ZERO);
        return differ ? List.of(jumpsIfSame ? stay : jump) : List.of(jump, stay);
    }

    /** Holds only for references, because a differing number can be 0. */
    private static boolean areUnequal(Value one, Value other) {
        return one.differsFrom(other)
                || (one != Value.ANY && other != Value.ANY && (one == Value.ZERO) != (other == Value.ZERO));
    }

    private static Value order(Value one, Value other) {
        return one.differsFrom(other) ? Value.NOT_ZERO : Value.ANY;
    }

    private Value instanceOf(Value object, String name) {
        return object == Value.OTHER && assumed.field() == null && name.equals(type.getName()) ? Value.ZERO : Value.ANY;
    }

    private Value field(Value owner, Member name) throws ClassNotFoundException {
        require(owner.isKey());
        var field = ObjectShape.instanceFields(load(name.owner())).stream()
                .filter(each -> each.getName().equals(name.name()))
                .reduce((hidden, nearer) -> nearer)
                .filter(fields::contains)
                .orElseThrow();
        return field.equals(assumed.field()) ? differing(owner) : Value.ANY;
    }

    private Value differing(Value owner) {
        return owner == Value.SELF ? assumed.mine() : assumed.theirs();
    }

    private List<Frame> invoke(MethodCode code, Frame frame, int depth)
            throws IOException, ReflectiveOperationException {
        int opcode = code.byteAt(frame.offset());
        var method = code.memberAt(frame.offset());
        boolean isStatic = opcode == 184;
        var signature = MethodType.fromMethodDescriptorString(method.descriptor(), type.getClassLoader());
        var parameters = (isStatic ? signature : signature.insertParameterTypes(0, Object.class)).parameterList();
        int count = parameters.size();
        int length = opcode == 185 ? 5 : 3;
        if (signature.returnType() == void.class) {
            // Kotlin checks for null before a cast.
            require(method.owner().equals("kotlin.jvm.internal.Intrinsics"));
            return List.of(frame.next(length, count));
        }
        var arguments = frame.stack()
                .subList(frame.stack().size() - count, frame.stack().size());
        if (!isStatic && arguments.get(0) == Value.ZERO) {
            return List.of();
        }
        var known = isStatic ? ofStatic(method, arguments) : ofInstance(method, arguments);
        var results = known != null
                ? Set.of(known)
                : results(
                        isStatic || opcode == 183 ? code(method) : overriding(method),
                        locals(parameters, arguments),
                        depth + 1);
        return results.stream().map(result -> frame.next(length, count, result)).toList();
    }

    /** Returns null if the code of the method decides. */
    private static @Nullable Value ofStatic(Member method, List<Value> arguments) {
        var name = method.owner() + "." + method.name();
        if (arguments.stream().allMatch(Value.ANY::equals)) {
            return Value.ANY;
        }
        if (TESTS.matcher(name).matches()) {
            return test(arguments);
        }
        if (ORDERS.matcher(name).matches()) {
            return order(arguments.get(0), arguments.get(1));
        }
        if (CONVERSIONS.matcher(name + method.descriptor()).matches()) {
            require(arguments.get(0) != Value.ZERO);
            return arguments.get(0);
        }
        return null;
    }

    /** Returns null if the code of the method decides. */
    private @Nullable Value ofInstance(Member method, List<Value> arguments) {
        var receiver = arguments.get(0);
        if (!receiver.isKey()) {
            require(method.name().equals("equals") && method.descriptor().equals(EQUALS));
            return test(arguments);
        }
        if (method.name().equals("getClass") && arguments.size() == 1) {
            return assumed.field() == null ? differing(receiver) : Value.ANY;
        }
        return receiver == Value.OTHER && assumed.field() == null ? Value.ANY : null;
    }

    private static Value test(List<Value> arguments) {
        require(arguments.size() == 2 && arguments.stream().noneMatch(Value::isKey));
        return areUnequal(arguments.get(0), arguments.get(1)) ? Value.ZERO : Value.ANY;
    }

    private static Map<Integer, Value> locals(List<Class<?>> parameters, List<Value> arguments) {
        var locals = new HashMap<Integer, Value>();
        int slot = 0;
        for (int i = 0; i < arguments.size(); i++) {
            locals.put(slot, arguments.get(i));
            slot += parameters.get(i) == long.class || parameters.get(i) == double.class ? 2 : 1;
        }
        return locals;
    }

    private MethodCode overriding(Member method) throws IOException, ClassNotFoundException {
        var declared = code(method);
        return Modifier.isPrivate(declared.modifiers())
                ? declared
                : code(new Member(type.getName(), method.name(), method.descriptor()));
    }

    private MethodCode code(Member method) throws IOException, ClassNotFoundException {
        var code = methods.get(method);
        if (code == null) {
            code = MethodCode.of(load(method.owner()), method.name(), method.descriptor());
            methods.put(method, code);
        }
        return code;
    }

    private Class<?> load(String name) throws ClassNotFoundException {
        return Class.forName(name, false, type.getClassLoader());
    }

    private static void require(boolean isUnderstood) {
        if (!isUnderstood) {
            throw new UnsupportedOperationException("the code does more than compare fields");
        }
    }
}
