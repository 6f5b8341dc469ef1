package synod.acl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.table.RedisCommands;
import synod.commands.usage.Usage;

/** The rules of users. {@code SameUsersAsRedisTest} compares them with a real Redis. */
final class UserTest {
  private static final String HASH = "1:" + "0".repeat(32) + ":" + "a".repeat(64);

  private static final Set<String> COMMANDS = Set.of("get", "config", "config|get");

  private static User user(String rules) {
    User user = User.create("bob");
    for (Bytes rule : UserRules.withWholeSelectors(arguments(rules.split(" ", -1)).all())) {
      user = user.with(rule.utf8(), COMMANDS);
    }
    return user;
  }

  @ParameterizedTest
  @CsvSource({
    "on +@all, on resetchannels +@all",
    "+@all -@dangerous, off resetchannels +@all -@dangerous",
    "~a* %R~b* %W~c* %RW~d &x &y*, off ~a* %R~b* %W~c* ~d resetchannels &x &y* -@all",
    "allkeys allchannels allcommands, off ~* &* +@all",
    "+config|get -config, off resetchannels -@all -config",
    "+@all +GET, off resetchannels +@all +get",
    "+@all -debug -json.set -@search, off resetchannels +@all -debug -json.set -@search",
    "%R~a %W~a +get|X, off ~a resetchannels -@all +get|x",
    "(~a +get) (db=1 ) resetdbs, off resetchannels resetdbs -@all (~a resetchannels -@all +get)"
        + " (resetchannels db=1 -@all)",
    "(+get) clearselectors sanitize-payload alldbs, off resetchannels -@all",
    "nopass on reset, off resetchannels -@all"
  })
  void itsRulesAreOneLineThatCanBeReadAgain(String rules, String line) {
    User user = user(rules);

    assertEquals(line, user.rules());
    assertEquals(user, User.parse("bob", line));
  }

  @Test
  void aPasswordIsASaltedHash() {
    User user = user("#" + HASH);

    assertEquals("off #" + HASH + " resetchannels -@all", user.rules());
    assertEquals(User.create("bob"), user.with("!" + HASH, COMMANDS));
    assertThrows(CommandError.class, () -> user.with(">secret", COMMANDS));
  }

  @ParameterizedTest
  @CsvSource({
    "+@all, a1, true",
    "+@all -@read, a1, false",
    "+@all -@string, a1, false",
    "+@all -@write, a1, true",
    "+@read, a1, true",
    "+get, a1, true",
    "+@all -get, a1, false",
    "-get +@read, a1, true",
    "+@all, b1, false",
    "+@all %R~b*, b1, true",
    "+@all %W~b*, b1, false",
    "+get|A1, a1, true",
    "+get|a1, a2, false",
    "+get|a1 -@read, a1, false",
    "(+get ~b*), b1, true",
    "(+get ~b*), a1, false",
    "+@all db=1, a1, false",
    "+@all db=1 (+get ~a1 db=0), a1, true"
  })
  void theLastRuleAboutACommandDecides(String rules, String key, boolean isAllowed) {
    Usage get = RedisCommands.find(arguments("get")).orElseThrow().usage();

    Optional<Denial> denial =
        user("~a* " + rules).check(new User.Request("get", get, arguments("get", key), 0));

    assertEquals(isAllowed, denial.isEmpty(), denial::toString);
  }

  @ParameterizedTest
  @ValueSource(strings = {"-debgu", "-get|a", "+config|no", "+@no", "(on)", "(+get ~a) +get)"})
  void refusesARuleThatCouldBeMisread(String rule) {
    assertThrows(CommandError.class, () -> User.create("bob").with(rule, COMMANDS));
  }

  @Test
  void aCommandShowsOnlyTheValuesOfItsOwnSelectors() {
    Usage sort = RedisCommands.find(arguments("sort")).orElseThrow().usage();
    Rights rights = user("~a* +@all db=0 (~* +get)").rights();

    assertTrue(rights.allowRead(0, Bytes.utf8("a"), sort));
    assertFalse(rights.allowRead(1, Bytes.utf8("a"), sort));
    assertFalse(rights.allowRead(0, Bytes.utf8("b"), sort));
    assertFalse(rights.allowReadOfAll(0, sort));
  }

  @Test
  void storedPatternsAreNotJoined() {
    assertEquals("%R~a %W~a", User.parse("bob", "%R~a %W~a").rights().main().keyRules());
  }

  @Test
  void whoMayDoEverythingNeedsNoCheck() {
    assertTrue(user("~* &* +@all").rights().areUnlimited());
    assertFalse(user("~* &* +@all -get").rights().areUnlimited());
    assertFalse(user("~* +@all").rights().areUnlimited());
  }

  @Test
  void aRuleOfALaterVersionIsNoObstacle() {
    User user = User.parse("bob", "on ~* -@all +@later +later +get");

    assertEquals("on ~* resetchannels -@all +@later +later +get", user.rules());
  }

  private static Arguments arguments(String... arguments) {
    return new Arguments(Arrays.stream(arguments).map(Bytes::utf8).toList());
  }
}
