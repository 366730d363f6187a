/**
 * Reads nodes and pods from the output of `kubectl describe`, as far as scheduling depends on them.
 * The layout is that of describeNode and describePod in k8s.io/kubectl/pkg/describe.
 */

import { toMilliValue, toWholeUnits } from '../../../sim/kube/api/quantity';
import type { KubeObject } from '../../../sim/kube/api/types';
import { isDescriptionStart, splitRows, type TextSegment } from './eventRows';

const DESCRIBED_ANNOTATION = 'orrery/described';
const annotations = { [DESCRIBED_ANNOTATION]: 'true' };

/** Whether the object was read from `kubectl describe`, which leaves fields out. */
export function isDescribed({ metadata }: KubeObject): boolean {
  return metadata.annotations?.[DESCRIBED_ANNOTATION] !== undefined;
}

type Manifest = Readonly<Record<string, unknown>>;

export interface Description {
  readonly line: number;
  /** A line below the header of the Events table. A pod's status is newer than its events. */
  readonly statusLine: number;
  /** The described node or pod; null for other kinds. */
  readonly manifest: Manifest | null;
  /** The pods on a described node, with their requests only. */
  readonly podsOnNode: readonly Manifest[];
  readonly error: string;
  /** Set for a pod whose description says that it has no events. */
  readonly absence?: 'unseen' | 'expired';
}

const OUTPUT_START =
  /^(?: {0,4}Name:[ \t]+\S+ *\n[ \t]*(?:Namespace|Roles?|Labels|Node|Priority):|Events:|(?:NAMESPACE +)?(?:LAST ?SEEN|NAME +READY) | {0,2}(?:Normal|Warning) {2,}[A-Z]|[IWE]\d{4} (?:[\d:.]+ +\d+ [\w.-]+:\d+\]|.*(?:schedul|nodes are)))/gm;
