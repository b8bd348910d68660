package shop;

import org.springframework.security.authentication.ProviderManager;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.authentication.dao.DaoAuthenticationProvider;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserCache;
import org.springframework.security.core.userdetails.cache.SpringCacheBasedUserCache;

/** Each read is a login with Spring Security's cache of users. The row is the first authority of Alice. */
final class Users implements Library {
    private final UserCache cache = new SpringCacheBasedUserCache(SpringCaches.open("roles"));
    private final ProviderManager logins;

    Users() {
        var provider = new DaoAuthenticationProvider(name -> User.withUsername(name)
                .password("{noop}secret")
                .authorities(Database.load())
                .build());
        provider.setUserCache(cache);
        logins = new ProviderManager(provider);
        // Otherwise a login erases the password in the cached object, and the next login loads the user again.
        logins.setEraseCredentialsAfterAuthentication(false);
    }

    @Override
    public String read() {
        var login = logins.authenticate(UsernamePasswordAuthenticationToken.unauthenticated("alice", "secret"));
        return ((User) login.getPrincipal()).getAuthorities().iterator().next().getAuthority();
    }

    @Override
    public void evict() {
        cache.removeUserFromCache("alice");
    }
}
