package synod.store.elements;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/** A list. Its items repeat, so that {@code LREM} changes many runs. */
final class ListModel extends Model {
  private final List<String> items = new ArrayList<>();

  ListModel(SplittableRandom random) {
    super(random);
  }

  @Override
  Model copy() {
    ListModel copy = new ListModel(random);
    copy.items.addAll(items);
    return copy;
  }

  @Override
  int size() {
    return items.size();
  }

  private String item() {
    return switch (random.nextInt(6)) {
      case 0 -> size() > 0 ? oneOf(items) : "";
      case 1 -> "common";
      case 2 -> ofLength(random.nextInt(100, 200));
      default -> anyString();
    };
  }

  /** A push or pop at the left end of this list is one at the wanted end of the model. */
  private void turn(boolean isLeft) {
    if (!isLeft) {
      Collections.reverse(items);
    }
  }

  private int index() {
    int near = random.nextInt(Math.min(size(), 8));
    return oneOf(List.of(near, size() - 1 - near, random.nextInt(size()), size() / 2));
  }

  @Override
  Step change(int goal) {
    boolean isLeft = random.nextBoolean();
    int count = 1 + random.nextInt(Math.min(2000, Math.abs(goal - size())) + 1);
    if (size() == 0) {
      return push(isLeft, count);
    }
    return switch (random.nextInt(9)) {
      case 0 -> insert(oneOf(List.of("before", "after")), items.get(index()), item());
      case 1 -> set(index(), item());
      case 2 -> remove(isLeft, oneOf(List.of(0, 1, 3, 100)), items.get(index()));
      case 3 -> move(isLeft, random.nextBoolean());
      case 4 -> pop(isLeft, 1);
      case 5, 6 -> size() < goal ? push(isLeft, count) : pop(isLeft, count);
      default -> size() < goal ? push(isLeft, count) : trim(Math.max(0, goal - random.nextInt(2)));
    };
  }

  private Step push(boolean isLeft, int count) {
    List<String> added = new ArrayList<>();
    while (added.size() < count) {
      added.add(item());
    }
    turn(!isLeft);
    items.addAll(added);
    turn(!isLeft);
    return step(size(), isLeft ? "lpush" : "rpush", "k", added);
  }

  private Step pop(boolean isLeft, int count) {
    turn(isLeft);
    List<String> popped = items.subList(0, Math.min(count, size()));
    Step step = step(popped, isLeft ? "lpop" : "rpop", "k", count == 1 ? List.of() : count);
    popped.clear();
    turn(isLeft);
    return step;
  }

  private Step trim(int kept) {
    int first = random.nextInt(size() - kept + 1);
    items.subList(first + kept, size()).clear();
    items.subList(0, first).clear();
    return step("OK", "ltrim", "k", kept == 0 ? List.of(1, 0) : List.of(first, first + kept - 1));
  }

  private Step insert(String side, String pivot, String item) {
    items.add(items.indexOf(pivot) + (side.equals("after") ? 1 : 0), item);
    return step(size(), "linsert", "k", side, pivot, item);
  }

  private Step set(int index, String item) {
    items.set(index, item);
    return step("OK", "lset", "k", index, item);
  }

  private Step remove(boolean isLeft, int most, String item) {
    int before = size();
    turn(isLeft);
    int[] left = {most == 0 ? before : most};
    items.removeIf(each -> each.equals(item) && left[0]-- > 0);
    turn(isLeft);
    return step(before - size(), "lrem", "k", isLeft ? most : -most, item);
  }

  private Step move(boolean fromLeft, boolean toLeft) {
    String item = items.remove(fromLeft ? 0 : size() - 1);
    items.add(toLeft ? 0 : size(), item);
    return step(item, "lmove", "k", "k", fromLeft ? "left" : "right", toLeft ? "left" : "right");
  }

  @Override
  Step readPart() {
    if (size() == 0) {
      return step(0, "exists", "k");
    }
    int index = index();
    int end = Math.min(size(), index + random.nextInt(1, 200));
    String item = items.get(index);
    return switch (random.nextInt(4)) {
      case 0 -> step(item, "lindex", "k", index - size());
      case 1 -> step(items.indexOf(item), "lpos", "k", item);
      case 2 -> step(items.lastIndexOf(item), "lpos", "k", item, "rank", -1);
      default -> step(items.subList(index, end), "lrange", "k", index, end - 1);
    };
  }

  @Override
  Step readAll() {
    return step(items, "lrange", "k", 0, -1);
  }
}
