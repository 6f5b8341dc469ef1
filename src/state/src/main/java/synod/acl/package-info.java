/**
 * Users and their rights, as Redis has them. The server checks every request, and the replicated
 * state machine checks what scripts and transactions call.
 *
 * <p>The rules of a user are text, the same in {@code ACL SETUSER}, in {@code ACL LIST} and in the
 * state. This package knows no passwords, only their salted hashes, and cannot verify them.
 *
 * <p>A command must keep its {@link synod.commands.usage.Category categories}: a replica that
 * starts applies the old scripts of its log again, and must refuse the same calls.
 */
@NullMarked
package synod.acl;

import org.jspecify.annotations.NullMarked;
