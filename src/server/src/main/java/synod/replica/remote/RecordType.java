package synod.replica.remote;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The components of a record class, by which its instances are taken apart and built again. */
final class RecordType {
  private static final ClassValue<RecordType> KNOWN =
      new ClassValue<>() {
        @Override
        protected RecordType computeValue(Class<?> type) {
          try {
            return new RecordType(type);
          } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot inspect " + type, e);
          }
        }
      };

  /**
   * The fields of the record's components, by name. They are read directly and not through the
   * accessors, because JDK 17 generates a class for each method that is often invoked by
   * reflection.
   */
  private final Map<String, Field> fields = new LinkedHashMap<>();

  private final Constructor<?> constructor;

  private RecordType(Class<?> type) throws ReflectiveOperationException {
    List<Class<?>> parameters = new ArrayList<>();
    for (RecordComponent component : type.getRecordComponents()) {
      Field field = type.getDeclaredField(component.getName());
      field.setAccessible(true);
      fields.put(field.getName(), field);
      parameters.add(field.getType());
    }
    this.constructor = type.getConstructor(parameters.toArray(new Class<?>[0]));
  }

  static RecordType of(Class<?> type) {
    return KNOWN.get(type);
  }

  /** Returns the components of a record by name, in the order of their declaration. */
  static Map<String, Object> componentsOf(Record instance) {
    Map<String, Object> components = new LinkedHashMap<>();
    try {
      for (Field field : of(instance.getClass()).fields.values()) {
        components.put(field.getName(), field.get(instance));
      }
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
    return components;
  }

  /**
   * Returns the declared type of a component.
   *
   * @throws IllegalArgumentException if the record has no such component
   */
  Type typeOf(String name) {
    Field field = fields.get(name);
    if (field == null) {
      throw new IllegalArgumentException("an unknown field in a " + constructor.getName());
    }
    return field.getGenericType();
  }

  /**
   * Calls the canonical constructor.
   *
   * @throws IllegalArgumentException if a component is missing, or the constructor refuses one
   */
  Object create(Map<String, Object> components) {
    List<Object> arguments = new ArrayList<>();
    for (String name : fields.keySet()) {
      Object value = components.get(name);
      if (value == null) {
        throw new IllegalArgumentException("a " + constructor.getName() + " lacks " + name);
      }
      arguments.add(value);
    }
    try {
      return constructor.newInstance(arguments.toArray());
    } catch (InvocationTargetException e) {
      throw new IllegalArgumentException("an invalid " + constructor.getName(), e);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}
