/**
 * Checks whether the user's kubectl can access the cluster, and explains commands that have failed.
 * Part of the "Why?" diagnosis, whose terms are defined in `finding.ts`.
 */

import { listExpected } from '../../diagnosis/components/processes';
import { findRefusedEviction } from '../../diagnosis/drains';
import { listEtcdMembers } from '../../diagnosis/etcd/members';
import { getName } from '../../diagnosis/instances';
import { getObjectId } from '../../sim/cluster/inspection/controller-manager/ownerChain';
import type { FileTree } from '../../sim/kube/component-base/files';
import { loadKubeconfig } from '../../sim/kube/component-base/kubeconfig';
import { API_SERVER_PORT } from '../../sim/kube/config/topology';
import { findCertificate } from '../../sim/machines/install/pki/certificateFiles';
import { parseServerUrl } from '../../sim/nodes/dial/connect';
import type { Daemon } from '../../sim/nodes/host/machineTypes';
import { readTextFile } from '../../sim/nodes/kubelet/runtime/fileSystem';
import { checkRejection } from './admission';
import { listOverloads } from './apiLoad';
import { checkApi } from './apiServers';
import { checkKubeletDenial, checkRoutes } from './bareMachines';
import { readLog } from './changeLog';
import { type Command, findErrorMessage, listCommands, listWarnings } from './commands';
import { checkNamedObjects, checkNamedServices } from './commandTargets';
import { DEPENDENCY_TEXTS } from './dependencyTexts';
import { checkMember, checkQuorum, checkSpace } from './etcd';
import { showObject } from './evidence';
import { blameFile, getFiles, readFiles, suspectFiles, WORKSTATION } from './fileChanges';
import {
  collect,
  createStartSuspect,
  isWrong,
  pickLatest,
  type Suspect,
  type Suspects,
  type WhyFinding,
} from './finding';
import { checkPower } from './machines';
import { checkMissingFile } from './missingFiles';
import { findCuts } from './network';
import { checkKubelet } from './nodes';
import { suspectFields } from './objectChanges';
import { ADMINISTRATOR_DENIAL, findAdministratorDenial, suspectPermissions } from './permissions';
import { checkStartsOf, readFlag } from './programs';
import type { Scope } from './scope';
import { WHY_TEXTS } from './texts';
import { checkTokenOfCommand } from './tokens';
import { checkUnservedKind } from './unservedKinds';

const KUBECTL = 'kubectl/kubectl';
const HOSTS = '/etc/hosts';
const KUBECONFIG = '/root/.kube/config';

/** Returns the machine on which the user's commands run outside of an `ssh` session. */
const getHomeMachine = (scope: Scope) => scope.kube?.controlPlane?.terminal ?? WORKSTATION;

function suspectKubeconfig(scope: Scope, node: string): Suspect[] {
  if (node !== WORKSTATION)
    return suspectFiles(scope, node, (path) => path === KUBECONFIG || path === HOSTS);
  // File writes on the user's own computer are not logged, so the kubeconfig is compared after each
  // command line instead.
  const lineEnds = readLog(scope, 'notes').filter(({ reason }) => reason === 'ended');
  const changes = blameFile(
    scope,
    node,
    KUBECONFIG,
    lineEnds.map(({ id }) => id),
  );
  return changes.filter(({ isRevert }) => !isRevert);
}

