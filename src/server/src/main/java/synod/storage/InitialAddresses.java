package synod.storage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import synod.paxos.Epoch;
import synod.paxos.ReplicaId;
import synod.storage.files.DurableFiles;
import synod.system.FileSync;
import synod.system.PrivateFiles;

/**
 * The file {@code addresses}: where the configuration had the members at the last start. The log
 * has no addresses before the first change of members, and a recovery has a new configuration.
 */
public final class InitialAddresses {
  static final String FILE = "addresses";

  private static final Pattern LINE =
      Pattern.compile("^(\\d{1,9}) (\\S+) (\\d{1,5}) (\\d{1,5}) (\\d{1,5})$", Pattern.MULTILINE);

  private InitialAddresses() {}

  /** Makes the addresses of these members durable, unless the file has them already. */
  public static void write(Path data, Epoch configured) {
    Map<ReplicaId, Epoch.Address> addresses = new TreeMap<>();
    configured.members().forEach(member -> addresses.put(member.id(), member.address()));
    if (addresses.equals(read(data))) {
      return;
    }
    Path draft = data.resolve(FILE + ".new");
    try {
      PrivateFiles.write(
          draft,
          addresses.entrySet().stream()
              .map(one -> one.getKey() + " " + one.getValue() + "\n")
              .collect(Collectors.joining()));
      FileSync.sync(draft);
    } catch (IOException e) {
      throw DurableFiles.failure("write", draft, e);
    }
    DurableFiles.rename(draft, data.resolve(FILE));
  }

  /** The lines that can be read. Versions before 0.8.0 wrote no such file. */
  public static Map<ReplicaId, Epoch.Address> read(Path data) {
    Map<ReplicaId, Epoch.Address> addresses = new TreeMap<>();
    try {
      LINE.matcher(new String(Files.readAllBytes(data.resolve(FILE)), StandardCharsets.UTF_8))
          .results()
          .forEach(line ->
              addresses.put(
                  new ReplicaId(Integer.parseInt(line.group(1))),
                  new Epoch.Address(
                      line.group(2),
                      Integer.parseInt(line.group(3)),
                      Integer.parseInt(line.group(4)),
                      Integer.parseInt(line.group(5)))));
      return addresses;
    } catch (IOException missing) {
      return addresses;
    }
  }
}
