import { randomBytes } from 'node:crypto';
import { stringify } from 'yaml';
import { fetchAdmissionCel } from '../../components/apiserver/cel';
import { partsOf } from '../../components/list';
import { readDocument } from '../../scenario/read';
import type { UserAction } from '../../scenario/types';
import { followRun } from './follower';
import { LiveRun } from './liveRun';
import type { Pace } from './pace';
import { createDoor } from './server';

/** A simulated cluster that answers at a port of this machine. */
export interface Session {
  readonly live: LiveRun;
  /** As it is played: with the instant at which it has begun. */
  readonly document: LiveDocument;
  readonly port: number;
  /** `127.0.0.1:6443`: kubectl comes by https, browsers by http. */
  readonly address: string;
  /** As PEM. */
  readonly certificate: string;
  /** What every request to its API has to show. */
  readonly token: string;
  readonly site: string | null;
  close(): Promise<void>;
}

interface Opening {
  /** A scenario document that is known to be one, with a Kubernetes cluster. */
  readonly document: object;
  readonly seed: number;
  readonly actions: readonly UserAction[];
  /** Folder of the built page; null = none. */
  readonly site: string | null;
  /** 0 = any free one. */
  readonly port: number;
  /** No other port will do. */
  readonly isStrict: boolean;
  readonly pace: (live: LiveRun) => Pace;
  /** How long ago the cluster has begun when the first command can be given, in microseconds. */
  readonly headStart?: number;
  readonly onSent?: () => void;
  /** Orrery adds no remarks of its own: for comparing with what a real cluster has said. */
  readonly isVerbatim?: boolean;
}

export type LiveDocument = object & { readonly start: string; readonly until: string };

/** By then everybody has started, and nodes are Ready. */
const HEAD_START = 15_000_000;
/** The longest that a document can say: a session ends when its user does. */
const UNTIL = '8784h';

/** Opens a session; `taken` = the port is in use, and which is the next free one. */
export async function openSession(
  opening: Opening,
): Promise<Session | { readonly taken: number; readonly free: number }> {
  const { headStart = HEAD_START, site, seed, actions } = opening;
  const document = onClock(opening.document, headStart);
  const read = readDocument(document);
  if (!('scenario' in read))
    throw new Error(read.findings.map(({ message }) => message).join('; '));
  const { scenario } = read;
  // Nobody knows what a real client will send.
  await fetchAdmissionCel();
  const live = new LiveRun(
    { scenario, seed, actions },
    await partsOf(scenario.cluster, [scenario, actions]),
  );
  while (!live.advance(headStart));
  const pace = opening.pace(live);
  const follower = site === null ? null : followRun(live, document);
  const token = randomBytes(24).toString('base64url');
  const { onSent, isVerbatim = false } = opening;
  const door = await createDoor({
    live,
    pace,
    token,
    site,
    follower,
    isVerbatim,
    ...(onSent !== undefined && { onSent }),
  });
  const close = async () => {
    pace.close();
    follower?.close();
    await door.close();
  };
  let port = await door.listen(opening.port);
  for (let next = opening.port + 1; port === null; next += 1) port = await door.listen(next);
  if (opening.isStrict && port !== opening.port) {
    await close();
    return { taken: opening.port, free: port };
  }
  const address = `127.0.0.1:${port}`;
  const { certificate } = door;
  return { live, document, port, address, certificate, token, site, close };
}

/**
 * The run's calendar is that of this machine: kubectl tells ages by its own clock. A document that names a date of its
 * own keeps it.
 */
function onClock(document: object, headStart: number): LiveDocument {
  const begun = new Date(Date.now() - headStart / 1_000);
  const start = `${begun.toISOString().slice(0, 19)}Z`;
  return { start, ...document, until: UNTIL };
}

/** What kubectl reads to find a session's cluster. */
export function kubeconfigOf({ address, certificate, token }: Session): string {
  const name = 'orrery';
  const authority = Buffer.from(certificate).toString('base64');
  return stringify({
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [
      {
        name,
        cluster: { server: `https://${address}`, 'certificate-authority-data': authority },
      },
    ],
    users: [{ name: 'admin', user: { token } }],
    contexts: [{ name, context: { cluster: name, user: 'admin' } }],
    'current-context': name,
  });
}
