package synod.diagnostics;

/** Whether the store may go on without a replica, as far as that replica can tell. */
public enum Contact {
  /** It reaches a leader or a quorum, or too few others run to serve without it. */
  IN_TOUCH,
  /** It reaches no quorum, and cannot tell whether the silent replicas serve. */
  IN_DOUBT,
  /** That has lasted, or it alone reaches no leader. Its clients should use another replica. */
  CUT_OFF
}
