package io.concord.spring.boot.internal.config;

import java.util.Map;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.cloud.bootstrap.encrypt.AbstractEnvironmentDecrypt;
import org.springframework.cloud.bootstrap.encrypt.KeyProperties;
import org.springframework.cloud.bootstrap.encrypt.RsaProperties;
import org.springframework.cloud.bootstrap.encrypt.TextEncryptorUtils;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.security.crypto.encrypt.TextEncryptor;

/** Decrypts {@code {cipher}} values after a change, with the code that Spring Cloud uses at the start. */
final class ConfigDecryption extends AbstractEnvironmentDecrypt {
    private static final String ENABLED = "spring.cloud.decrypt-environment-post-processor.enabled";

    private ConfigDecryption() {}

    /**
     * Returns the plain text of all encrypted values. Those of local files are among them, because an entry can override one.
     *
     * @throws InvalidConfigException if a value cannot be decrypted, unless {@code encrypt.fail-on-error} is false
     */
    static MapPropertySource decrypted(MutablePropertySources sources, ApplicationContext context) {
        sources.remove(ConfigState.DECRYPTED);
        var binder = new Binder(
                ConfigurationPropertySources.from(sources), new PropertySourcesPlaceholdersResolver(sources));
        Map<String, Object> values = Map.of();
        if (binder.bind(ENABLED, Boolean.class).orElse(true)) {
            var keys = binder.bindOrCreate(KeyProperties.PREFIX, KeyProperties.class);
            var decryption = new ConfigDecryption();
            decryption.setFailOnError(keys.isFailOnError() || !TextEncryptorUtils.keysConfigured(keys));
            values = decryption.decrypt(encryptor(keys, binder, context), sources);
        }
        return new SystemEnvironmentPropertySource(ConfigState.DECRYPTED, values);
    }

    private static TextEncryptor encryptor(KeyProperties keys, Binder binder, ApplicationContext context) {
        return TextEncryptorUtils.keysConfigured(keys)
                ? TextEncryptorUtils.createTextEncryptor(
                        keys, binder.bindOrCreate(RsaProperties.PREFIX, RsaProperties.class))
                : context.getBeanProvider(TextEncryptor.class)
                        .getIfUnique(TextEncryptorUtils.FailsafeTextEncryptor::new);
    }

    @Override
    protected String decrypt(TextEncryptor encryptor, String name, String value) {
        try {
            return super.decrypt(encryptor, name, value);
        } catch (IllegalStateException e) {
            throw new InvalidConfigException(
                    "property '" + name + "' cannot be decrypted with the key of the application");
        }
    }
}
