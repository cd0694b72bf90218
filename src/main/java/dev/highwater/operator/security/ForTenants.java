package dev.highwater.operator.security;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * How a route treats a caller who is limited to some tenants. A route without it refuses such a
 * caller. An admin is never limited, so a route for admins needs none.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface ForTenants {

  TenantRule value();
}
