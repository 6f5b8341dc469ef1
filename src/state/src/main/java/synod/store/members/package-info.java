/**
 * What the state knows about the members of the cluster: their epoch, their capacities and their
 * subscribers. These records belong to no key and no database.
 */
@NullMarked
package synod.store.members;

import org.jspecify.annotations.NullMarked;
