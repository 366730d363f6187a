/** The scheduler's move that binds a pod nowhere. Its other moves name a node or a victim. */
export const LEAVE_PENDING = 'leave-pending';
