import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.rmi.server.RMISocketFactory;

/**
 * Runs the main class that lockstep.main names, so that it listens on one address only: that of
 * java.rmi.server.hostname, or else the loopback address. By itself RMI listens on all interfaces,
 * and that property only tells clients where to connect.
 */
public class BoundToHost extends RMISocketFactory {
  public static void main(String[] arguments) throws Throwable {
    RMISocketFactory.setSocketFactory(new BoundToHost());
    Class<?> program = Class.forName(System.getProperty("lockstep.main"));
    try {
      program.getMethod("main", String[].class).invoke(null, (Object) arguments);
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