/** Checks the user's kubeconfig directly, so that a fault is found before any command fails. */
export function checkKubeconfig(scope: Scope): WhyFinding | null {
  return scope.once('kubeconfig', () => {
    const node = getHomeMachine(scope);
    const fault = findKubeconfigFault(scope, getFiles(scope, node));
    if (fault === null) return null;
    const hasFault = (eventCount: number) =>
      findKubeconfigFault(scope, readFiles(scope, node, eventCount))?.text.en === fault.text.en;
    const listSuspects = (): Suspects => {
      // Only an edit that introduced the fault is blamed. A later edit may have changed another
      // entry.
      const edits = suspectKubeconfig(scope, node).filter(
        ({ event }) => !hasFault(event) && hasFault(event + 1),
      );
      if (edits.length > 0 || !fault.isExpired) return { certain: pickLatest(edits) };
      return { certain: [createStartSuspect(KUBECTL, WHY_TEXTS.certificatesExpired())] };
    };
    const { text, quote } = fault;
    const evidence = node === WORKSTATION ? undefined : showKubeconfigFault(node, fault);
    return { id: 'kubeconfig', subject: KUBECTL, text, quote, evidence, listSuspects };
  });
}

function showKubeconfigFault(
  node: string,
  { host, server }: KubeconfigFault,
): WhyFinding['evidence'] {
  if (host) return { command: `grep ${host} ${HOSTS}`, node, shows: host };
  return server ? { command: 'kubectl config view', node, shows: server } : undefined;
}

interface KubeconfigFault extends Pick<WhyFinding, 'text' | 'quote'> {
  readonly isExpired?: true;
  /** The server's name, set only if /etc/hosts gives it a wrong address. */
  readonly host?: string;
  /** The server's URL, set only if it is wrong. */
  readonly server?: string;
}

/**
 * Validates the kubeconfig in `files`, which may be an earlier version, against the current
 * cluster.
 */
function findKubeconfigFault(scope: Scope, files: FileTree): KubeconfigFault | null {
  const { controlPlane, epoch = 0 } = scope.kube ?? {};
  if (controlPlane === undefined || controlPlane.isEmpty) return null;
  const config = loadKubeconfig(
    KUBECONFIG,
    (path) => readTextFile(files, path) ?? new Error(`open ${path}: no such file or directory`),
  );
  if (config instanceof Error)
    return { text: WHY_TEXTS.kubeconfigInvalid(), quote: config.message };
  if ((findCertificate(config.certificate)?.notAfter ?? Infinity) <= epoch + scope.at)
    return { text: WHY_TEXTS.kubeconfigExpired(), isExpired: true };
  const { server } = config;
  const { host = '', port } = parseServerUrl(server) ?? {};
  const address = findMisleadingAddress(scope, files, host);
  if (address) return { text: DEPENDENCY_TEXTS.nameMisleads(host, address), host };
  const hosts = [
    controlPlane.endpoint,
    ...controlPlane.machines.flatMap(({ name, address }) => [name, address]),
  ];
  const isKnownHost =
    hosts.includes(host) || /^(127\.|localhost$)/.test(host) || files[HOSTS]?.text?.includes(host);
  const isServed = (entity: string) =>
    Object(scope.getState(entity)).hosting?.listener.port === port;
  const isKnownPort = port === API_SERVER_PORT || listExpected(scope, 'apiserver').some(isServed);
  return isKnownHost && isKnownPort
    ? null
    : { text: WHY_TEXTS.kubeconfigMisdirected(server), server };
}

