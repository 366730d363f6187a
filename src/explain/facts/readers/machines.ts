/** Reads what happens on the machines of a kubeadm cluster. */

import { findControlPlaneName } from '../../../sim/kube/config/topology';
import type { MachineNotes } from '../../../sim/nodes/host/machineTypes';
import { isSystemName } from '../../podNames';
import type { FactOf, NoteReader, NoteReaders, ReaderContext } from '../reader';
import { getName } from './parties';

/** `process` is the component's entity, or else the ID of the pod or the process. */
export type MachineFact =
  | FactOf<'filesChanged' | 'poweredOff'>
  | FactOf<
      'manifestAdded' | 'manifestChanged' | 'manifestRemoved' | 'manifestInvalid',
      { process: string; file: string; message: string }
    >
  | FactOf<'containerStarted' | 'containerReady' | 'containerStopped', { process: string }>
  | FactOf<'containerExited', { process: string; container: string; message: string }>
  | FactOf<'containerBackOff', { process: string; seconds: number; message: string }>
  | FactOf<'unitStarted' | 'unitStopped' | 'unitFailed', { message: string }>
  | FactOf<'daemonStarted', { process: string }>
  | FactOf<'daemonStopped' | 'daemonFailed', { process: string; message: string }>;

/** Also matches `staticPodReplaced`, which sums up several of them. */
const MACHINE_KIND = /^(filesChanged|poweredOff|(manifest|container|unit|daemon|staticPod)[A-Z])/;

/** Within this time, the first start of a unit or a static pod is no news. */
const BOOT_MICROS = 5_000_000;
/** Nor, within this time, is the first start of CoreDNS and the DaemonSets. */
const ADDON_BOOT_MICROS = 40_000_000;

/** What programs write on their own account. */
export const CACHE_PATH = /\/\.kube\/cache|^\/var\/lib\/apt|\/random-seed$/;

/** It would fill the line. */
const KLOG_HEADER = /^[IWEF]\d{4} [^\]]*\] /;

/** The error of a structured line, or else the line. */
function getReason(line: string): string {
  const quoted = /(?: err=|"error":)"(.*)"}?$/.exec(line)?.[1];
  return quoted?.replaceAll('\\"', '"') ?? line.replace(KLOG_HEADER, '');
}

type ContainerNote = MachineNotes['containerReady'];

const byKubelet = ({ container }: ContainerNote) => ({ actor: 'kubelet', names: [container] });

const getProcess = ({ pod, entity }: Pick<ContainerNote, 'pod' | 'entity'>) =>
  entity || `pod/${pod}`;

function readContainer(kind: 'containerStarted' | 'containerReady' | 'containerStopped') {
  return (note: ContainerNote): MachineFact => ({
    kind,
    ...byKubelet(note),
    values: { process: getProcess(note) },
  });
}

const MANIFEST_KINDS = {
  added: 'manifestAdded',
  changed: 'manifestChanged',
  removed: 'manifestRemoved',
  invalid: 'manifestInvalid',
} as const;
const UNIT_KINDS = {
  active: 'unitStarted',
  inactive: 'unitStopped',
  activating: 'unitFailed',
} as const;

const FACT_READERS: {
  readonly [R in keyof MachineNotes]: (note: MachineNotes[R], node: string) => MachineFact | null;
} = {
  filesChanged({ paths }) {
    // A folder changes with the files in it.
    const isParent = (path: string) => paths.some((other) => other.startsWith(`${path}/`));
    const names = paths.filter((path) => !CACHE_PATH.test(path) && !isParent(path)).map(getName);
    return names.length === 0 ? null : { kind: 'filesChanged', actor: 'shell', names };
  },
  manifestSeen: ({ change, file, error, pod, entity }) => ({
    kind: MANIFEST_KINDS[change],
    actor: 'kubelet',
    names: [getName(file)],
    values: { file, message: error.replace(`${file}: `, ''), process: getProcess({ pod, entity }) },
  }),
  containerStarted: readContainer('containerStarted'),
  containerReady: readContainer('containerReady'),
  containerStopped: readContainer('containerStopped'),
  containerExited: (note) => ({
    kind: 'containerExited',
    ...byKubelet(note),
    values: {
      process: getProcess(note),
      container: note.container,
      message: note.lastLine.replace(KLOG_HEADER, '') || `exit code ${note.exitCode}`,
    },
  }),
  containerBackOff: (note) => ({
    kind: 'containerBackOff',
    ...byKubelet(note),
    values: { process: getProcess(note), seconds: note.seconds, message: 'CrashLoopBackOff' },
  }),
  unitChanged: ({ unit, state, error }) => ({
    kind:
      error === '' && state === 'activating'
        ? 'unitStopped'
        : error
          ? 'unitFailed'
          : UNIT_KINDS[state],
    actor: 'systemd',
    names: [unit],
    values: { message: error },
  }),
  processStarted: ({ program, entity }) => ({
    kind: 'daemonStarted',
    actor: 'shell',
    names: [program],
    values: { process: entity },
  }),
  processEnded: ({ program, entity, pid, lastLine }) => ({
    kind: lastLine === '' ? 'daemonStopped' : 'daemonFailed',
    actor: lastLine === '' ? 'shell' : `program/${program}`,
    names: [program],
    values: { process: entity || `process/${pid}`, message: getReason(lastLine) },
  }),
  powerChanged: ({ isOn }, node) =>
    isOn ? null : { kind: 'poweredOff', actor: `machine/${node}` },
};

