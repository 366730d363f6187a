/** The flags that describe a new cluster, which etcd and `snapshot restore` share. */

export type EtcdFlags = Readonly<Record<string, string | undefined>>;

export const DEFAULT_PEER_URL = 'http://localhost:2380';

/** Returns the peer URLs of the other members, or the error of `VerifyBootstrap`. */
export function readOtherPeers(flags: EtcdFlags, defaultCluster?: string): string[] | Error {
  const { name = 'default', 'initial-advertise-peer-urls': advertised = DEFAULT_PEER_URL } = flags;
  const pairs = (flags['initial-cluster'] ?? defaultCluster ?? `${name}=${advertised}`)
    .split(',')
    .map((pair) => pair.split('='));
  const own = pairs.find(([member]) => member === name)?.[1];
  if (own === undefined)
    return new Error(`couldn't find local name "${name}" in the initial cluster configuration`);
  if (!advertised.split(',').includes(own))
    return new Error(
      `--initial-cluster has ${name}=${own} but missing from --initial-advertise-peer-urls=${advertised}`,
    );
  return pairs.filter(([member]) => member !== name).map(([, url = '']) => url);
}
