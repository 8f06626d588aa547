import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.PrivilegedActionException;
import java.security.PrivilegedExceptionAction;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import javax.security.auth.Subject;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import org.ietf.jgss.GSSContext;
import org.ietf.jgss.GSSCredential;
import org.ietf.jgss.GSSException;
import org.ietf.jgss.GSSManager;
import org.ietf.jgss.GSSName;
import org.ietf.jgss.MessageProp;
import org.ietf.jgss.Oid;

/**
 * The client's tokens of the SASL mechanism GSSAPI (RFC 4752), from Java's Kerberos or, with
 * sun.security.jgss.native, from the system's library. Each request and each response is one line:
 * the id of the exchange, a word, and fields in Base64. The program ends with its standard input.
 *
 * <pre>
 * ID start PRINCIPAL KEYTAB CACHE SERVICE HOST  ->  ID token TOKEN SERVICE_PRINCIPAL
 * ID step TOKEN                                 ->  ID token TOKEN, or at the end ID last TOKEN
 * Either can fail with: ID error MESSAGE, ID otherPrincipal NAME, or ID noTicket MESSAGE
 * </pre>
 *
 * The system's library finds its cache itself. If there is no library, the response is: ID noLibrary
 */
public class KerberosClient {
  static final int EXCHANGES_MAX = 1024;
  static final String KERBEROS = "1.2.840.113554.1.2.2";
  /** MIT Kerberos and Heimdal add this to the error codes of RFC 4120. */
  static final int NATIVE_ERROR_BASE = -1765328384;
  /** No security layer, and therefore no buffer size. ZooKeeper supports none. */
  static final byte[] NO_SECURITY_LAYER = {1, 0, 0, 0};

  /** An exchange that a lost connection ends is never finished, so the oldest are dropped. */
  static final Map<String, GSSContext> exchanges = Collections.synchronizedMap(new LinkedHashMap<>() {
    @Override
    protected boolean removeEldestEntry(Map.Entry<String, GSSContext> eldest) {
      return size() > EXCHANGES_MAX;
    }
  });