function isWorthReporting({ kind, node, names, values }: MachineFact, ctx: ReaderContext): boolean {
  // A DaemonSet's pod is told like any other, and a power loss is not the kubelet's doing.
  if (names?.[0] === 'kube-proxy') return false;
  if (kind === 'containerStopped')
    return ctx.event.notes.every(({ reason }) => reason !== 'powerChanged');
  if (kind.startsWith('manifest')) {
    // The kubelet drops the pod of a broken file, but the file is still there.
    const wasInvalid = ctx.get(`manifest ${node} ${names}`)?.kind === 'manifestInvalid';
    ctx.set(`manifest ${node} ${names}`, { kind });
    if (wasInvalid && kind === 'manifestRemoved') return false;
  }
  if (kind === 'containerReady') return ctx.get(`started ${values?.process}`) !== undefined;
  if (/^(manifestAdded|containerStarted|unitStarted)$/.test(kind)) {
    const isFirst = ctx.set(`${kind} ${node} ${names}`, {});
    const bootMicros = String(values?.process).startsWith('cloud/')
      ? ADDON_BOOT_MICROS
      : BOOT_MICROS;
    const isChanged = ctx.get(`changed ${node}`) !== undefined;
    if (isFirst && ctx.event.at < bootMicros && !isChanged) return false;
  }
  if (kind === 'containerStarted') ctx.set(`started ${values?.process}`, {});
  if (kind === 'filesChanged') ctx.set(`changed ${node}`, {});
  // Both are tried again every few seconds, which is news only after another action.
  if (kind !== 'unitFailed' && kind !== 'manifestInvalid') return true;
  return ctx.set(`${kind} ${node} ${names}`, { ...ctx.get('action') });
}

/** crictl talks to the runtime, past the kubelet, so the container ends in the terminal's event. */
function isStoppedByUser({ kind }: MachineFact, { event }: ReaderContext): boolean {
  return (
    kind === 'containerStopped' &&
    event.to.startsWith('kubectl/') &&
    event.notes.every(({ reason }) => reason !== 'manifestSeen')
  );
}

/** The readers by note reason. */
export const MACHINE_READERS: NoteReaders<MachineFact> = Object.fromEntries(
  Object.entries(FACT_READERS).map(([reason, toFact]): [string, NoteReader<MachineFact>] => [
    reason,
    (data, ctx) => {
      const node = String(data.node);
      // A note's reason decides the type of its data.
      const fact = toFact(data as never, node);
      if (fact && isWorthReporting({ ...fact, node }, ctx))
        ctx.report({
          ...fact,
          node,
          ...(isStoppedByUser(fact, ctx) && { actor: 'shell' }),
        });
    },
  ]),
);

export function isMachineFact({ kind }: { readonly kind: string }): boolean {
  return MACHINE_KIND.test(kind);
}

/** On a kubeadm cluster: whether the machine's notes tell a fact better, or it is part of booting. */
export function isSystemRoutine(fact: FactOf<string>, ctx: ReaderContext): boolean {
  const { kind, actor, names, values } = fact;
  if (isMachineFact(fact)) return false;
  if (kind === 'exited') return findControlPlaneName(actor) !== undefined;
  const name = String(names?.[0] ?? values?.name);
  if (!isSystemName(name)) return false;
  return (
    name.startsWith('cloud-') ||
    findControlPlaneName(name) !== undefined ||
    (ctx.event.at < ADDON_BOOT_MICROS && ctx.get('system changed') === undefined)
  );
}
