package shop;

import java.util.HashSet;
import java.util.Set;
import org.apache.shiro.authc.AuthenticationInfo;
import org.apache.shiro.authc.AuthenticationToken;
import org.apache.shiro.authc.SimpleAuthenticationInfo;
import org.apache.shiro.authc.UsernamePasswordToken;
import org.apache.shiro.authz.AuthorizationInfo;
import org.apache.shiro.authz.SimpleAuthorizationInfo;
import org.apache.shiro.cache.jcache.JCacheManager;
import org.apache.shiro.mgt.DefaultSecurityManager;
import org.apache.shiro.realm.AuthorizingRealm;
import org.apache.shiro.session.mgt.DefaultSessionManager;
import org.apache.shiro.session.mgt.eis.EnterpriseCacheSessionDAO;
import org.apache.shiro.subject.PrincipalCollection;
import org.apache.shiro.subject.SimplePrincipalCollection;
import org.apache.shiro.subject.Subject;

/** The row is the role of Alice. Her sessions are in another cache of the same manager. */
final class Shiro extends AuthorizingRealm implements Library {
    private static final PrincipalCollection ALICE = new SimplePrincipalCollection("alice", "staff");

    private final DefaultSecurityManager security = new DefaultSecurityManager();

    Shiro() {
        setName("staff");
        var sessions = new DefaultSessionManager();
        sessions.setSessionDAO(new EnterpriseCacheSessionDAO());
        security.setSessionManager(sessions);
        security.setCacheManager(new JCacheManager());
        security.setRealm(this);
    }

    @Override
    protected AuthenticationInfo doGetAuthenticationInfo(AuthenticationToken token) {
        return new SimpleAuthenticationInfo(token.getPrincipal(), "secret", getName());
    }

    @Override
    protected AuthorizationInfo doGetAuthorizationInfo(PrincipalCollection user) {
        return new SimpleAuthorizationInfo(new HashSet<>(Set.of(Database.load())));
    }

    @Override
    public String read() {
        return security.hasRole(ALICE, "admin") ? "admin" : "guest";
    }

    @Override
    public void evict() {
        clearCachedAuthorizationInfo(ALICE);
    }

    /** The argument is a user for {@code login}, and a session for the other commands. */
    @Override
    public String execute(String command, String argument) {
        var builder = new Subject.Builder(security);
        if (command.equals("login")) {
            var subject = builder.buildSubject();
            subject.login(new UsernamePasswordToken(argument, "secret"));
            return subject.getSession().getId().toString();
        }
        var subject = builder.sessionId(argument).buildSubject();
        if (command.equals("logout")) {
            subject.logout();
        }
        return subject.getPrincipal() + (subject.hasRole("admin") ? " as admin" : "");
    }
}