/** Returns the address that /etc/hosts gives a name, if it is that of a machine without an API server. */
function findMisleadingAddress(scope: Scope, files: FileTree, host: string): string | undefined {
  const rows = (files[HOSTS]?.text ?? '')
    .split('\n')
    .map((row) => row.replace(/#.*/, '').trim().split(/\s+/));
  const addresses = rows.filter((words) => words.includes(host, 1)).map(([address]) => address);
  const servers = listExpected(scope, 'apiserver');
  const workers = scope
    .listKubelets()
    .filter(({ spec }) => !servers.some((server) => server.endsWith(`-${spec.name}`)));
  return addresses.every((address) => workers.some((worker) => worker.address === address))
    ? addresses[0]
    : undefined;
}

/**
 * Matches options that select another identity or server. A command with one may be meant to fail.
 */
const ACCESS_OVERRIDE = /--(as|token|user|context|kubeconfig|server)\b|KUBECONFIG=/;
/** Matches the errors of kubectl and etcdctl for a server that cannot be reached or used. */
const CONNECTION_ERROR =
  /connection (to the server|refused)|Unable to connect|must be logged in|provide credentials|error loading config|context was not found|deadline exceeded|[tT]imeout|etcdserver:|timed out|no leader|EOF/;

const OVERLOAD_ERROR = /too many requests|[tT]imeout|deadline exceeded/;

/** Returns a finding if a change has taken away the administrator's own rights. */
export function checkAdministrator(scope: Scope): WhyFinding | null {
  const denial = findAdministratorDenial(scope);
  if (denial === null || suspectPermissions(scope, denial).length === 0) return null;
  const rejection = { message: ADMINISTRATOR_DENIAL, namespace: undefined, owners: [] };
  return checkRejection(scope, { ...rejection, triedAt: null });
}

/** Errors of the API server's call to a kubelet, whose port is 10250 unless it was changed. */
const KUBELET_ERROR = /:1025\d|resource=nodes|error dialing backend|provide credentials \( pods/;

/**
 * Explains the user's latest `kubectl logs`, `exec`, `port-forward` or `attach`, if it failed
 * because the API server could not use a kubelet. Only these commands reveal such a fault.
 */
export function checkKubeletRequest(scope: Scope): WhyFinding | null {
  const command = listCommands(scope).findLast(
    ({ line }) => /\b(logs|exec|port-forward|attach)\b/.test(line) && /\b(k|kubectl)\b/.test(line),
  );
  if (!command?.failed || !KUBELET_ERROR.test(command.error)) return null;
  // The failure is out of date if a machine, the cluster or a role may have been changed since.
  const isLater = ({ at }: { readonly at: number }) => at > (command.endedAt ?? 0);
  const isRepair = ({ reason }: { readonly reason: string }) =>
    /^(unitChanged|powerChanged|filesChanged)$/.test(reason);
  const mayBeRepaired =
    readLog(scope, 'notes').filter(isLater).some(isRepair) ||
    readLog(scope, 'deliveries').some(
      (event) => isLater(event) && !event.to.startsWith('kubectl/'),
    ) ||
    listCommands(scope).some(({ since, line }) => isLater({ at: since }) && /role/i.test(line));
  return mayBeRepaired ? null : checkCommand(scope, command);
}

const MAX_QUOTED_WARNINGS = 3;

/** Explains a failed command. `scope` should be the moment at which the command ended. */
export function checkCommand(scope: Scope, command: Command): WhyFinding {
  const message = command.error.trim();
  const finding = {
    id: `command:${command.since}`,
    subject: KUBECTL,
    text: WHY_TEXTS.commandFailed(command.line),
    typedAt: command.since,
    quote: findErrorMessage(command),
  };
  // Temporary findings are dropped, except an API that is still starting, which does explain a
  // failed command.
  const causes = collect(
    checkMissingFile(scope, command),
    checkUnservedKind(scope, command),
    ...listCommandCauses(scope, command, message),
  ).filter((cause) => cause.id === 'api' || isWrong(cause));
  if (causes.length > 0) return { ...finding, causes };
  // No check explains the error, so a warning before it may.
  const lines = new Set([...listWarnings(command).slice(-MAX_QUOTED_WARNINGS), finding.quote]);
  return { ...finding, quote: [...lines].join('\n'), listSuspects: () => ({}) };
}

/** Chooses the checks that may explain a failed command, by its tool and its error. */
function listCommandCauses(
  scope: Scope,
  command: Command,
  message: string,
): (WhyFinding | null | false)[] {
  const { line, location } = command;
  const [, sshHost] = /\bssh (?:\S+@)?([\w.-]+)/.exec(line) ?? [];
  if (sshHost && /^ssh: /m.test(message))
    return [
      checkPower(scope, sshHost),
      ...(location?.node ? findCuts(scope, `kubelet/${location.node}`, `kubelet/${sshHost}`) : []),
    ];
  if (command.member !== undefined || /\betcdctl\b/.test(line))
    return CONNECTION_ERROR.test(message)
      ? checkEtcdCall(scope, `${command.member ?? line} ${message}`)
      : [];
  if (scope.kube === null) return [];
  const [, namespace = 'default'] = /(?:-n|--namespace)[ =](\S+)/.exec(line) ?? [];
  // An error that names port 10250 is from the API server's call to a kubelet.
  const [, address] = /(?:https:\/\/|dial tcp )([\w.-]+):10250/.exec(message) ?? [];
  const kubelet = scope
    .listKubelets()
    .find((candidate) => candidate.address === address || candidate.spec.name === address);
  if (kubelet) return [checkKubelet(scope, kubelet.spec.name)];
  const denial =
    checkKubeletDenial(scope, message) ?? checkTokenOfCommand(scope, line, message, namespace);
  if (denial) return [denial];
  const objectFindings = checkNamedObjects(scope, line, message, namespace);
  if (objectFindings.some(isWrong) || message.includes('timed out waiting')) return objectFindings;
  if (/\b(curl|wget|nc|nslookup|dig)\b/.test(line)) {
    const routes = /timed out/.test(message)
      ? checkRoutes(scope, sshHost ?? location?.node ?? '')
      : [];
    const isForApi = scope.kube.controlPlane?.isBare && line.includes(`:${API_SERVER_PORT}`);
    return [
      ...checkNamedServices(scope, line, message, namespace),
      ...routes,
      isForApi ? checkApi(scope) : null,
    ];
  }
  if (/disruption budget/.test(message)) return [checkBudget(scope, message)];
  if (/webhook|[Ff]orbidden|denied/.test(message)) {
    const rejection = checkRejection(scope, { message, namespace, owners: [], triedAt: null });
    if (rejection) return [rejection];
  }
  const overloads = OVERLOAD_ERROR.test(message) ? listOverloads(scope) : [];
  if (overloads.length > 0) return overloads;
  // In a cluster that is built by hand there is no default kubeconfig, so a flag such as
  // `--kubeconfig` does not suggest that the command was meant to fail.
  const overridesAccess = ACCESS_OVERRIDE.test(line) && !scope.kube.controlPlane?.isBare;
  if (!CONNECTION_ERROR.test(message) || overridesAccess) return [];
  const isAtHome = (location?.node ?? WORKSTATION) === getHomeMachine(scope);
  return [isAtHome && checkKubeconfig(scope), checkApi(scope)];
}

/** Checks etcd as a whole, and then the members that `message` names. */
function checkEtcdCall(scope: Scope, message: string): (WhyFinding | null)[] {
  if (/space exceeded/.test(message)) return [checkSpace(scope)];
  const members = listEtcdMembers(scope).filter((member) => message.includes(getName(member)));
  const quorum = checkQuorum(scope);
  if (quorum) return [quorum];
  const ports: string[] = message.match(/:\d{4,5}\b/g) ?? [];
  const wouldServe = ({ argv }: Daemon) =>
    ports.some((port) => readFlag(argv, 'listen-client-urls')?.includes(port));
  return [
    ...members.map((member) => checkMember(scope, member)),
    ...checkStartsOf(scope, 'etcd', wouldServe),
  ];
}

/** Finds the PodDisruptionBudget that has refused an eviction. */
function checkBudget(scope: Scope, message: string): WhyFinding | null {
  const budget = findRefusedEviction(scope, message)?.budget;
  if (budget === undefined) return null;
  const subject = getObjectId(budget);
  return {
    id: `policy:${subject}`,
    subject,
    text: WHY_TEXTS.policyRejects(budget.kind, budget.metadata.name),
    evidence: showObject('get', budget, 'ALLOWED DISRUPTIONS'),
    listSuspects: () => ({ certain: pickLatest(suspectFields(scope, [budget], /^spec/)) }),
  };
}
