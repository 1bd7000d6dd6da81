import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.rmi.server.RMISocketFactory;
import java.util.Arrays;

/**
 * Runs the main class that the first argument names, so that it listens on one address only: that
 * of java.rmi.server.hostname, or else the loopback address. TLC opens a port of RMI even in an
 * ordinary search, and by itself RMI listens on all interfaces.
 *
 * <p>The compiled class is committed, because a JRE has no compiler. After an edit, run {@code javac
 * --release 11 BoundToHost.java} in this folder.
 */
public class BoundToHost extends RMISocketFactory {
  public static void main(String[] arguments) throws Throwable {
    RMISocketFactory.setSocketFactory(new BoundToHost());
    Object rest = Arrays.copyOfRange(arguments, 1, arguments.length);
    try {
      Class.forName(arguments[0]).getMethod("main", String[].class).invoke(null, rest);
    } catch (InvocationTargetException error) {
      throw error.getCause();
    }
  }

  @Override
  public ServerSocket createServerSocket(int port) throws IOException {
    // The address of null is the loopback address.
    String host = System.getProperty("java.rmi.server.hostname");
    return new ServerSocket(port, 0, InetAddress.getByName(host));
  }

  @Override
  public Socket createSocket(String host, int port) throws IOException {
    return new Socket(host, port);
  }
}
