import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.rmi.server.RMISocketFactory;

/**
 * Runs a program of TLC's distributed mode so that it listens on one address. By itself RMI listens
 * on all interfaces, and java.rmi.server.hostname only tells clients where to connect.
 */
public class BoundToHost {
  public static void main(String[] arguments) throws Exception {
    InetAddress address = InetAddress.getByName(System.getProperty("java.rmi.server.hostname"));
    RMISocketFactory.setSocketFactory(
        new RMISocketFactory() {
          @Override
          public ServerSocket createServerSocket(int port) throws IOException {
            return new ServerSocket(port, 0, address);
          }

          @Override
          public Socket createSocket(String host, int port) throws IOException {
            return new Socket(host, port);
          }
        });
    Class<?> program = Class.forName(System.getProperty("lockstep.main"));
    program.getMethod("main", String[].class).invoke(null, (Object) arguments);
  }
}
