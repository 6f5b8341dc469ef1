package synod.store.log;

import java.util.List;
import java.util.Locale;
import synod.base.Bytes;
import synod.base.UserText;
import synod.store.encoding.ByteReader;
import synod.store.log.Command.SessionRequest;

/** Describes commands for people, shortened and in one line. */
final class CommandText {
  private static final int MAX_ARGUMENT = 24;

  private final StringBuilder text = new StringBuilder();
  private final int width;

  private CommandText(int width) {
    this.width = width;
  }

  static String of(Bytes payload, int width) {
    CommandText line = new CommandText(width);
    ByteReader from = ByteReader.of(payload);
    while (!from.atEnd() && line.hasRoom()) {
      line.text.append(line.text.length() == 0 ? "" : ", ");
      line.add(CommandCodec.decodeNext(from).command());
    }
    return payload.size() == 0 ? "no-op" : line.end();
  }

  /** Returns false once the line is too long. The rest of the payload is then not decoded. */
  private boolean hasRoom() {
    return text.length() <= width;
  }

  private void add(Command command) {
    switch (command) {
      case Command.Call call -> {
        database(call.limits());
        arguments(call.arguments());
      }
      case Command.OldCall old -> arguments(old.call().arguments());
      case Command.Transaction transaction -> {
        database(transaction.limits());
        text.append("multi");
        transaction.calls().forEach(this::callInTransaction);
      }
      case Command.ChangeUser change -> {
        // The rules contain hashes of passwords.
        text.append(change.after().isPresent() ? "user" : "delete-user");
        argument(shortened(change.name()));
      }
      case Command.ChangeSetting setting -> {
        text.append("setting");
        argument(shortened(setting.name()));
        argument(shortened(setting.value()));
      }
      case Command.OfClients.Pause pause -> {
        text.append("client pause ")
            .append(pause.ms())
            .append(pause.isOfWrites() ? " write" : " all");
        text.append(pause.isEnforced() ? "" : " announced");
      }
      case Command.OfClients.Unpause _ -> text.append("client unpause");
      case Command.OfClients.Resume _ -> text.append("resume writes");
      case Command.OfClients.Kill kill -> arguments(kill.request());
      case SessionRequest request -> add(request);
      case Command.Announce announce -> {
        text.append("replica ").append(announce.replica()).append(" holds ");
        text.append(announce.capacity().maxMemory() >> 20).append(" MiB");
      }
      case Command.Subscribers report -> {
        text.append("subscribers at replica ").append(report.replica());
        text.append(report.counts().isEmpty() ? " end" : " change");
      }
      case Command.OfCaches ofCaches -> add(ofCaches);
      case Command.OfPops.Take take -> add(take.call());
      case Command.OfPops.Report report -> {
        text.append("pops: ").append(report.delivered().size()).append(" delivered, ");
        text.append(report.undelivered().size()).append(" undelivered");
      }
    }
  }

  private void add(Command.OfCaches command) {
    switch (command) {
      case Command.OfCaches.Add add -> {
        text.append("cache add ").append(add.database());
        prefix(add.prefix());
        text.append(add.maxBytes() > 0 ? " size " + add.maxBytes() : "");
        add.policy().ifPresent(policy -> text.append(" policy ").append(policy.text()));
      }
      case Command.OfCaches.Remove remove -> {
        text.append("cache remove ").append(remove.database());
        prefix(remove.prefix());
      }
      case Command.OfCaches.SetPolicy change ->
          text.append("maxmemory-policy ").append(change.policy().text());
      case Command.OfCaches.Reads reads ->
          text.append("reads of ").append(reads.keys().size()).append(" cached keys");
    }
  }

  private void prefix(Bytes prefix) {
    text.append(prefix.size() > 0 ? " prefix " + shortened(prefix) : "");
  }

  private void database(Command.CallLimits limits) {
    if (limits.database() != 0) {
      text.append("db ").append(limits.database()).append(": ");
    }
  }

  private void arguments(List<Bytes> arguments) {
    text.append(shortened(arguments.get(0)).toLowerCase(Locale.ROOT));
    arguments.subList(1, arguments.size()).forEach(argument -> argument(shortened(argument)));
  }

  private void callInTransaction(List<Bytes> arguments) {
    if (hasRoom()) {
      text.append(" [");
      arguments(arguments);
      text.append(']');
    }
  }

  private void add(SessionRequest request) {
    switch (request) {
      case SessionRequest.Execute execute -> {
        CommandId id = execute.numbered().id();
        text.append("session ").append(id.session()).append(" do ").append(id.number());
        text.append(": ");
        add(execute.numbered().command());
      }
      case SessionRequest.Refuse refusal -> {
        CommandId id = refusal.id();
        text.append("session ").append(id.session()).append(" refuse ").append(id.number());
        text.append(": ").append(UserText.inLine(refusal.reason()));
      }
      case SessionRequest.Resume resume ->
          text.append("session ").append(resume.session()).append(" resume");
      case SessionRequest.Close close ->
          text.append("session ").append(close.session()).append(" close");
      case SessionRequest.GetOutcome question ->
          text.append("session ")
              .append(question.session())
              .append(" outcome ")
              .append(question.number());
      case SessionRequest.Open _ -> text.append("session open");
      case SessionRequest.GiveUp _ -> text.append("give up");
    }
  }

  private void argument(String argument) {
    if (hasRoom()) {
      text.append(' ').append(argument);
    }
  }

  private String end() {
    if (hasRoom()) {
      return text.toString();
    }
    return text.substring(0, Character.isLowSurrogate(text.charAt(width)) ? width - 1 : width)
        + "…";
  }

  private static String shortened(Bytes bytes) {
    String start = UserText.inLine(UserText.start(bytes, MAX_ARGUMENT));
    return bytes.size() > MAX_ARGUMENT ? start + "…" : start;
  }
}
