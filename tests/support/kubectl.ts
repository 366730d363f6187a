import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { delimiter, dirname, join, resolve } from 'node:path';

/** Real clients: those of the PATH, else conda-forge's, where there is a micromamba to fetch them. */
interface Client {
  readonly name: string;
  readonly package: string;
  /** That of the recordings. */
  readonly version: string;
  /** Whether what `NAME version …` prints will do. */
  readonly asked: string;
  readonly fits: RegExp;
}

/** 1.34 or newer. */
export const findKubectl = finder({
  name: 'kubectl',
  package: 'kubernetes-client',
  version: '1.34',
  asked: '--client',
  fits: /Client Version: v1\.(3[4-9]|[4-9]\d)\b/,
});

/** Its words change from one minor release to the next. */
export const findHelm = finder({
  name: 'helm',
  package: 'kubernetes-helm',
  version: '4.1',
  asked: '--short',
  fits: /^v4\.1\./,
});

const FETCH_MILLIS_MAX = 90_000;

/** Where it lies; `missing` = why there is none here. */
type Found = { readonly path: string } | { readonly missing: string };

function finder(client: Client): () => Found {
  let found: Found | null = null;
  return () => {
    found ??= onPath(client) ?? fromCondaForge(client);
    return found;
  };
}

function onPath(client: Client): Found | null {
  const folders = (process.env.PATH ?? '').split(delimiter);
  const path = folders.map((folder) => join(folder, client.name)).find((file) => existsSync(file));
  return path !== undefined && willDo(client, path) ? { path } : null;
}

function willDo({ asked, fits }: Client, path: string): boolean {
  return fits.test(String(spawnSync(path, ['version', asked]).stdout));
}

function fromCondaForge(client: Client): Found {
  const { name, version } = client;
  const kept = resolve('node_modules/.cache', client.package, name);
  if (!existsSync(kept)) {
    // Others may look for it at the same time: it appears whole.
    const prefix = `${kept}.${process.pid}`;
    const wanted = `${client.package}=${version}`;
    mkdirSync(dirname(kept), { recursive: true });
    const { status } = spawnSync(
      'micromamba',
      ['create', '--yes', '--prefix', prefix, '--override-channels', '-c', 'conda-forge', wanted],
      { stdio: 'ignore', timeout: FETCH_MILLIS_MAX },
    );
    if (status === 0) renameSync(join(prefix, 'bin', name), kept);
    rmSync(prefix, { recursive: true, force: true });
  }
  return willDo(client, kept)
    ? { path: kept }
    : { missing: `no ${name} ${version} on the PATH, and no micromamba that could fetch it` };
}
