import java.io.*;
import java.net.InetAddress;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.*;

/** A broadcast node. Its argument selects a variant: no-retry, panic or habits. */
public class Node {
  static final Set<Integer> seen = ConcurrentHashMap.newKeySet();
  static final Map<String, Runnable> unconfirmed = new ConcurrentHashMap<>();
  static final AtomicInteger lastId = new AtomicInteger();
  static volatile String id;
  static volatile List<String> nodes;
  static List<String> variants;

  /** The JDK has no JSON parser, and these messages are simple. */
  static String field(String line, String name) {
    Matcher match = Pattern.compile("\"" + name + "\": ?(\\[.*?]|[^,}]+)").matcher(line);
    return match.find() ? match.group(1).replaceAll("[\"\\[\\] ]", "") : null;
  }

  static void send(String dest, String type, String fields) {
    String form = "{\"src\":\"%s\",\"dest\":\"%s\",\"body\":{\"type\":\"%s\",%s}}";
    System.out.println(form.formatted(id, dest, type, fields));
  }

  static void forward(String peer, String value) {
    String key = String.valueOf(lastId.incrementAndGet());
    Runnable gossip = () -> send(peer, "gossip", "\"msg_id\":" + key + ",\"message\":" + value);
    unconfirmed.put(key, gossip);
    gossip.run();
  }

  static String readValues() {
    Set<Integer> values = variants.contains("panic") ? null : seen;
    return values.toString();
  }

  static void handle(String line) {
    String type = field(line, "type"), value = field(line, "message");
    String reply = "\"in_reply_to\":" + field(line, "msg_id");
    if (value != null) seen.add(Integer.valueOf(value));
    switch (type) {
      case "gossip_ok" -> {
        unconfirmed.remove(field(line, "in_reply_to"));
        return;
      }
      case "init" -> {
        id = field(line, "node_id");
        nodes = List.of(field(line, "node_ids").split(","));
      }
      case "broadcast" -> nodes.stream().filter(n -> !n.equals(id)).forEach(n -> forward(n, value));
      case "read" -> reply += ",\"messages\":" + readValues();
      default -> {}
    }
    send(field(line, "src"), type + "_ok", reply);
  }

  public static void main(String[] arguments) throws IOException {
    variants = List.of(arguments);
    if (variants.contains("habits")) {
      Path log = Files.createTempFile("node", ".log");
      Files.writeString(log, UUID.randomUUID() + " on " + InetAddress.getLocalHost());
      System.err.println(Files.readString(log));
    }
    Thread.setDefaultUncaughtExceptionHandler((thread, error) -> {
      error.printStackTrace();
      System.exit(1);
    });
    if (!variants.contains("no-retry")) {
      Executors.newSingleThreadScheduledExecutor().scheduleAtFixedRate(
          () -> unconfirmed.values().forEach(Runnable::run), 500, 500, TimeUnit.MILLISECONDS);
    }
    ExecutorService pool = Executors.newFixedThreadPool(4);
    new BufferedReader(new InputStreamReader(System.in)).lines()
        .forEach(line -> pool.execute(() -> handle(line)));
  }
}