  public static void main(String[] arguments) throws Exception {
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII));
    System.out.println("0 ready");
    for (String line; (line = input.readLine()) != null; ) {
      String[] words = line.split(" ", -1);
      // A slow KDC must not delay the other exchanges.
      new Thread(() -> System.out.println(words[0] + " " + respond(words))).start();
    }
    System.exit(0);
  }

  static String respond(String[] words) {
    try {
      return words[1].equals("start") ? start(words) : step(words[0], Base64.getDecoder().decode(words[2]));
    } catch (Exception | LinkageError failure) {
      Throwable reported = failure.getMessage() == null && failure.getCause() != null ? failure.getCause() : failure;
      return "error " + encode(describe(reported));
    }
  }

  /** Java's messages have the error code in parentheses, so those of the system's library get it too. */
  static String describe(Throwable failure) {
    String message = failure.getMessage() == null ? failure.toString() : failure.getMessage();
    if (!(failure instanceof GSSException)) return message;
    GSSException gss = (GSSException) failure;
    long code = gss.getMajor() == GSSException.CREDENTIALS_EXPIRED ? 32 : (long) gss.getMinor() - NATIVE_ERROR_BASE;
    return code >= 0 && code < 128 ? message + " (" + code + ")" : message;
  }

  static String start(String[] words) throws Exception {
    String principal = decode(words[2]), service = decode(words[5]), host = decode(words[6]);
    if (principal.contains("_HOST")) principal = withHost(principal, InetAddress.getLocalHost().getCanonicalHostName());
    if (Boolean.getBoolean("sun.security.jgss.native")) return startWithLibrary(words[0], principal, service, host);
    Subject subject = logIn(principal, decode(words[3]), decode(words[4]));
    KerberosPrincipal actual = subject.getPrincipals(KerberosPrincipal.class).iterator().next();
    if (!principal.isEmpty() && !actual.equals(new KerberosPrincipal(principal)))
      return "otherPrincipal " + encode(actual.getName());
    try {
      return Subject.doAs(subject, (PrivilegedExceptionAction<String>) () -> tokenForHost(words[0], null, service, host));
    } catch (PrivilegedActionException wrapped) {
      throw wrapped.getException();
    }
  }

  static String startWithLibrary(String id, String principal, String service, String host) throws GSSException {
    GSSCredential credential;
    try {
      credential = ticketOf(principal);
    } catch (GSSException missing) {
      // Without a library, Java's own provider answers, and it looks only in a Subject.
      if (describe(missing).contains("Failed to find any Kerberos tgt")) return "noLibrary";
      if (missing.getMajor() == GSSException.CREDENTIALS_EXPIRED) throw missing;
      // The library returns no name for an expired ticket, which Java reports as an invalid one.
      if (missing.getMajor() == GSSException.BAD_NAME && principal.isEmpty())
        throw new GSSException(GSSException.CREDENTIALS_EXPIRED);
      String actual = principal.isEmpty() ? null : defaultPrincipal();
      return actual == null ? "noTicket " + encode(describe(missing)) : "otherPrincipal " + encode(actual);
    }
    return tokenForHost(id, credential, service, host);
  }

  /** A collection of caches, such as DIR: or KCM:, can have a ticket for each of several principals. */
  static GSSCredential ticketOf(String principal) throws GSSException {
    GSSManager manager = GSSManager.getInstance();
    GSSName name = principal.isEmpty() ? null : manager.createName(principal, GSSName.NT_USER_NAME);
    return manager.createCredential(name, GSSCredential.DEFAULT_LIFETIME, new Oid(KERBEROS), GSSCredential.INITIATE_ONLY);
  }

  static String defaultPrincipal() {
    try {
      return ticketOf("").getName().toString();
    } catch (GSSException hasNoTicket) {
      return null;
    }
  }

  /** Like ZooKeeper's own client, it accepts an alias or an address of the host that is in the principal. */
  static String tokenForHost(String id, GSSCredential credential, String service, String host) throws GSSException {
    try {
      return firstToken(id, credential, withHost(service, host), host);
    } catch (GSSException failure) {
      boolean namesHost = !service.contains("/") || service.contains("_HOST");
      String canonical = namesHost && describe(failure).contains("(7)") ? canonicalName(host) : host;
      if (canonical.equalsIgnoreCase(host)) throw failure;
      return firstToken(id, credential, withHost(service, canonical), canonical);
    }
  }

  /** As in Hadoop's configuration files. */
  static String withHost(String principal, String host) {
    return principal.replace("_HOST", host.toLowerCase(Locale.ROOT));
  }

  static String canonicalName(String host) {
    try {
      return InetAddress.getByName(host).getCanonicalHostName();
    } catch (java.net.UnknownHostException onlyKnownBehindTunnel) {
      return host;
    }
  }

  /** Reads the keytab or the cache anew for each exchange, so that a renewed ticket is used. */
  static Subject logIn(String principal, String keytab, String cache) throws Exception {
    Map<String, String> options = new HashMap<>(Map.of("doNotPrompt", "true", "refreshKrb5Config", "true"));
    if (!keytab.isEmpty()) options.putAll(Map.of("useKeyTab", "true", "keyTab", keytab, "principal", principal));
    else options.put("useTicketCache", "true");
    if (keytab.isEmpty() && !cache.isEmpty()) options.put("ticketCache", cache);
    LoginContext login = new LoginContext("muster", null, null, new Configuration() {
      @Override
      public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
        return new AppConfigurationEntry[] {new AppConfigurationEntry(
            "com.sun.security.auth.module.Krb5LoginModule", AppConfigurationEntry.LoginModuleControlFlag.REQUIRED, options)};
      }
    });
    login.login();
    return login.getSubject();
  }

  static String firstToken(String id, GSSCredential credential, String service, String host) throws GSSException {
    GSSManager manager = GSSManager.getInstance();
    GSSName target = service.contains("/")
        ? manager.createName(service, new Oid(KERBEROS + ".1"))
        : manager.createName(service + "@" + host, GSSName.NT_HOSTBASED_SERVICE);
    GSSContext context = manager.createContext(target, new Oid(KERBEROS), credential, GSSCredential.DEFAULT_LIFETIME);
    context.requestMutualAuth(true);
    byte[] token = context.initSecContext(new byte[0], 0, 0);
    exchanges.put(id, context);
    return "token " + encode(token) + " " + encode(service.contains("/") ? service : service + "/" + host);
  }

  static String step(String id, byte[] token) throws GSSException {
    GSSContext context = exchanges.get(id);
    if (!context.isEstablished()) return "token " + encode(context.initSecContext(token, 0, token.length));
    exchanges.remove(id);
    byte[] layers = context.unwrap(token, 0, token.length, new MessageProp(0, false));
    if (layers.length != 4 || (layers[0] & 1) == 0) return "error " + encode("the server requires a SASL security layer");
    return "last " + encode(context.wrap(NO_SECURITY_LAYER, 0, 4, new MessageProp(0, false)));
  }

  static String decode(String field) {
    return new String(Base64.getDecoder().decode(field), StandardCharsets.UTF_8);
  }

  static String encode(String text) {
    return encode(text.getBytes(StandardCharsets.UTF_8));
  }

  static String encode(byte[] bytes) {
    return bytes == null ? "" : Base64.getEncoder().encodeToString(bytes);
  }
}
