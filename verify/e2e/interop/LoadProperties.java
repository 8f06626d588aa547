import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Paths;
import java.util.Base64;
import java.util.Properties;
import java.util.StringJoiner;

/** Reads one property file in base64 from each line of a file, and prints its entries as a line of JSON. */
public final class LoadProperties {
  public static void main(String[] arguments) throws IOException {
    for (String line : Files.readAllLines(Paths.get(arguments[0]))) {
      StringJoiner entries = new StringJoiner(",", "[", "]");
      // Properties.load calls put for each assignment, in the order of the file.
      new Properties() {
        private static final long serialVersionUID = 1;

        @Override
        public synchronized Object put(Object name, Object value) {
          return entries.add("[" + quote(name) + "," + quote(value) + "]");
        }
      }.load(new ByteArrayInputStream(Base64.getDecoder().decode(line)));
      System.out.println(entries);
    }
  }

  /** QuorumPeerConfig trims both names and values. */
  private static String quote(Object text) {
    StringBuilder quoted = new StringBuilder("\"");
    for (char character : text.toString().trim().toCharArray()) {
      quoted.append("\\u").append(Integer.toHexString(0x10000 + character).substring(1));
    }
    return quoted.append('"').toString();
  }
}
