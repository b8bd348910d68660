package io.concord.server.http.problems;

import jakarta.servlet.RequestDispatcher;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/** The error page of the web application (web.xml): answers requests that the container refuses before JAX-RS sees them. */
@WebServlet(urlPatterns = ErrorPage.PATH, asyncSupported = true)
public class ErrorPage extends AnyMethodServlet {
    static final String PATH = "/internal/error";

    private static final long serialVersionUID = 1L;

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response) throws IOException {
        var status = request.getAttribute(RequestDispatcher.ERROR_STATUS_CODE);
        ContainerProblems.ofStatus(status instanceof Integer code ? problemStatus(code) : 404)
                .writeTo(response);
    }

    /**
     * Turns 403 into 404: the container checks no permissions here, but answers 403 to paths that do not exist, such as {@code
     * /%5C}.
     */
    private static int problemStatus(int status) {
        return status == 403 ? 404 : status;
    }
}
