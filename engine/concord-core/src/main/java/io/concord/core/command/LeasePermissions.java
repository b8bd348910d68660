package io.concord.core.command;

import io.concord.core.model.InvalidValueException;
import io.concord.core.model.Limits;

/**
 * The permissions of a write's author for leases. Authors may keep alive, revoke and attach entries to leases that were granted
 * to them; leases of others appear not to exist.
 *
 * @param ofOthers whether the author may use the leases of others like own ones, as an administrator may
 * @param grantedMax how many leases the author may have at the same time, including the one that is requested; {@link #UNLIMITED}
 *     for any number
 */
public record LeasePermissions(boolean ofOthers, int grantedMax) {
    public static final int UNLIMITED = 0;

    /** The default: only the author's own leases, in any number. */
    public static final LeasePermissions OWN = new LeasePermissions(false, UNLIMITED);

    public LeasePermissions {
        if (grantedMax < 0 || grantedMax > Limits.LEASES_MAX) {
            throw new InvalidValueException("limit of leases for one caller is " + grantedMax
                    + "; it must be between 0 and " + Limits.LEASES_MAX);
        }
    }
}
