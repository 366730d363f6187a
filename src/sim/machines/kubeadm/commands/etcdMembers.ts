/** Adds this node's member to the stacked etcd, and removes it (phases/etcd/local.go, util/etcd). */

import { SECOND } from '../../../base/kernel/time';
import { toMemberId } from '../../../base/network/memberId';
import type { Program } from '../../../clients/kubectl/cli/program';
import type { MemberState } from '../../../control-plane/etcd/types';
import { loadKeyPair, parseCertificates } from '../../../kube/api/pki/certificates';
import { hasChange } from '../../../kube/api/release';
import type { Pod } from '../../../kube/api/types';
import type { ResponseBody } from '../../../kube/etcd-api/messages';
import type { LocalRequest, Membership } from '../../../kube/etcd-api/requests';
import { writeManifest } from '../../install/init/filePhases';
import { ETCD_URLS_ANNOTATION } from '../../install/init/manifests';
import type { ClusterConfiguration } from '../../install/types';
import { checkEtcdHandshake, parseAddress } from '../../programs/etcd/listener';
import { getTime } from '../../tool/machine';
import { inspect } from '../../tool/tool';
import { type Client, type Context, fail, poll, reportStep, request, SYSTEM_PATH } from './command';
import { type NodeContext, toFileContext } from './settings';

type Members = Membership['members'];

interface EtcdClient {
  /** Sends `kv` to each of `urls` (by default, all members) in turn until a member answers. */
  send(kv: LocalRequest, urls?: readonly string[]): Program<Members | Error>;
}

const CLIENT_PORT = 2379;
const DEADLINE_ERROR = 'context deadline exceeded';
const REQUEST_TIMEOUT_MICROS = 2 * SECOND;

/** Creates an etcd client for the URLs in the annotations of the members' mirror pods. */
function* openEtcd(
  ctx: Context,
  client: Client,
  config: ClusterConfiguration,
): Program<EtcdClient> {
  const { io, topology } = ctx;
  const path = `${SYSTEM_PATH}/pods?labelSelector=${encodeURIComponent('component=etcd,tier=control-plane')}`;
  const errorPrefix = 'could not retrieve the list of etcd endpoints';
  const { items } = yield* request<{ items: Pod[] }>(client, errorPrefix, 'GET', path);
  const memberUrls = items.flatMap(
    ({ metadata }) => metadata.annotations?.[ETCD_URLS_ANNOTATION] ?? [],
  );
  if (memberUrls.length === 0) fail(`${errorPrefix}: no etcd pods were found`);
  const read = (name: string) => io.read(`${config.certificatesDir}/etcd/${name}`) ?? '';
  const certificate = loadKeyPair(read('healthcheck-client.crt'), read('healthcheck-client.key'));
  if (certificate instanceof Error) fail(`error creating etcd client: ${certificate.message}`);
  const roots = parseCertificates(read('ca.crt'));
  function* send(kv: LocalRequest, urls: readonly string[] = memberUrls): Program<Members | Error> {
    for (const url of urls) {
      const machine = topology.machines.find(({ address }) => address === parseAddress(url).host);
      const to = toMemberId(machine?.name ?? '');
      const isHandshakeOk = yield* inspect((entities) => {
        const member = entities.get(to)?.state as MemberState | undefined;
        const listener = member?.status === 'stopped' ? null : (member?.config.listener ?? null);
        const tls = { url, roots, certificate: certificate instanceof Error ? null : certificate };
        return checkEtcdHandshake(listener, tls, getTime(io)) === '';
      });
      if (!isHandshakeOk) continue;
      const { body } = yield { kind: 'etcdRequest', to, kv, within: REQUEST_TIMEOUT_MICROS };
      // The next member is asked after a timeout, and after a learner's refusal.
      if (body === 'silence') continue;
      const { error, response } = body as ResponseBody;
      if (error.includes('not supported for learner')) continue;
      if (error !== '') return new Error(error);
      return response?.op === 'members' ? response.members : {};
    }
    return new Error(DEADLINE_ERROR);
  }
  return { send };
}

/** Sends a request again until it succeeds or `seconds` have passed. */
function* retry(ctx: Context, etcd: EtcdClient, kv: LocalRequest, seconds: number) {
  let result = new Error(DEADLINE_ERROR) as Members | Error;
  yield* poll(ctx, seconds, function* () {
    result = yield* etcd.send(kv);
    return !(result instanceof Error);
  });
  return result;
}

