package io.concord.spring;

import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import net.bytebuddy.agent.ByteBuddyAgent;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.ClassWriter;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.Type;

/**
 * Throws an {@link OutOfMemoryError} in threads of the client, at the beginning of one of its methods. It changes the client's classes in the
 * whole JVM until it is closed, so a test that uses it must run alone.
 */
public final class ThreadErrors implements ClassFileTransformer, AutoCloseable {
    /** The class that catches the errors of tasks cannot catch an error at its own beginning. */
    private static final Pattern CLIENT =
            Pattern.compile("io[./]concord[./](transport|client|cache|jcache|spi)[./](?!runtime.RepeatedTask).*");

    private static volatile BooleanSupplier isDue = () -> false;
    private static volatile @Nullable OutOfMemoryError thrown;

    private final Instrumentation instrumentation = ByteBuddyAgent.install();

    /** The kinds of threads that run code of the client. */
    enum Kind {
        READER("concord-client-\\d+-reader-.*"),
        WORKER("concord-client-\\d+-worker-.*"),
        CALLBACK("concord-client-\\d+-callback-.*"),
        TIMER("concord-client-\\d+-timer-.*"),
        WATCH("concord-client-\\d+-watch-.*"),
        LISTENER("concord-client-\\d+-listener-.*"),
        STEP("concord-step-.*"),
        ALARM("concord-alarm-.*"),
        HTTP_SELECTOR("HttpClient-\\d+-SelectorManager");

        private final Pattern name;

        Kind(String name) {
            this.name = Pattern.compile(name);
        }

        boolean isCurrent() {
            return name.matcher(Thread.currentThread().getName()).matches();
        }
    }

    ThreadErrors() throws UnmodifiableClassException {
        instrumentation.addTransformer(this, true);
        retransform();
    }

    /** Throws one error, in the method with this number that threads of a kind enter from now on. */
    void throwOnce(Kind kind, int method) {
        var entered = new AtomicInteger();
        thrown = null;
        isDue = () -> kind.isCurrent() && entered.incrementAndGet() == method;
    }

    /** Lets each method throw in these threads. */
    void keepThrowing(Set<Kind> kinds) {
        thrown = null;
        isDue = () -> kinds.stream().anyMatch(Kind::isCurrent);
    }

    void stop() {
        isDue = () -> false;
    }

    /** Returns the last error; null if none was thrown yet. */
    @Nullable OutOfMemoryError thrown() {
        return thrown;
    }

    /** Each method of the client calls this first. An error in a static initializer would break its class for all later tests. */
    public static void enter() {
        if (isDue.getAsBoolean()
                && StackWalker.getInstance()
                        .walk(frames ->
                                frames.noneMatch(frame -> frame.getMethodName().equals("<clinit>")))) {
            var error = new OutOfMemoryError("thrown by the test");
            thrown = error;
            throw error;
        }
    }

    @Override
    public byte @Nullable [] transform(
            ClassLoader loader, String name, Class<?> known, ProtectionDomain domain, byte[] code) {
        if (!isOfClient(name, loader)) {
            return null;
        }
        var writer = new ClassWriter(0);
        new ClassReader(code).accept(new CallsEnter(writer), 0);
        return writer.toByteArray();
    }

    private static boolean isOfClient(@Nullable String name, @Nullable ClassLoader loader) {
        return name != null
                && ThreadErrors.class.getClassLoader().equals(loader)
                && CLIENT.matcher(name).matches();
    }

    private void retransform() throws UnmodifiableClassException {
        instrumentation.retransformClasses(Arrays.stream(instrumentation.getAllLoadedClasses())
                .filter(type ->
                        instrumentation.isModifiableClass(type) && isOfClient(type.getName(), type.getClassLoader()))
                .toArray(Class<?>[]::new));
    }

    @Override
    public void close() throws UnmodifiableClassException {
        stop();
        instrumentation.removeTransformer(this);
        retransform();
    }

    private static final class CallsEnter extends ClassVisitor {
        CallsEnter(ClassVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public MethodVisitor visitMethod(int access, String name, String type, String signature, String[] exceptions) {
            return new MethodVisitor(Opcodes.ASM9, super.visitMethod(access, name, type, signature, exceptions)) {
                @Override
                public void visitCode() {
                    super.visitCode();
                    visitMethodInsn(
                            Opcodes.INVOKESTATIC, Type.getInternalName(ThreadErrors.class), "enter", "()V", false);
                }
            };
        }
    }
}
