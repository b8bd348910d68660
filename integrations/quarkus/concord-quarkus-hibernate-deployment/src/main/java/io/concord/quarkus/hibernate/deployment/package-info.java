/** The build steps for Hibernate ORM. They have their own module, because Quarkus cannot load them without Hibernate. */
@NullMarked
package io.concord.quarkus.hibernate.deployment;

import org.jspecify.annotations.NullMarked;
