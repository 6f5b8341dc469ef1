/**
 * What ordinary programs do, at sizes that Valkey takes with its default settings. {@code HabitsIT}
 * runs each habit against both servers.
 */
package synod.habits;
