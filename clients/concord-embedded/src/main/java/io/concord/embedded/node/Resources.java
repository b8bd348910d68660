package io.concord.embedded.node;

import io.concord.server.http.access.AuthzResource;
import io.concord.server.http.access.RevocationResource;
import io.concord.server.http.access.RuleResource;
import io.concord.server.http.access.TokenKeyResource;
import io.concord.server.http.access.TokenResource;
import io.concord.server.http.admission.AdmissionFilter;
import io.concord.server.http.caches.CacheResource;
import io.concord.server.http.caches.CacheSearchResource;
import io.concord.server.http.caches.CachedEntryResource;
import io.concord.server.http.caches.EvictionResource;
import io.concord.server.http.caches.MaxAgeResource;
import io.concord.server.http.caches.ReportResource;
import io.concord.server.http.cluster.BackupResource;
import io.concord.server.http.cluster.ClusterResource;
import io.concord.server.http.cluster.RestoreResource;
import io.concord.server.http.cluster.TokenRestoreResource;
import io.concord.server.http.console.RootRedirect;
import io.concord.server.http.entries.EntryWriter;
import io.concord.server.http.entries.KvResource;
import io.concord.server.http.entries.LeaseResource;
import io.concord.server.http.entries.NamespaceKvResource;
import io.concord.server.http.entries.NamespaceResource;
import io.concord.server.http.entries.RequestResource;
import io.concord.server.http.entries.TagResource;
import io.concord.server.http.entries.TransactionResource;
import io.concord.server.http.entries.ValueResource;
import io.concord.server.http.flags.FlagResource;
import io.concord.server.http.flags.OfrepResource;
import io.concord.server.http.history.CopyResource;
import io.concord.server.http.history.DiffResource;
import io.concord.server.http.history.HistoryResource;
import io.concord.server.http.history.ImportResource;
import io.concord.server.http.history.MoveResource;
import io.concord.server.http.history.PolicyResource;
import io.concord.server.http.history.UndoResource;
import io.concord.server.http.locks.ElectionResource;
import io.concord.server.http.locks.LockResource;
import io.concord.server.http.locks.SemaphoreResource;
import io.concord.server.http.locks.ServiceResource;
import io.concord.server.http.locks.TargetResource;
import io.concord.server.http.problems.FailureMapper;
import io.concord.server.http.problems.ProblemWriter;
import io.concord.server.http.spring.ConfigServerResource;
import io.concord.server.http.spring.NamespaceConfigServerResource;
import jakarta.json.JsonValue;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.ext.MessageBodyWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jboss.resteasy.core.ResteasyContext;
import org.jboss.resteasy.core.ResteasyDeploymentImpl;
import org.jboss.resteasy.core.providerfactory.ResteasyProviderFactoryImpl;
import org.jboss.resteasy.spi.HttpRequest;
import org.jboss.resteasy.spi.HttpResponse;
import org.jboss.resteasy.spi.ResourceFactory;
import org.jboss.resteasy.spi.ResteasyDeployment;
import org.jboss.resteasy.spi.ResteasyProviderFactory;

/** The JAX-RS classes of the server. They are listed, because a search would delay the start; a test checks the lists. */
final class Resources {
    static final List<Class<?>> RESOURCES = List.of(
            AuthzResource.class,
            RevocationResource.class,
            RuleResource.class,
            TokenKeyResource.class,
            TokenResource.class,
            CachedEntryResource.class,
            CacheSearchResource.class,
            CacheResource.class,
            ReportResource.class,
            EvictionResource.class,
            MaxAgeResource.class,
            BackupResource.class,
            ClusterResource.class,
            RestoreResource.class,
            TokenRestoreResource.class,
            KvResource.class,
            LeaseResource.class,
            NamespaceKvResource.class,
            NamespaceResource.class,
            RequestResource.class,
            TagResource.class,
            TransactionResource.class,
            ValueResource.class,
            FlagResource.class,
            OfrepResource.class,
            CopyResource.class,
            DiffResource.class,
            HistoryResource.class,
            ImportResource.class,
            MoveResource.class,
            PolicyResource.class,
            UndoResource.class,
            ElectionResource.class,
            LockResource.class,
            SemaphoreResource.class,
            ServiceResource.class,
            ConfigServerResource.class,
            NamespaceConfigServerResource.class,
            TargetResource.class);

    static final List<Class<?>> PROVIDERS = List.of(
            AdmissionFilter.class, EntryWriter.class, FailureMapper.class, ProblemWriter.class, RootRedirect.class);

    private Resources() {}

    /** Returns a started deployment of all resources. */
    static ResteasyDeployment deploy(Injector injector) {
        var deployment = new ResteasyDeploymentImpl();
        deployment.setProviderFactory(new ResteasyProviderFactoryImpl());
        deployment.setStatisticsEnabled(false);
        deployment.getProviders().add(new JsonWriter());
        PROVIDERS.forEach(type -> deployment.getProviders().add(injector.get(type)));
        RESOURCES.forEach(type -> deployment.getResourceFactories().add(new ForEachRequest(type, injector)));
        deployment.start();
        return deployment;
    }

    private record ForEachRequest(Class<?> type, Injector injector) implements ResourceFactory {
        @Override
        public Class<?> getScannableClass() {
            return type;
        }

        @Override
        public Object createResource(HttpRequest request, HttpResponse response, ResteasyProviderFactory providers) {
            return injector.with(ResteasyContext.getRequiredContextData(HttpServletRequest.class))
                    .get(type);
        }

        @Override
        public void registered(ResteasyProviderFactory providers) {}

        @Override
        public void requestFinished(HttpRequest request, HttpResponse response, Object resource) {}

        @Override
        public void unregistered() {}
    }

    /** Writes JSON. RESTEasy has that in another library. */
    public static final class JsonWriter implements MessageBodyWriter<JsonValue> {
        @Override
        public boolean isWriteable(Class<?> type, Type genericType, Annotation[] annotations, MediaType mediaType) {
            return JsonValue.class.isAssignableFrom(type);
        }

        @Override
        public void writeTo(
                JsonValue value,
                Class<?> type,
                Type genericType,
                Annotation[] annotations,
                MediaType mediaType,
                MultivaluedMap<String, Object> headers,
                OutputStream out)
                throws IOException {
            out.write(value.toString().getBytes(StandardCharsets.UTF_8));
        }
    }
}