const OUTPUT_END =
  /^(?: {0,4}(?:- )?(?:apiVersion|kind): |(?:items|metadata):|--- *$|[{[] *$|\{"|Error from server)/gm;

/**
 * Separates descriptions, tables and logs from the YAML or JSON around them. In `documents` they are
 * replaced by their line breaks.
 */
export function separateTerminalOutput(text: string) {
  const segments: TextSegment[] = [];
  let documents = '';
  for (let [line, end] = [1, 0]; ; ) {
    OUTPUT_START.lastIndex = end;
    const start = OUTPUT_START.exec(text)?.index;
    const before = text.slice(end, start);
    if (start === undefined) return { documents: documents + before, segments };
    OUTPUT_END.lastIndex = start + 1;
    end = OUTPUT_END.exec(text)?.index ?? text.length;
    const output = text.slice(start, end);
    line += countLineBreaks(before);
    segments.push({ line, text: output });
    line += countLineBreaks(output);
    documents += before + '\n'.repeat(countLineBreaks(output));
  }
}

function countLineBreaks(text: string): number {
  let count = 0;
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) count += 1;
  return count;
}

export function readDescriptions({ line: segmentLine, text }: TextSegment): Description[] {
  const lines = text.replaceAll('\t', '  ').split('\n');
  const starts = [...lines.keys()].filter(
    (i) => /^ {0,4}Name: +\S/.test(lines[i] ?? '') && isDescriptionStart(lines[i + 1] ?? ''),
  );
  return starts.map((firstLine, i) => {
    const own = lines.slice(firstLine, starts[i + 1]).with(0, lines[firstLine]?.trim() ?? '');
    // A selection often starts at the first letter, so the second line has the true indentation.
    const indent = getIndent(own[1] ?? '');
    const fields = parseFields(own, (line) => getIndent(line) <= indent && /^ *[A-Z]/.test(line));
    const isNode = !fields.has('Namespace') && (fields.has('Roles') || fields.has('Capacity'));
    const isPod = fields.has('Containers') && !fields.has('Pod Template');
    const eventsAt = own.findIndex((line) => /^ *Events:/.test(line));
    return {
      line: segmentLine + firstLine,
      statusLine: segmentLine + firstLine + Math.max(0, eventsAt) + 2,
      manifest: null,
      podsOnNode: [],
      error: '',
      ...(isNode ? readNode(fields) : isPod && readPod(fields)),
    };
  });
}

/** For each key, the rest of its line and the lines below it. */
type Fields = ReadonlyMap<string, readonly string[]>;

const getIndent = (line: string) => line.length - line.trimStart().length;

function parseFields(lines: readonly string[], isKeyLine: (line: string) => boolean): Fields {
  const fields = new Map<string, string[]>();
  let current: string[] = [];
  for (const line of lines) {
    const [, key, value = ''] = (isKeyLine(line) && /^([^:]{1,320}):(.*)/.exec(line)) || [];
    if (key === undefined) current.push(line);
    else {
      current = [value];
      if (!fields.has(key.trim())) fields.set(key.trim(), current);
    }
  }
  return fields;
}

function parseNestedFields(lines: readonly string[] = []): Fields {
  const below = lines.slice(1).filter((line) => line.trim() !== '');
  const indent = getIndent(below[0] ?? '');
  return parseFields(below, (line) => getIndent(line) <= indent);
}

function getValues(fields: Fields, key: string): string[] {
  return (fields.get(key) ?? [])
    .map((line) => line.trim())
    .filter((line) => !/^(<none>)?$/.test(line));
}

function getValue(fields: Fields, key: string): string {
  return getValues(fields, key)[0] ?? '';
}

/** Reads `key=value` labels or `key: value` quantities. */
function getPairs(fields: Fields, key: string): Record<string, string> {
  return Object.fromEntries(
    getValues(fields, key).flatMap((line) => {
      const [, name, value = ''] = /^([\w./-]+)(?:=|: *)(\S*)$/.exec(line) ?? [];
      return name === undefined ? [] : [[name, value]];
    }),
  );
}

/** Reads `key=value:Effect op=Exists for 300s`, in which every part is optional. */
export function parseTaint(line: string) {
  const [, key, value, effect] = /^(?!op=)([^=: ]+)?(?:=([^: ]*))?(?::(\w+))?/.exec(line) ?? [];
  return { key, value, effect };
}

export function parseToleration(line: string) {
  const toleration = parseTaint(line);
  // Older releases do not print the operator.
  return { ...toleration, operator: toleration.value ? 'Equal' : 'Exists' };
}

const POD_ROW = /^(\S+) +(\S+) +(\d\S*) \(\d+%\S*\) +\S+ \(\d+%\S*\) +(\d\S*) \(/;

function readNode(fields: Fields): Partial<Description> {
  const name = getValue(fields, 'Name');
  const allocatable = getPairs(fields, fields.has('Allocatable') ? 'Allocatable' : 'Capacity');
  const [, kubeletVersion] =
    /Kubelet Version: +(\S+)/.exec([...fields.values()].flat().join('\n')) ?? [];
  const podLines = getValues(fields, 'Non-terminated Pods');
  const pods = podLines.flatMap((line) => {
    const [, namespace, podName, cpu = '', memory = ''] = POD_ROW.exec(line) ?? [];
    const requests: Record<string, string> = { cpu, memory };
    return podName === undefined ? [] : { namespace, name: podName, requests };
  });
  const totals = getValues(fields, 'Allocated resources').flatMap((line) => {
    const [, resource, amount = ''] = /^([a-z][\w./-]*) +(\d\S*)/.exec(line) ?? [];
    return resource === undefined ? [] : { resource, amount };
  });
  // The table has only CPU and memory, and people shorten it. The totals have everything.
  const unlisted = Object.fromEntries(
    totals.flatMap(({ resource, amount }) => {
      const parse = resource === 'cpu' ? toMilliValue : toWholeUnits;
      const left = pods.reduce(
        (sum, { requests }) => sum - parse(requests[resource]),
        parse(amount),
      );
      return left > 0 ? [[resource, `${left}${resource === 'cpu' ? 'm' : ''}`]] : [];
    }),
  );
  const total = Math.min(1000, Number(/\((\d+) in total\)/.exec(podLines[0] ?? '')?.[1] ?? 0));
  const listedCount = pods.length;
  while (pods.length < Math.max(total, Object.keys(unlisted).length > 0 ? 1 : 0))
    pods.push({ namespace: 'default', name: `${name}-unlisted-${pods.length}`, requests: {} });
  const holder = pods[listedCount] ?? pods[0];
  const isComplete = totals.length > 0 || (podLines.length > 0 && listedCount >= total);
  const error = `Node ${name}: the description is cut off before`;
  if (allocatable.cpu === undefined) return { error: `${error} "Allocatable"` };
  return {
    error: isComplete ? '' : `${error} "Allocated resources"`,
    manifest: {
      kind: 'Node',
      metadata: { name, labels: getPairs(fields, 'Labels'), annotations },
      spec: {
        taints: getValues(fields, 'Taints').map(parseTaint),
        unschedulable: getValue(fields, 'Unschedulable') === 'true',
      },
      status: { allocatable, ...(kubeletVersion && { nodeInfo: { kubeletVersion } }) },
    },
    podsOnNode: pods.map((pod) => ({
      kind: 'Pod',
      metadata: { name: pod.name, namespace: pod.namespace, annotations },
      spec: {
        nodeName: name,
        containers: [pod.requests, ...(pod === holder ? [unlisted] : [])].map((requests, i) => ({
          name: `c${i}`,
          resources: { requests },
        })),
      },
      status: { phase: 'Running' },
    })),
  };
}

function readPod(fields: Fields): Partial<Description> {
  const name = getValue(fields, 'Name');
  const containers = readContainers(fields.get('Containers'));
  if (fields.has('Image') || containers.length === 0)
    return { error: `Pod ${name}: the containers are missing or have lost their indentation` };
  const initContainers = readContainers(fields.get('Init Containers'));
  const phase = getValue(fields, 'Status');
  const claims = getValues(fields, 'Volumes').flatMap(
    (line) => /^ClaimName: +(\S+)/.exec(line)?.[1] ?? [],
  );
  const gates = getValues(fields, 'SchedulingGates');
  const events = splitRows([{ line: 1, text: getValues(fields, 'Events').join('\n') }]);
  const refusals = events
    .filter(({ reason, source }) => reason === 'FailedScheduling' && source !== 'karpenter')
    .sort((a, b) => (a.time ?? -Number.MAX_VALUE) - (b.time ?? -Number.MAX_VALUE));
  const message = refusals.at(-1)?.message.replaceAll('\n', ' ');
  // An unscheduled pod shows `<none>`, and in old releases a slash.
  const nodeName = getValue(fields, 'Node').split('/')[0] || undefined;
  const hasNoEvents = fields.has('Events')
    ? fields.get('Events')?.join('').trim().startsWith('<none>')
    : [...fields.values()].flat().includes('No events.');
  const wasSeen = getValues(fields, 'Conditions').some((line) => line.startsWith('PodScheduled'));
  return {
    ...(hasNoEvents && { absence: wasSeen ? 'expired' : 'unseen' }),
    manifest: {
      kind: 'Pod',
      metadata: {
        name,
        namespace: getValue(fields, 'Namespace'),
        labels: getPairs(fields, 'Labels'),
        annotations,
      },
      spec: {
        nodeName,
        priority: Number(getValue(fields, 'Priority')) || 0,
        containers: containers.map(({ container }) => container),
        initContainers: initContainers.map(({ container }) => container),
        nodeSelector: getPairs(fields, 'Node-Selectors'),
        tolerations: getValues(fields, 'Tolerations').map(parseToleration),
        volumes: claims.map((claimName) => ({
          name: claimName,
          persistentVolumeClaim: { claimName },
        })),
        schedulingGates: gates.length > 0 ? gates.map((gate) => ({ name: gate })) : undefined,
      },
      status: {
        phase: /^(Running|Succeeded|Failed)$/.test(phase) ? phase : 'Pending',
        reason: getValue(fields, 'Reason') || undefined,
        message: getValue(fields, 'Message') || undefined,
        // The description leaves out the condition's message, which repeats the last event.
        conditions:
          message && !nodeName ? [{ type: 'PodScheduled', status: 'False', message }] : [],
        containerStatuses: containers.map(({ status }) => status),
        initContainerStatuses: initContainers.map(({ status }) => status),
      },
    },
  };
}

function readContainers(lines: readonly string[] | undefined) {
  return [...parseNestedFields(lines)].map(([name, below]) => {
    const fields = parseNestedFields(below);
    const [state, reason = ''] = getValues(fields, 'State');
    const waiting = { reason: reason.replace(/^Reason: +/, '') };
    const resources = {
      requests: getPairs(fields, 'Requests'),
      limits: getPairs(fields, 'Limits'),
    };
    return {
      container: { name, image: getValue(fields, 'Image'), resources },
      status: {
        name,
        state:
          state === 'Waiting'
            ? { waiting }
            : state === 'Running'
              ? { running: {} }
              : state
                ? { terminated: {} }
                : {},
      },
    };
  });
}
