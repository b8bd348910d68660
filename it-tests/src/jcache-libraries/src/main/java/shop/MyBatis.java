package shop;

import javax.cache.Caching;
import javax.cache.configuration.MutableConfiguration;
import org.apache.ibatis.annotations.CacheNamespace;
import org.apache.ibatis.annotations.Select;
import org.apache.ibatis.annotations.Update;
import org.apache.ibatis.cache.Cache;
import org.apache.ibatis.datasource.unpooled.UnpooledDataSource;
import org.apache.ibatis.mapping.Environment;
import org.apache.ibatis.session.Configuration;
import org.apache.ibatis.session.SqlSessionFactory;
import org.apache.ibatis.session.SqlSessionFactoryBuilder;
import org.apache.ibatis.transaction.jdbc.JdbcTransactionFactory;

/** A mapper with a second-level cache. MyBatis cannot call JCache, so the application has a class for that. */
final class MyBatis implements Library {
    private final SqlSessionFactory sessions;

    @CacheNamespace(implementation = MapperCache.class)
    interface Roles {
        @Select("SELECT LOAD_ROW()")
        String find();

        /** Any update clears the cache of its mapper at the commit. */
        @Update("SET @CHANGED = TRUE")
        void update();
    }

    public static final class MapperCache implements Cache {
        private final String mapper;
        private final javax.cache.Cache<String, Object> results;

        public MapperCache(String mapper) {
            this.mapper = mapper;
            results = Caching.getCachingProvider().getCacheManager().createCache("roles", new MutableConfiguration<>());
        }

        @Override
        public String getId() {
            return mapper;
        }

        @Override
        public Object getObject(Object key) {
            return results.get(key.toString());
        }

        /** MyBatis puts null for a miss that has no result. */
        @Override
        public void putObject(Object key, Object result) {
            if (result != null) {
                results.put(key.toString(), result);
            }
        }

        /** MyBatis calls this only to release the locks of a blocking cache. */
        @Override
        public Object removeObject(Object key) {
            return null;
        }

        @Override
        public void clear() {
            results.clear();
        }

        @Override
        public int getSize() {
            return 0;
        }
    }

    MyBatis() {
        var database = new UnpooledDataSource(
                "org.h2.Driver",
                "jdbc:h2:mem:shop;INIT=CREATE ALIAS IF NOT EXISTS LOAD_ROW FOR 'shop.Database.load'",
                null);
        var configuration = new Configuration(new Environment("shop", new JdbcTransactionFactory(), database));
        configuration.addMapper(Roles.class);
        sessions = new SqlSessionFactoryBuilder().build(configuration);
    }

    @Override
    public String read() {
        try (var session = sessions.openSession()) {
            return session.getMapper(Roles.class).find();
        }
    }

    @Override
    public void evict() {
        try (var session = sessions.openSession()) {
            session.getMapper(Roles.class).update();
            session.commit();
        }
    }
}
