package io.concord.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cache.codec.Codecs;
import io.concord.cache.codec.filter.SerialSettings;
import org.junit.jupiter.api.Test;
import org.springframework.data.domain.Pageable;

class StoredKeysTest {
    /** Otherwise old and new instances of an application would miss each other's evictions. */
    @Test
    void a_pageable_without_pages_keeps_its_serialized_form() {
        var keys = new Codecs(getClass().getClassLoader(), SerialSettings.defaults()).keys(Object.class);

        assertThat(keys.encode(Pageable.unpaged()).text()).startsWith("j:");
    }
}
