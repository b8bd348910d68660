package io.concord.settings;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The values that one source gives to the settings of a cache. Immutable. */
public record SettingLayer(Map<CacheSetting<?>, SettingValue<?>> values) {
    public static final SettingLayer EMPTY = new SettingLayer(Map.of());

    public SettingLayer {
        values = Map.copyOf(values);
    }

    /** Parses settings by their names. Throws an {@link IllegalArgumentException} for an unknown name or an invalid value. */
    public static SettingLayer ofFramework(Map<String, String> texts) {
        var known = CacheSetting.of(SettingSource.FRAMEWORK);
        var layer = EMPTY;
        for (var text : texts.entrySet()) {
            var setting = known.stream()
                    .filter(one -> one.name().equals(text.getKey()))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException(
                            "'" + text.getKey() + "' is not a setting of a cache; use one of " + known));
            layer = layer.withText(setting, text.getValue().strip(), SettingValue.APPLICATION)
                    .orElseThrow(() -> new IllegalArgumentException(setting + " is '" + text.getValue() + "'; "
                            + setting.type().rule()));
        }
        return layer;
    }

    public <T> Optional<SettingValue<T>> find(CacheSetting<T> setting) {
        return Optional.ofNullable(values.get(setting))
                .map(found -> found.implying(setting.type().javaType().cast(found.value())));
    }

    public <T> Optional<T> get(CacheSetting<T> setting) {
        return find(setting).map(SettingValue::value);
    }

    public <T> SettingLayer with(CacheSetting<T> setting, SettingValue<T> value) {
        return with(new SettingLayer(Map.of(setting, value)));
    }

    /** Sets or removes a value for the application's code. */
    public <T> SettingLayer with(CacheSetting<T> setting, Optional<T> value) {
        var all = new HashMap<>(values);
        all.remove(setting);
        value.ifPresent(given -> all.put(setting, new SettingValue<>(given, SettingValue.APPLICATION)));
        return new SettingLayer(all);
    }

    /** Returns these values, overridden by the others. */
    public SettingLayer with(SettingLayer others) {
        var all = new HashMap<>(values);
        all.putAll(others.values);
        return new SettingLayer(all);
    }

    /** Adds a value that is given as text. Returns empty if the text is invalid. */
    public <T> Optional<SettingLayer> withText(CacheSetting<T> setting, String text, String origin) {
        return setting.type().parser().apply(text).map(value -> with(setting, new SettingValue<>(value, origin)));
    }

    /** Takes the origin of each value that the other layer has, too. */
    public SettingLayer withOriginsOf(SettingLayer other) {
        var all = new HashMap<>(values);
        other.values.forEach((setting, named) ->
                all.computeIfPresent(setting, (same, own) -> own.value().equals(named.value()) ? named : own));
        return new SettingLayer(all);
    }
}
