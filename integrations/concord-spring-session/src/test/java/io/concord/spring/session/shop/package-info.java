/** The application of docs/sessions.md. */
@NullMarked
package io.concord.spring.session.shop;

import org.jspecify.annotations.NullMarked;
