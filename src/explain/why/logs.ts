/**
 * Finds the log line in which a program reports its error, and the command that prints that log.
 * Part of the "Why?" diagnosis, whose terms are defined in `finding.ts`.
 */

import { getName } from '../../diagnosis/instances';
import type { Micros } from '../../sim/base/kernel/types';
import { NODE_ENVIRONMENT } from '../../sim/cluster/loaders/terminalLoader';
import type { Pod } from '../../sim/kube/api/types';
import { parseProgramId } from '../../sim/kube/config/topology';
import { findLatestContainer } from '../../sim/nodes/host/containerd';
import type { RuntimeContext } from '../../sim/nodes/host/kubeletContext';
import type { KubeletState, RuntimeContainer } from '../../sim/nodes/host/kubeletTypes';
import { readContainerLog } from '../../sim/nodes/kubelet/runtime/containerLogs';
import { quoteIfNeeded, showObject } from './evidence';
import { getFiles } from './fileChanges';
import type { Scope } from './scope';
import type { Evidence } from './types';

export interface LogLine {
  readonly quote: string;
  readonly evidence: Evidence;
}

const MAX_QUOTE_CHARS = 300;
/** What klog puts before a message: `E0102 03:04:05.678  1 server.go:12] `. */
const KLOG_HEADER = /^.*?\b[IWEF]\d{4} [\d:.]+ +\d+ [\w.-]+:\d+\] /;
/** As many characters of an ID as `crictl ps` prints. */
const SHORT_ID_CHARS = 13;

/** Returns a line's message for quoting, and the part of it that the log contains verbatim. */
export function shortenLogLine(line: string): { readonly quote: string; readonly shows: string } {
  // etcd logs JSON, whose message follows `"msg":`.
  const message = line
    .trim()
    .replace(KLOG_HEADER, '')
    .replace(/^.*"msg":/, '');
  const shows = message.slice(0, MAX_QUOTE_CHARS);
  return { quote: shows === message ? shows : `${shows}…`, shows };
}

/** Whether a line is the simulator's, and not the program's output. */
const isNotice = (line: string): boolean => line.startsWith('Orrery: ');

function toLogLine(line: string, command: string, node: string): LogLine {
  const { quote, shows } = shortenLogLine(line);
  return { quote, evidence: { command, node, shows } };
}

/** Returns the latest matching line of a systemd unit's journal. */
export function findJournalLine(
  { os }: KubeletState,
  unit: string,
  matches: (text: string) => boolean,
  since = 0,
): LogLine | undefined {
  const entry = os?.journal.findLast(
    ({ at, unit: other, text }) => other === unit && at >= since && matches(text),
  );
  return entry && os && toLogLine(entry.text, `journalctl -u ${unit}`, os.name);
}

/**
 * Returns the latest matching line of a container's log. `uid` is the UID of the container's pod.
 */
export function findContainerLine(
  scope: Scope,
  kubelet: KubeletState,
  uid: string,
  { id }: Pick<RuntimeContainer, 'id'>,
  matches: (text: string) => boolean,
): LogLine | undefined {
  const { lines = [] } = readContainerLog(getRuntime(scope, kubelet), uid, id) ?? {};
  const line = lines.findLast(({ text }) => !isNotice(text) && matches(text));
  const command = `crictl logs ${id.slice(0, SHORT_ID_CHARS)}`;
  return line && toLogLine(line.text, command, kubelet.spec.name);
}

/**
 * Returns the latest matching log line of a component's latest process. Returns undefined for a
 * managed component, which runs on no simulated machine.
 */
export function findLogLine(
  scope: Scope,
  entity: string,
  matches: (text: string) => boolean,
): LogLine | undefined {
  const kubelet = scope.getKubelet(parseProgramId(entity)?.node ?? getName(entity));
  if (kubelet?.os === undefined) return undefined;
  const { containers, daemons } = kubelet.os;
  const container = containers.findLast((watched) => watched.entity === entity);
  if (container) return findContainerLine(scope, kubelet, container.uid, container, matches);
  const { owner, startedAt } = daemons.findLast((daemon) => daemon.entity === entity) ?? {};
  if (owner?.kind === 'unit') return findJournalLine(kubelet, owner.unit, matches, startedAt);
  // A program from a shell leaves a log only if its output was sent to a file.
  if (typeof owner?.stderr !== 'object') return undefined;
  const [node, { path }] = [kubelet.spec.name, owner.stderr];
  const line = getFiles(scope, node)[path]?.text?.split('\n').findLast(matches);
  return line === undefined ? undefined : toLogLine(line, `cat ${quoteIfNeeded(path)}`, node);
}

export interface PodLogLine extends LogLine {
  readonly text: string;
  readonly at: Micros;
  readonly container: string;
}

const MAX_READ_LINES = 100;

/**
 * Returns the last lines of each container's latest run, oldest first. Init containers that have
 * succeeded are left out.
 */
export function readPodLog(scope: Scope, pod: Pod): PodLogLine[] {
  return readLogWithNotices(scope, pod).filter(({ text }) => !isNotice(text));
}

/** The group is a command or an option. The notice for a whole unknown program does not match. */
const SKIP_NOTICE = /^Orrery: (.+?) is not simulated(;|$)/;

/** Returns the latest command of a pod that had no effect, because it is not simulated. */
export function findSkippedCommand(scope: Scope, pod: Pod): string | undefined {
  return readLogWithNotices(scope, pod)
    .map(({ text }) => SKIP_NOTICE.exec(text.trimEnd())?.[1])
    .findLast(Boolean);
}

function readLogWithNotices(scope: Scope, pod: Pod): PodLogLine[] {
  const { uid } = pod.metadata;
  const kubelet = scope.getKubelet(pod.spec.nodeName ?? '');
  const runtime = kubelet?.machine.pods.get(uid);
  if (!kubelet || !runtime) return [];
  const { initContainers = [], containers } = pod.spec;
  const unfinished = initContainers.filter(
    ({ name }) =>
      !pod.status.initContainerStatuses?.some(
        (status) => status.name === name && status.state.terminated?.exitCode === 0,
      ),
  );
  const lines = [...unfinished, ...containers].flatMap(({ name }) => {
    const container = findLatestContainer(runtime, name);
    const log = container && readContainerLog(getRuntime(scope, kubelet), uid, container.id);
    const flag = name === containers[0]?.name ? '' : `-c ${name}`;
    return (log?.lines ?? [])
      .slice(-MAX_READ_LINES)
      .filter(({ text }) => text.trim() !== '')
      .map(({ text, at }) => {
        const { quote, shows } = shortenLogLine(text);
        return { text, at, container: name, quote, evidence: showObject('logs', pod, shows, flag) };
      });
  });
  return lines.sort((a, b) => a.at - b.at);
}

function getRuntime({ at }: Scope, state: KubeletState): RuntimeContext {
  return { state, now: at, environment: NODE_ENVIRONMENT };
}
