/**
 * A student who plays the scheduler in a game level chooses this to bind a pod nowhere. The other
 * choices are the name of a node or of a pod to preempt.
 */
export const LEAVE_PENDING = 'leave-pending';
