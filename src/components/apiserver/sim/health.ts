import { plainRange } from '../../etcd/mvcc/keys';
import type { ApiServerState, InFlight, Reply, Verdict } from '../types';
import { askEtcd, dropCalls, REGISTRY, type ServerTurn } from './etcd';
import { sleep } from './loopback';

/** /livez, /readyz and /healthz with those of their checks that can fail here (apiserver pkg/server/healthz). */

export const HEALTH = /^\/(healthz|livez|readyz)(?:\/(.+))?$/;

interface Check {
  readonly name: string;
  readonly isOfReadiness?: true;
  /** '' = it passes. */
  fault(state: ApiServerState, flight: InFlight): string;
}

const ofEtcd: Check['fault'] = (_state, { revision }) =>
  revision === null ? 'error getting data from etcd: context deadline exceeded' : '';
const ofStart: Check['fault'] = ({ isServing }) => (isServing ? '' : 'not finished');

const CHECKS: readonly Check[] = [
  { name: 'ping', fault: () => '' },
  { name: 'etcd', fault: ofEtcd },
  { name: 'etcd-readiness', isOfReadiness: true, fault: ofEtcd },
  { name: 'poststarthook/rbac/bootstrap-roles', fault: ofStart },
  { name: 'poststarthook/scheduling/bootstrap-system-priority-classes', fault: ofStart },
  { name: 'poststarthook/priority-and-fairness-config-producer', fault: ofStart },
];

/** --etcd-healthcheck-timeout, --etcd-readycheck-timeout. */
const PATIENCE = 2_000_000;

/** null = the path is none of these. */
export function health(turn: ServerTurn, flight: InFlight): Verdict | null {
  const { info, request } = flight;
  const [, probe, only] = HEALTH.exec(info.path) ?? [];
  const checks = CHECKS.filter(
    ({ name, isOfReadiness }) => (probe === 'readyz' || !isOfReadiness) && (only ?? name) === name,
  );
  if (probe === undefined || checks.length === 0) return null;
  const excluded = [...request.path.matchAll(/[?&]exclude=([^&]*)/g)].map(([, name = '']) => name);
  const asked = checks.filter(({ name }) => only !== undefined || !excluded.includes(name));
  if (flight.waits === 0 && asked.some(({ fault }) => fault === ofEtcd)) {
    askEtcd(turn, plainRange({ key: `${REGISTRY}health`, end: '' }), 'revision', request.id);
    return sleep(turn, flight, PATIENCE);
  }
  dropCalls(turn, request.id);
  const failed = asked.filter(({ fault }) => fault(turn.state, flight) !== '');
  const answer = (body: Reply['body']): Verdict => ({
    event: 'ANSWERED',
    reply: { code: failed.length > 0 ? 500 : 200, body },
  });
  if (failed.length === 0 && (only !== undefined || !('verbose' in info.query)))
    return answer('ok');
  if (only !== undefined)
    return answer(`internal server error: ${failed[0]?.fault(turn.state, flight)}\n`);
  const lines = checks.map((one) => {
    if (failed.includes(one)) return `[-]${one.name} failed: reason withheld`;
    return `[+]${one.name} ${asked.includes(one) ? 'ok' : 'excluded: ok'}`;
  });
  const unknown = excluded.filter((name) => !checks.some((one) => one.name === name)).sort();
  if (unknown.length > 0)
    lines.push(
      `warn: some health checks cannot be excluded: no matches for "${unknown.join('","')}"`,
    );
  return answer(`${lines.join('\n')}\n${probe} check ${failed.length > 0 ? 'failed' : 'passed'}\n`);
}
