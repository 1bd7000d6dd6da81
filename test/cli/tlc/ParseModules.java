// Runs SANY on many modules in one JVM, and prints a line for each. A line of input is a module's file and the folders
// to search, separated by tabs.
import java.io.*;
import java.util.Arrays;
import tla2sany.drivers.SANY;
import tla2sany.modanalyzer.SpecObj;
import util.SimpleFilenameToStream;
import util.ToolIO;

class ParseModules {
  public static void main(String[] args) throws Exception {
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = input.readLine()) != null; ) {
      String[] words = line.split("\t");
      ByteArrayOutputStream log = new ByteArrayOutputStream();
      ToolIO.out = ToolIO.err = new PrintStream(log);
      SpecObj spec = new SpecObj(words[0], new SimpleFilenameToStream(Arrays.copyOfRange(words, 1, words.length)));
      boolean isOk = SANY.frontEndMain(spec, words[0], ToolIO.out) == 0 && spec.getErrorLevel() == 0;
      System.out.println(isOk ? "ok" : words[0] + ": " + log.toString().replaceAll("\\s+", " "));
    }
  }
}
