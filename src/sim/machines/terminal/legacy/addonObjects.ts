/**
 * Before engine 17, a kubeadm cluster started with fewer objects for CoreDNS and kube-proxy, so its
 * resourceVersions and etcd lease IDs were others. Each one that the user copied into a command is
 * replaced with the value that the replay has printed.
 */

import type { KubectlCommand, TypedLine } from '../../../clients/kubectl/types';

/** A typed or printed version, with the UID that follows it in YAML and JSON. */
const VERSION = /(resource-?version\W{1,5})(\d+)(?=(?:\W+uid\W+([\w-]{36}))?)/gi;
/** What `-o jsonpath` prints for a version. */
const BARE_VERSION = /^\d+\b/gm;
/** The added objects and their writes shift a version by 10 to 15 in the shipped clusters. */
const MAX_SHIFT = 40;
const LEASE_ID = /\b00[01][0-9a-f]{13}\b/g;
const GRANTED_LEASE = /(?<=^lease )\w+(?= granted)/gm;

/** `earlier` are the lines before `typed`. */
export function translateLegacyLine(
  typed: TypedLine,
  earlier: readonly KubectlCommand[],
): TypedLine {
  const { line, stdin, files } = typed;
  const replace = (text: string) => replaceCopiedValues(text, earlier);
  const newFiles = Object.entries(files ?? {}).map(([path, text]) => [path, replace(text)]);
  return {
    ...typed,
    line: replace(line),
    ...(stdin !== undefined && { stdin: replace(stdin) }),
    ...(files !== undefined && { files: Object.fromEntries(newFiles) }),
  };
}

function replaceCopiedValues(text: string, earlier: readonly KubectlCommand[]): string {
  if (text.search(VERSION) < 0 && text.search(LEASE_ID) < 0) return text;
  const outputs = earlier.map(({ output }) => output.join('\n'));
  const granted = outputs.flatMap((output) => output.match(GRANTED_LEASE) ?? []);
  // The leases are taken to be used in the order in which they were granted.
  const typedIds = [...earlier.map(({ line }) => line), text].join('\n').match(LEASE_ID);
  const staleIds = [...new Set(typedIds)].filter(
    (id) => !outputs.some((output) => output.includes(id)),
  );
  return text
    .replace(LEASE_ID, (id) => granted[staleIds.indexOf(id)] ?? id)
    .replace(
      VERSION,
      (_, name: string, version: string, uid: string | undefined) =>
        name + (findPrintedVersion(outputs, Number(version), uid) ?? version),
    );
}

/** Returns the last printed resourceVersion in the range from `typed` to `typed + MAX_SHIFT`. */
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
