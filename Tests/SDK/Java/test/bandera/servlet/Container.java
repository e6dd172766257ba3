package bandera.servlet;

import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.logging.Logger;
import org.apache.catalina.LifecycleException;
import org.apache.catalina.startup.Tomcat;

/** An embedded Tomcat with one filter and one handler. */
final class Container {
    private static final String HOST = "127.0.0.1";
    private static final Logger LOG = Logger.getLogger("org.apache");

    private final Tomcat tomcat = new Tomcat();

    interface Handler {
        void handle(HttpServletRequest request, HttpServletResponse response) throws IOException, ServletException;
    }

    Container(Path folder, Filter filter, Handler handler) throws LifecycleException {
        LOG.setUseParentHandlers(false);
        HttpServlet servlet = new HttpServlet() {
            @Override
            protected void doGet(HttpServletRequest request, HttpServletResponse response)
                    throws IOException, ServletException {
                handler.handle(request, response);
            }
        };
        tomcat.setBaseDir(folder.toString());
        tomcat.setPort(0);
        tomcat.getConnector().setProperty("address", HOST);
        tomcat.addContext("", null).addServletContainerInitializer((classes, context) -> {
            var filtering = context.addFilter("bandera", filter);
            filtering.setAsyncSupported(true);
            filtering.addMappingForUrlPatterns(EnumSet.allOf(DispatcherType.class), true, "/*");
            var serving = context.addServlet("handler", servlet);
            serving.setAsyncSupported(true);
            serving.addMapping("/*");
        }, null);
        tomcat.start();
    }

    /** Sends a request of the user ana, with further lines in its header. */
    Socket send(String... lines) throws IOException {
        String request = "GET / HTTP/1.0\r\nX-User: ana\r\n" + String.join("", lines) + "\r\n";
        Socket socket = new Socket(HOST, tomcat.getConnector().getLocalPort());
        socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    /** Sends a request, and returns the status when the response has ended. */
    int status() throws IOException {
        try (Socket socket = send()) {
            String response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return Integer.parseInt(response.split(" ")[1]);
        }
    }

    void stop() throws LifecycleException {
        tomcat.stop();
        tomcat.destroy();
    }
}
