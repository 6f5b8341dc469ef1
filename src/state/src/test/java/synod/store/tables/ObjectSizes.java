package synod.store.tables;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Measures all objects that the trees of a state reach, in the layout of HotSpot with compressed
 * references. It relies on no count that the trees keep.
 *
 * @param largest the size of the largest object
 */
record ObjectSizes(long bytes, long largest) {
  private static final int OBJECT_HEADER = 12;
  private static final int ARRAY_HEADER = 16;
  private static final int ALIGNMENT = 8;

  private static final ClassValue<List<Field>> FIELDS =
      new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
          return Stream.of(type.getDeclaredFields())
              .filter(field -> !Modifier.isStatic(field.getModifiers()))
              .toList();
        }
      };

  /** Objects that several states share count once. */
  static ObjectSizes of(Tables... states) {
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    Deque<Object> open = new ArrayDeque<>();
    for (Tables state : states) {
      for (Table table : Table.values()) {
        open.add(state.tree(table));
      }
    }
    long bytes = 0;
    long largest = 0;
    while (!open.isEmpty()) {
      Object next = open.remove();
      if (!(next instanceof BPlusTree.Listener) && seen.add(next)) { // it leads out of the tree
        long size = next.getClass().isArray() ? ofArray(next, open) : ofFields(next, open);
        size = (size + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT;
        bytes += size;
        largest = Math.max(largest, size);
      }
    }
    return new ObjectSizes(bytes, largest);
  }

  private static long ofArray(Object array, Deque<Object> open) {
    if (array instanceof Object[] references) {
      for (Object each : references) {
        follow(each, open);
      }
    }
    return ARRAY_HEADER + (long) Array.getLength(array) * sizeOf(array.getClass().componentType());
  }

  private static long ofFields(Object object, Deque<Object> open) {
    long size = OBJECT_HEADER;
    for (Field field : FIELDS.get(object.getClass())) {
      size += sizeOf(field.getType());
      follow(field.getType().isPrimitive() ? null : valueOf(field, object), open);
    }
    return size;
  }

  private static void follow(Object reference, Deque<Object> open) {
    if (reference != null) {
      open.add(reference);
    }
  }

  private static Object valueOf(Field field, Object object) {
    try {
      field.setAccessible(true);
      return field.get(object);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  private static int sizeOf(Class<?> type) {
    return type == byte.class ? 1 : type == long.class ? Long.BYTES : Integer.BYTES;
  }
}
