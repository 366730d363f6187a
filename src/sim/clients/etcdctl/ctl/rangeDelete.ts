/**
 * Formats the warning that `etcdctl del KEY END` prints to standard error when `--range` is not
 * given (del_command.go).
 */

import { type EtcdRelease, hasEtcdChange, isNamedRelease } from '../../../kube/etcd-api/release';
import type { KeyInterval } from '../../../kube/etcd-api/types';
import { quoteText } from './printData';
import type { CtlCall } from './types';

/** Returns one warning line per range deletion without `--range`, or '' if there is none. */
export function formatRangeDeleteWarning(call: CtlCall, release: EtcdRelease): string {
  const ranges = (call.does === 'request' && call.implicitRanges) || [];
  return ranges.map((range) => formatWarning(range, release)).join('');
}

function formatWarning({ key, end }: KeyInterval, release: EtcdRelease): string {
  if (hasEtcdChange(release, 'etcdRangeDeleteDelay'))
    return `Warning: Keys between ${quoteText(key)} and ${quoteText(end)} will be deleted. Please interrupt the command within next 2 seconds to cancel. You can provide \`--range\` flag to avoid the delay.\n`;
  // A scenario that selects no etcd version gets no notice: it may expect `del` to print only a
  // count.
  return isNamedRelease(release) && hasEtcdChange(release, 'etcdRangeDeleteNotice')
    ? 'In etcd v3.6, the operation will be suspended for a few seconds to provide the user time to verify range.\n'
    : '';
}
