package synod.server.aging;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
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
import synod.store.tables.Table;
import synod.store.tables.Tables;

/**
 * Counts the references among all objects that some roots reach, by the field that holds them. The
 * elements of an array or a collection count for the field of that container.
 *
 * <p>Reflection cannot read the classes of the JDK, so the census uses the public methods of its
 * containers. It misses static fields, and objects that only a lambda of the JDK refers to.
 */
final class HeapCensus {
  private static final ClassValue<List<Field>> FIELDS =
      new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
          List<Field> fields = new ArrayList<>();
          for (Class<?> each = type; !each.getModule().isNamed(); each = each.getSuperclass()) {
            Arrays.stream(each.getDeclaredFields())
                .filter(field -> !Modifier.isStatic(field.getModifiers()))
                .filter(field -> !field.getType().isPrimitive() && field.trySetAccessible())
                .forEach(fields::add);
          }
          return fields;
        }
      };

  private final Predicate<String> isSkipped;
  private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Deque<Reference> unvisited = new ArrayDeque<>();
  private final SortedMap<String, Long> counts = new TreeMap<>();

  private record Reference(String field, Object target) {}

  private HeapCensus(Predicate<String> isSkipped) {
    this.isSkipped = isSkipped;
  }

  /** {@code isSkipped} gets the names of fields, such as {@code synod.base.Bytes.array}. */
  static SortedMap<String, Long> of(List<Object> roots, Predicate<String> isSkipped) {
    HeapCensus census = new HeapCensus(isSkipped);
    census.follow("roots", roots);
    while (!census.unvisited.isEmpty()) {
      Reference next = census.unvisited.remove();
      census.visitElements(next.field(), next.target());
      census.visitFields(next.target());
    }
    census.counts.keySet().removeIf(isSkipped);
    return census.counts;
  }

  private void visitElements(String field, Object container) {
    if (container instanceof Object[] array) {
      Arrays.stream(array).forEach(element -> follow(field, element));
    } else if (container instanceof Collection<?> elements) {
      elements.forEach(element -> follow(field, element));
    } else if (container instanceof Map<?, ?> map) {
      visitElements(field, map.keySet());
      visitElements(field, map.values());
    } else if (container instanceof Optional<?> optional) {
      follow(field, optional.orElse(null));
    } else if (container instanceof AtomicReference<?> reference) {
      follow(field, reference.get());
    } else if (container instanceof CompletableFuture<?> future) {
      count(field, future.getNumberOfDependents());
    } else if (container instanceof Tables tables) {
      // Records are packed into byte arrays, and are no objects.
      Arrays.stream(Table.values()).forEach(table -> count("table " + table, tables.size(table)));
    }
  }

  private void visitFields(Object object) {
    for (Field field : FIELDS.get(object.getClass())) {
      String name = field.getDeclaringClass().getName() + "." + field.getName();
      try {
        follow(name, isSkipped.test(name) ? null : field.get(object));
      } catch (IllegalAccessException e) {
        throw new IllegalStateException(e);
      }
    }
  }

  private void follow(String field, Object target) {
    if (target != null) {
      count(field, 1);
      if (seen.add(target)) {
        unvisited.add(new Reference(field, target));
      }
    }
  }

  private void count(String field, long references) {
    counts.merge(field, references, Long::sum);
  }
}
