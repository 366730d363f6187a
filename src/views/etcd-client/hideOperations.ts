import type { ClientView } from '../../sim/clients/etcdctl/types';

/** Removes the operations from before `start`, which in a lab have set up the fault. */
export function hideEarlierOperations(client: ClientView, start = 0): ClientView {
  const operations = client.operations.filter(({ sentAt }) => sentAt >= start);
  return operations.length === client.operations.length ? client : { ...client, operations };
}
