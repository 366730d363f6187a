/**
 * The commands and flags that the real etcdctl and etcdutl have but the simulation does not model
 * (etcdctl/ctlv3/ctl.go, etcdutl/ctl.go).
 */

import { type EtcdRelease, hasEtcdChange, parseEtcdVersion } from '../../../kube/etcd-api/release';

const ETCDCTL_PATTERN =
  /^(check(?! v2store)|make-mirror|endpoint hashkv|user passwd|--(insecure-discovery|debug|keepalive-[a-z]+|discovery-srv|no-password|detail|progress-notify|m(?:in|ax)-(?:mod|create)-rev|wal-dir))(?![\w-])/;

/** Returns the command or flag of a line that the release's etcdctl has, if it is not modeled. */
export function findUnmodeledInEtcdctl(
  words: readonly string[],
  release: EtcdRelease,
): string | undefined {
  const [command = ''] = words;
  const flagWords = words.includes('--') ? words.slice(0, words.indexOf('--')) : words;
  const flags = flagWords.filter((word) => word.startsWith('--'));
  if (hasEtcdChange(release, 'etcdDowngradeCommands')) {
    if (command === 'downgrade' || command === 'completion') return command;
  } else if (command === 'defrag' && flags.some((flag) => /^--data-dir(=|$)/.test(flag)))
    return 'defrag --data-dir';
  // Only 3.4 migrates a v2 store.
  if (command === 'migrate' && !hasEtcdChange(release, 'etcdCtlAdditions')) return command;
  return [words.join(' '), ...flags].flatMap((text) => ETCDCTL_PATTERN.exec(text)?.[0] ?? [])[0];
}

export function listUnmodeledEtcdutlCommands(release: EtcdRelease): readonly string[] {
  if (hasEtcdChange(release, 'etcdDowngradeCommands'))
    return ['defrag', 'hashkv', 'migrate', 'completion'];
  // 3.5.18 added `check v2store`, which prepares an upgrade to 3.6.
  const version = parseEtcdVersion(release);
  return ['defrag', 'backup', ...(version?.minor === 5 && version.patch >= 18 ? ['check'] : [])];
}
