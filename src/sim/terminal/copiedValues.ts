/**
 * Replaces the resourceVersions and lease IDs that a saved line copied from the screen. Work of
 * engine 16 or before needs that on a kubeadm cluster, whose start cannot be restored: CoreDNS and
 * kube-proxy now read objects that it lacked, and those objects shift every number.
 */

import type { KubectlCommand } from '../kubectl/types';

/** A typed or printed version, with the UID that follows it in YAML and JSON. */
const VERSION = /(resource-?version\W{1,5})(\d+)(?=(?:\W+uid\W+([\w-]{36}))?)/gi;
/** What `-o jsonpath` prints for a version. */
const BARE_VERSION = /^\d+\b/gm;
/** The added objects and their writes shift a version by 10 to 15 in the shipped clusters. */
const MAX_SHIFT = 40;
const LEASE_ID = /\b00[01][0-9a-f]{13}\b/g;
const GRANTED_LEASE = /(?<=^lease )\w+(?= granted)/gm;

/** `earlier` are the lines before the one that holds `text`. */
export function replaceCopiedValues(text: string, earlier: readonly KubectlCommand[]): string {
  if (text.search(VERSION) < 0 && text.search(LEASE_ID) < 0) return text;
  const outputs = earlier.map(({ output }) => output.join('\n'));
  const granted = outputs.flatMap((output) => output.match(GRANTED_LEASE) ?? []);
  // The leases are taken to be used in the order in which they were granted.
  const typedIds = [...earlier.map(({ line }) => line), text].join('\n').match(LEASE_ID);
  const staleIds = [...new Set(typedIds)].filter((id) => !outputs.some((it) => it.includes(id)));
  return text
    .replace(LEASE_ID, (id) => granted[staleIds.indexOf(id)] ?? id)
    .replace(
      VERSION,
      (_, name: string, version: string, uid: string | undefined) =>
        name + (findPrintedVersion(outputs, Number(version), uid) ?? version),
    );
}

/** Returns the version that was printed last, and that the typed one can stand for. */
function findPrintedVersion(
  outputs: readonly string[],
  typed: number,
  uid: string | undefined,
): number | undefined {
  const listVersions = (output: string) => [
    ...[...output.matchAll(VERSION)].flatMap(([, , version, printedUid]) =>
      uid === undefined || uid === printedUid ? Number(version) : [],
    ),
    ...(output.match(BARE_VERSION) ?? []).map(Number),
  ];
  const versions = outputs.flatMap(listVersions);
  return versions.findLast((version) => version >= typed && version <= typed + MAX_SHIFT);
}
