/** No module requires this one. So on the module path, its package does not collide with that of Spring Integration. */
module io.concord.spring.integration.six {
    requires static org.jspecify;
}
