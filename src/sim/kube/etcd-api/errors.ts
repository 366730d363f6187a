/** etcd's exact error texts (etcd api/v3rpc/rpctypes/error.go and raft), and when they occur. */

/** rpctypes.ErrGRPCTimeout: a put or a linearizable get found no quorum for 7 s. */
export const TIMEOUT = 'etcdserver: request timed out';
/** rpctypes.ErrGRPCTimeoutDueToLeaderFail. */
export const TIMEOUT_LEADER_FAILURE =
  'etcdserver: request timed out, possibly due to previous leader failure';
/** rpctypes.ErrGRPCTimeoutDueToConnectionLost. */
export const TIMEOUT_CONNECTION_LOST =
  'etcdserver: request timed out, possibly due to connection lost';
/** rpctypes.ErrGRPCLeaderChanged. */
export const LEADER_CHANGED = 'etcdserver: leader changed';
/** rpctypes.ErrGRPCNotLeader. */
export const NOT_LEADER = 'etcdserver: not leader';
/** rpctypes.ErrGRPCNoLeader. */
export const NO_LEADER = 'etcdserver: no leader';
/** raft.ErrProposalDropped, e.g. while leadership is being transferred. */
export const PROPOSAL_DROPPED = 'raft proposal dropped';
/**
 * Go's context.DeadlineExceeded: the client's own timeout, or a proposal that found no leader for 7
 * s.
 */
export const DEADLINE_EXCEEDED = 'context deadline exceeded';
/** rafthttp.errMemberRemoved, logged by the removed member. */
export const REMOVED = 'the member has been permanently removed from the cluster';
/** The member's process exited while a request was pending. */
export const CONNECTION_LOST =
  'rpc error: code = Unavailable desc = error reading from server: EOF';

/** How the errors with the gRPC code Unavailable begin. */
export const UNAVAILABLE_ERRORS = [TIMEOUT, LEADER_CHANGED, NO_LEADER];

/** An error with its gRPC code (api/v3rpc/rpctypes/error.go). */
export interface RpcError {
  readonly grpc: GrpcCode;
  readonly message: string;
}
export type GrpcCode =
  | 'InvalidArgument'
  | 'OutOfRange'
  | 'NotFound'
  | 'FailedPrecondition'
  | 'ResourceExhausted'
  | 'PermissionDenied'
  | 'Unauthenticated'
  | 'Unavailable'
  | 'DeadlineExceeded'
  | 'Unknown';

/** rpctypes.ErrGRPCNoSpace. */
export const NO_SPACE: RpcError = {
  grpc: 'ResourceExhausted',
  message: 'etcdserver: mvcc: database space exceeded',
};

export const createRpcError = (grpc: GrpcCode, message: string): RpcError => ({ grpc, message });

/** An error as gRPC prints it. */
export function formatRpcError({ grpc, message }: RpcError): string {
  return `rpc error: code = ${grpc} desc = ${message}`;
}

export const DROPPED = createRpcError('Unknown', PROPOSAL_DROPPED);
export const NOT_FOR_LEARNER = createRpcError(
  'Unavailable',
  'etcdserver: rpc not supported for learner',
);
export const EMPTY_KEY = createRpcError('InvalidArgument', 'etcdserver: key is not provided');
export const KEY_NOT_FOUND = createRpcError('InvalidArgument', 'etcdserver: key not found');
export const VALUE_PROVIDED = createRpcError('InvalidArgument', 'etcdserver: value is provided');
export const LEASE_PROVIDED = createRpcError('InvalidArgument', 'etcdserver: lease is provided');
export const TOO_MANY_OPS = createRpcError(
  'InvalidArgument',
  'etcdserver: too many operations in txn request',
);
export const DUPLICATE_KEY = createRpcError(
  'InvalidArgument',
  'etcdserver: duplicate key given in txn request',
);
export const REQUEST_TOO_LARGE = createRpcError(
  'InvalidArgument',
  'etcdserver: request is too large',
);
export const COMPACTED = createRpcError(
  'OutOfRange',
  'etcdserver: mvcc: required revision has been compacted',
);
export const FUTURE_REVISION = createRpcError(
  'OutOfRange',
  'etcdserver: mvcc: required revision is a future revision',
);
export const LEASE_NOT_FOUND = createRpcError('NotFound', 'etcdserver: requested lease not found');
export const LEASE_EXISTS = createRpcError(
  'FailedPrecondition',
  'etcdserver: lease already exists',
);
export const LEASE_TTL_TOO_LARGE = createRpcError('OutOfRange', 'etcdserver: too large lease TTL');
export const ROOT_USER_MISSING = createRpcError(
  'FailedPrecondition',
  'etcdserver: root user does not exist',
);
export const ROOT_ROLE_MISSING = createRpcError(
  'FailedPrecondition',
  'etcdserver: root user does not have root role',
);
export const USER_EXISTS = createRpcError(
  'FailedPrecondition',
  'etcdserver: user name already exists',
);
export const USER_EMPTY = createRpcError('InvalidArgument', 'etcdserver: user name is empty');
export const USER_NOT_FOUND = createRpcError(
  'FailedPrecondition',
  'etcdserver: user name not found',
);
export const ROLE_EXISTS = createRpcError(
  'FailedPrecondition',
  'etcdserver: role name already exists',
);
export const ROLE_EMPTY = createRpcError('InvalidArgument', 'etcdserver: role name is empty');
export const ROLE_NOT_FOUND = createRpcError(
  'FailedPrecondition',
  'etcdserver: role name not found',
);
export const AUTH_FAILED = createRpcError(
  'InvalidArgument',
  'etcdserver: authentication failed, invalid user ID or password',
);
export const AUTH_NOT_ENABLED = createRpcError(
  'FailedPrecondition',
  'etcdserver: authentication is not enabled',
);
export const INVALID_TOKEN = createRpcError('Unauthenticated', 'etcdserver: invalid auth token');
export const PERMISSION_DENIED = createRpcError(
  'PermissionDenied',
  'etcdserver: permission denied',
);
export const INVALID_AUTH_MANAGEMENT = createRpcError(
  'InvalidArgument',
  'etcdserver: invalid auth management',
);
export const ROLE_NOT_GRANTED = createRpcError(
  'FailedPrecondition',
  'etcdserver: role is not granted to the user',
);
export const PERMISSION_NOT_GRANTED = createRpcError(
  'FailedPrecondition',
  'etcdserver: permission is not granted to the role',
);

export const UNHEALTHY = createRpcError('Unavailable', 'etcdserver: unhealthy cluster');
/** The server maps this to the client-side error, which has no gRPC code (v3rpc/util.go). */
export const NOT_ENOUGH_STARTED = createRpcError(
  'Unknown',
  'etcdserver: re-configuration failed due to not enough started members',
);
export const PEER_URL_EXISTS = createRpcError(
  'FailedPrecondition',
  'etcdserver: Peer URLs already exists',
);
export const MEMBER_NOT_FOUND = createRpcError('NotFound', 'etcdserver: member not found');
export const TOO_MANY_LEARNERS = createRpcError(
  'FailedPrecondition',
  'etcdserver: too many learner members in cluster',
);
export const NOT_LEARNER = createRpcError(
  'FailedPrecondition',
  'etcdserver: can only promote a learner member',
);
export const LEARNER_NOT_READY = createRpcError(
  'FailedPrecondition',
  'etcdserver: can only promote a learner member which is in sync with leader',
);
export const BAD_TRANSFEREE = createRpcError(
  'FailedPrecondition',
  'etcdserver: bad leader transferee',
);
