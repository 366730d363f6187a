import type { Node, Pod } from './types';

interface Slice {
  readonly endpoints?: readonly object[] | null;
  readonly ports?: readonly object[] | null;
}

/** Adds the zero values that Go writes for an object of this kind and the model does not store. */
export function withWireDefaults(kind: string | undefined, object: object): object {
  if (kind === 'Pod') {
    const { status } = object as Partial<Pod>;
    if (!Array.isArray(status?.conditions)) return object;
    const conditions = status.conditions.map((item) => ({ lastProbeTime: null, ...item }));
    return { ...object, status: { ...status, conditions } };
  }
  if (kind === 'Node') {
    const { status } = object as Partial<Node>;
    const daemonEndpoints = { kubeletEndpoint: { Port: 0 } };
    return status?.nodeInfo ? { ...object, status: { daemonEndpoints, ...status } } : object;
  }
  if (kind !== 'EndpointSlice' || !('addressType' in object)) return object;
  // Protobuf storage turns an empty list into nil.
  const { endpoints, ports } = object as Slice;
  return {
    ...object,
    endpoints: endpoints?.length ? endpoints : null,
    ports: ports?.length ? ports : null,
  };
}
