/** Connects Hibernate ORM in Quarkus with Concord. The classes are public only for Quarkus. */
@NullMarked
package io.concord.quarkus.hibernate.runtime;

import org.jspecify.annotations.NullMarked;