const LIST_MEMBERS: LocalRequest = { op: 'members', isLinearizable: true };

export function* checkEtcd(
  ctx: NodeContext,
  client: Client,
  config: ClusterConfiguration,
): Program {
  if (config.externalEtcd) return ctx.print('[check-etcd] Skipping etcd check in external mode');
  ctx.print('[check-etcd] Checking that the etcd cluster is healthy');
  const etcd = yield* openEtcd(ctx, client, config);
  const members = yield* retry(ctx, etcd, LIST_MEMBERS, ctx.timeouts.etcdAPICall);
  if (members instanceof Error) fail(`error syncing endpoints with etcd: ${members.message}`);
  // Newer releases only require a quorum, which the linearizable member list has just proved. Older
  // releases also check each member.
  if (hasChange(ctx.version, 'kubeadmEtcdQuorumCheck')) return;
  for (const { name, address } of ctx.topology.machines) {
    if (!members[name]?.isStarted) continue;
    const url = `https://${address}:${CLIENT_PORT}`;
    const isUp = yield* poll(ctx, ctx.timeouts.etcdAPICall, function* () {
      return !((yield* etcd.send(LIST_MEMBERS, [url])) instanceof Error);
    });
    if (!isUp)
      fail(
        `etcd cluster is not healthy: failed to dial endpoint ${url} with maintenance client: ${DEADLINE_ERROR}`,
      );
  }
}

const JOIN_SECONDS = 40;

/**
 * Adds this node's etcd member. It joins as a non-voting learner and is promoted afterwards, so
 * that a member that fails to start cannot break the quorum.
 */
export function* joinEtcd(ctx: NodeContext, client: Client, config: ClusterConfiguration): Program {
  const { node, topology, timeouts, print } = ctx;
  if (config.externalEtcd) return;
  const etcd = yield* openEtcd(ctx, client, config);
  function* sendOrFail(kv: LocalRequest): Program<Members> {
    const result = yield* retry(ctx, etcd, kv, timeouts.etcdAPICall);
    return result instanceof Error
      ? fail(`error creating local etcd static pod manifest file: ${result.message}`)
      : result;
  }
  // The member may be left from an earlier attempt, in which case it is not added again.
  let members = yield* sendOrFail(LIST_MEMBERS);
  if (!Object.hasOwn(members, node.name))
    members = yield* sendOrFail({
      op: 'memberAdd',
      member: node.name,
      isLearner: true,
      address: node.address,
    });
  print(
    '[etcd] Announced new etcd member joining to the existing etcd cluster',
    '[etcd] Creating static Pod manifest for "etcd"',
  );
  const others = topology.machines.filter(
    ({ name }) => name !== node.name && Object.hasOwn(members, name),
  );
  writeManifest({ ...toFileContext(ctx, config), members: [...others, node] }, 'etcd');
  if (members[node.name]?.isLearner) yield* sendOrFail({ op: 'memberPromote', member: node.name });
  print(
    `[etcd] Waiting for the new etcd member to join the cluster. This can take up to ${JOIN_SECONDS}s`,
  );
  const isUp = yield* poll(ctx, JOIN_SECONDS, function* () {
    return !(
      (yield* etcd.send(LIST_MEMBERS, [`https://${node.address}:${CLIENT_PORT}`])) instanceof Error
    );
  });
  if (!isUp) fail('timeout waiting for etcd cluster to be available');
  yield* reportStep(ctx, 'promoted');
}

/** How long a reset tries to remove its member. The real kubeadm tries for two minutes. */
const REMOVAL_SECONDS = 20;

export function* leaveEtcd(ctx: Context, client: Client, config: ClusterConfiguration): Program {
  const { name } = ctx.machine;
  const etcd = yield* openEtcd(ctx, client, config);
  const members = yield* retry(ctx, etcd, LIST_MEMBERS, REMOVAL_SECONDS);
  if (members instanceof Error) fail(members.message);
  // The last member cannot be removed.
  if (!Object.hasOwn(members, name) || Object.keys(members).length === 1) return;
  const result = yield* retry(ctx, etcd, { op: 'memberRemove', member: name }, REMOVAL_SECONDS);
  if (result instanceof Error) fail(result.message);
  yield* reportStep(ctx, 'left');
}
