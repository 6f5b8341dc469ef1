package synod.tools.sim.checks;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import synod.store.tables.Table;
import synod.store.tables.Tables;

/**
 * Counts the references and the bytes of all objects that some roots reach, by the field that holds
 * them. The elements of an array or a collection count for the field of that container.
 *
 * <p>Reflection cannot read the classes of the JDK, so the census uses the public methods of its
 * containers. It misses their spare capacity, static fields, and objects that only a lambda of the
 * JDK refers to. Sizes are those of HotSpot with compressed references.
 */
public final class HeapCensus {
  private static final int HEADER = 12;
  private static final int ARRAY_HEADER = 16;
  private static final int REFERENCE = 4;
  private static final int ALIGNMENT = 8;

  /** The node that a map or a set has for each entry. */
  private static final int ENTRY = 32;

  private final Predicate<String> isSkipped;
  private final Map<Class<?>, Layout> layouts = new HashMap<>();
  private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Deque<Reference> unvisited = new ArrayDeque<>();
  private final SortedMap<String, Total> totals = new TreeMap<>();

  private record Reference(Total of, Object target) {}

  private record Member(Field field, Total total) {}

  private record Layout(long bytes, List<Member> followed) {}

  private static final class Total {
    private long references;
    private long bytes;
  }

  private HeapCensus(Predicate<String> isSkipped) {
    this.isSkipped = isSkipped;
  }

  /** {@code isSkipped} gets the names of fields, such as {@code synod.base.Bytes.array}. */
  public static HeapCensus of(List<Object> roots, Predicate<String> isSkipped) {
    HeapCensus census = new HeapCensus(isSkipped);
    census.follow(census.total("roots"), roots);
    while (!census.unvisited.isEmpty()) {
      Reference next = census.unvisited.remove();
      census.visitElements(next.of(), next.target());
      census.visitFields(next.of(), next.target());
    }
    census.totals.keySet().removeIf(isSkipped);
    census.totals.values().removeIf(total -> total.references == 0);
    return census;
  }

  public SortedMap<String, Long> references() {
    SortedMap<String, Long> counts = new TreeMap<>();
    totals.forEach((field, total) -> counts.put(field, total.references));
    return counts;
  }

  public SortedMap<String, Long> bytes() {
    SortedMap<String, Long> sizes = new TreeMap<>();
    totals.forEach((field, total) -> sizes.put(field, total.bytes));
    return sizes;
  }

  private void visitElements(Total field, Object container) {
    Class<?> type = container.getClass();
    if (type.isArray()) {
      long elements = Array.getLength(container);
      field.bytes += aligned(ARRAY_HEADER + elements * sizeOf(type.getComponentType()));
    }
    if (container instanceof Object[] array) {
      Arrays.stream(array).forEach(element -> follow(field, element));
    } else if (container instanceof Collection<?> elements) {
      field.bytes += (long) elements.size() * (elements instanceof Set<?> ? ENTRY : REFERENCE);
      elements.forEach(element -> follow(field, element));
    } else if (container instanceof Map<?, ?> map) {
      visitElements(field, map.keySet());
      visitElements(field, map.values());
    } else if (container instanceof String text) {
      field.bytes += aligned(ARRAY_HEADER + (long) text.length());
    } else if (container instanceof Optional<?> optional) {
      follow(field, optional.orElse(null));
    } else if (container instanceof AtomicReference<?> reference) {
      follow(field, reference.get());
    } else if (container instanceof CompletableFuture<?> future) {
      field.references += future.getNumberOfDependents();
    } else if (container instanceof Tables tables) {
      // Records are packed into byte arrays, and are no objects.
      for (Table table : Table.values()) {
        total("table " + table).references += tables.size(table);
      }
    }
  }

  private void visitFields(Total holder, Object object) {
    Layout layout = layouts.computeIfAbsent(object.getClass(), this::layoutOf);
    holder.bytes += layout.bytes();
    for (Member member : layout.followed()) {
      try {
        follow(member.total(), member.field().get(object));
      } catch (IllegalAccessException e) {
        throw new IllegalStateException(e);
      }
    }
  }

  private Layout layoutOf(Class<?> type) {
    long bytes = HEADER;
    List<Member> followed = new ArrayList<>();
    for (Class<?> each = type; each != null; each = each.getSuperclass()) {
      for (Field field : each.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers())) {
          bytes += sizeOf(field.getType());
          String name = each.getName() + "." + field.getName();
          boolean isReadable = !each.getModule().isNamed() && field.trySetAccessible();
          if (isReadable && !field.getType().isPrimitive() && !isSkipped.test(name)) {
            followed.add(new Member(field, total(name)));
          }
        }
      }
    }
    return new Layout(type.isArray() ? 0 : aligned(bytes), followed);
  }

  private static int sizeOf(Class<?> type) {
    if (type == long.class || type == double.class) {
      return Long.BYTES;
    } else if (type == short.class || type == char.class) {
      return Short.BYTES;
    }
    return type == byte.class || type == boolean.class ? Byte.BYTES : REFERENCE;
  }

  private static long aligned(long bytes) {
    return (bytes + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT;
  }

  private void follow(Total field, @Nullable Object target) {
    if (target != null) {
      field.references++;
      if (seen.add(target)) {
        unvisited.add(new Reference(field, target));
      }
    }
  }

  private Total total(String field) {
    return totals.computeIfAbsent(field, first -> new Total());
  }
}
