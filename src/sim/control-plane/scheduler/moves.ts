/**
 * The option that leaves a pod unscheduled, in a level where a student makes the scheduler's
 * decisions. Every other option is the name of a node, or of a pod to preempt.
 */
export const LEAVE_PENDING = 'leave-pending';
