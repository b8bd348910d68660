package shop;

import jakarta.ejb.AsyncResult;
import jakarta.ejb.Asynchronous;
import jakarta.ejb.Schedule;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import javax.cache.annotation.CacheRemoveAll;
import javax.cache.annotation.CacheResult;

/** An asynchronous method of EJB, whose cache a timer clears. */
@Stateless
public class Jobs {
    @Asynchronous
    @CacheResult(cacheName = "jobs")
    public Future<UUID> next() {
        return new AsyncResult<>(UUID.randomUUID());
    }

    @Schedule(hour = "*", minute = "*", second = "*/2", persistent = false)
    @CacheRemoveAll(cacheName = "jobs")
    public void clear() {}

    @WebServlet("/job")
    public static class Page extends HttpServlet {
        @Inject
        Jobs jobs;

        @Override
        protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
            try {
                response.getWriter().print(jobs.next().get());
            } catch (InterruptedException | ExecutionException e) {
                throw new IOException(e);
            }
        }
    }
}
