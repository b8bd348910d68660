package io.concord.spring.boot.internal.config;

import org.springframework.boot.context.config.ConfigData;
import org.springframework.boot.context.config.ConfigData.Option;
import org.springframework.boot.context.config.ConfigData.Options;
import org.springframework.boot.context.config.ConfigDataLoader;
import org.springframework.boot.context.config.ConfigDataLoaderContext;

/** Loads the entries below a prefix as property sources for all profiles, and for each active profile. */
final class ConcordConfigDataLoader implements ConfigDataLoader<ConfigImport> {
    private static final Options OF_ALL = Options.of(Option.IGNORE_IMPORTS, Option.IGNORE_PROFILES);

    @Override
    public ConfigData load(ConfigDataLoaderContext context, ConfigImport resource) {
        var sources = ConfigBootstrap.imports(context).open(resource);
        return new ConfigData(
                sources,
                source -> sources.subList(0, resource.generalSources()).contains(source)
                        ? OF_ALL
                        : OF_ALL.with(Option.PROFILE_SPECIFIC));
    }
}
