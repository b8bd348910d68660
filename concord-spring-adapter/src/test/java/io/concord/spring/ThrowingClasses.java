package io.concord.spring;

import java.io.IOException;
import java.lang.reflect.Method;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.ReflectionSupport;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.ClassWriter;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.Type;

/**
 * Runs parameterized tests with a copy of Concord's classes, in which each method of the client first calls {@link ThreadErrors#enter}.
 * Other tests do not see that copy. The parameters must be strings.
 */
final class ThrowingClasses extends ClassLoader implements InvocationInterceptor {
    /** The class that catches the errors of tasks cannot catch an error at its own beginning. */
    private static final Pattern CLIENT =
            Pattern.compile("io.concord.(transport|client|cache|jcache|spi).(?!runtime.RepeatedTask).*");

    ThrowingClasses() {
        super(ThrowingClasses.class.getClassLoader());
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<@Nullable Void> original, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws ReflectiveOperationException {
        original.skip();
        var type = loadClass(call.getTargetClass().getName());
        var method = type.getDeclaredMethod(
                call.getExecutable().getName(), call.getExecutable().getParameterTypes());
        var before = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(this);
        try {
            ReflectionSupport.invokeMethod(
                    method,
                    ReflectionSupport.newInstance(type),
                    call.getArguments().toArray());
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolves) throws ClassNotFoundException {
        if (!name.startsWith("io.concord.")) {
            return super.loadClass(name, resolves);
        }
        var known = findLoadedClass(name);
        return known == null ? findClass(name) : known;
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        try (var file = getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (file == null) {
                throw new ClassNotFoundException(name);
            }
            var code = CLIENT.matcher(name).matches() ? changed(file.readAllBytes()) : file.readAllBytes();
            return defineClass(name, code, 0, code.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    private static byte[] changed(byte[] code) {
        var writer = new ClassWriter(0);
        new ClassReader(code).accept(new CallsEnter(writer), 0);
        return writer.toByteArray();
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
