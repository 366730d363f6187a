/**
 * Serves /livez, /readyz and /healthz, with the checks of 1.34.3 (apiserver pkg/server/healthz).
 *
 * Simplified: Post-start hooks finish together, and default objects bypass the pipeline.
 */

import { createRangeRequest } from '../../../kube/etcd-api/keys';
import { PROBE_MICROS } from '../load/prices';
import type { ApiServerState, InFlightRequest, Reply, StageResult } from '../types';
import { type ApiServerContext, callEtcd, cancelEtcdCalls, REGISTRY_PREFIX } from './etcdClient';
import { awaitDelay } from './loopback';
import { getHealthOptions } from './requestOptions';

export const HEALTH_PATH_PATTERN = /^\/(healthz|livez|readyz)(?:\/(.+))?$/;

interface HealthCheck {
  readonly name: string;
  readonly isReadinessOnly?: true;
  /** Returns the check's error; '' = it passes. */
  getError(state: ApiServerState, hasEtcd: boolean): string;
}

export const ETCD_CHECK_ERROR = 'error getting data from etcd: context deadline exceeded';

const pass = () => '';
const checkEtcd: HealthCheck['getError'] = (_state, hasEtcd) => (hasEtcd ? '' : ETCD_CHECK_ERROR);
const checkPostStartHook: HealthCheck['getError'] = ({ isServing }) =>
  isServing ? '' : 'not finished';
const checkInformers: HealthCheck['getError'] = (state) =>
  state.cache.unreadable.some(({ isInitial, step }) => isInitial && step !== 'validate')
    ? 'informers not started yet'
    : '';

/** Here they all finish together, when the server starts to serve. */
const STARTUP_STEPS = `start-apiserver-admission-initializer generic-apiserver-start-informers
  priority-and-fairness-config-consumer priority-and-fairness-filter
  storage-object-count-tracker-hook start-apiextensions-informers start-apiextensions-controllers
  crd-informer-synced start-system-namespaces-controller
  start-cluster-authentication-info-controller start-kube-apiserver-identity-lease-controller
  start-kube-apiserver-identity-lease-garbage-collector start-legacy-token-tracking-controller
  start-service-ip-repair-controllers rbac/bootstrap-roles
  scheduling/bootstrap-system-priority-classes priority-and-fairness-config-producer
  bootstrap-controller start-kubernetes-service-cidr-controller aggregator-reload-proxy-client-cert
  start-kube-aggregator-informers apiservice-status-local-available-controller
  apiservice-status-remote-available-controller apiservice-registration-controller
  apiservice-discovery-controller kube-apiserver-autoregistration autoregister-completion
  apiservice-openapi-controller apiservice-openapiv3-controller`;

const CHECKS: readonly HealthCheck[] = [
  { name: 'ping', getError: pass },
  { name: 'log', getError: pass },
  { name: 'etcd', getError: checkEtcd },
  { name: 'etcd-readiness', isReadinessOnly: true, getError: checkEtcd },
  { name: 'informer-sync', isReadinessOnly: true, getError: checkInformers },
  ...STARTUP_STEPS.split(/\s+/).map((step) => ({
    name: step === 'autoregister-completion' ? step : `poststarthook/${step}`,
    getError: checkPostStartHook,
  })),
  { name: 'shutdown', isReadinessOnly: true, getError: pass },
];

function selectChecks(state: ApiServerState, probe?: string, singleCheck?: string): HealthCheck[] {
  const hasRbac = state.options['authorization-mode'].includes('RBAC');
  return CHECKS.filter(
    ({ name, isReadinessOnly }) =>
      (probe === 'readyz' || !isReadinessOnly) &&
      (singleCheck ?? name) === name &&
      (hasRbac || name !== 'poststarthook/rbac/bootstrap-roles'),
  );
}

export function listHealthPaths(state: ApiServerState): string[] {
  return ['healthz', 'livez', 'readyz'].flatMap((probe) => [
    `/${probe}`,
    ...selectChecks(state, probe).map(({ name }) => `/${probe}/${name}`),
  ]);
}

/** Returns the HTTP status for a kubelet's probe that was authorized. */
export function getProbeStatus(state: ApiServerState, url: string, hasEtcd: boolean): number {
  const [path = '', ...parameters] = url.split(/[?&]/);
  const [, probe, singleCheck] = HEALTH_PATH_PATTERN.exec(path) ?? [];
  const fails = ({ name, getError }: HealthCheck) =>
    getError(state, hasEtcd) !== '' && !parameters.includes(`exclude=${name}`);
  return probe !== undefined && selectChecks(state, probe, singleCheck).some(fails) ? 500 : 200;
}

/** The default of --etcd-healthcheck-timeout and --etcd-readycheck-timeout. */
const ETCD_CHECK_TIMEOUT_MICROS = 2_000_000;

/** A probe needs no seat, but it shares the CPU. With too little of it, its check of etcd times out. */
export function isStarved({ load }: ApiServerState): boolean {
  return load !== undefined && PROBE_MICROS * load.slowdown > ETCD_CHECK_TIMEOUT_MICROS;
}

/** Returns null if the path is not a health endpoint. */
export function serveHealth(ctx: ApiServerContext, inFlight: InFlightRequest): StageResult | null {
  const { info, request } = inFlight;
  const [, probe, singleCheck] = HEALTH_PATH_PATTERN.exec(info.path) ?? [];
  const checks = selectChecks(ctx.state, probe, singleCheck);
  if (probe === undefined || checks.length === 0) return null;
  const { excluded, isVerbose } = getHealthOptions(inFlight);
  const activeChecks = checks.filter(
    ({ name }) => singleCheck !== undefined || !excluded.includes(name),
  );
  if (inFlight.waitCounter === 0 && activeChecks.some(({ getError }) => getError === checkEtcd)) {
    callEtcd(
      ctx,
      createRangeRequest({ key: `${REGISTRY_PREFIX}health`, end: '' }),
      'revision',
      request.id,
    );
    return awaitDelay(ctx, inFlight, ETCD_CHECK_TIMEOUT_MICROS);
  }
  cancelEtcdCalls(ctx, request.id);
  const hasEtcd = inFlight.revision !== null;
  const failed = activeChecks.filter(({ getError }) => getError(ctx.state, hasEtcd) !== '');
  const respond = (body: Reply['body']): StageResult => ({
    event: 'ANSWERED',
    reply: { code: failed.length > 0 ? 500 : 200, body },
  });
  if (failed.length === 0 && (singleCheck !== undefined || !isVerbose)) return respond('ok');
  if (singleCheck !== undefined)
    return respond(`internal server error: ${failed[0]?.getError(ctx.state, hasEtcd)}\n`);
  const lines = checks.map((check) => {
    if (failed.includes(check)) return `[-]${check.name} failed: reason withheld`;
    return `[+]${check.name} ${activeChecks.includes(check) ? 'ok' : 'excluded: ok'}`;
  });
  const unknown = excluded.filter((name) => !checks.some((check) => check.name === name)).sort();
  if (unknown.length > 0)
    lines.push(
      `warn: some health checks cannot be excluded: no matches for "${unknown.join('","')}"`,
    );
  return respond(
    `${lines.join('\n')}\n${probe} check ${failed.length > 0 ? 'failed' : 'passed'}\n`,
  );
}
