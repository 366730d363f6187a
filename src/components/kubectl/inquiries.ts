import type { Deployment, KubeObject } from '../../kube/types';
import { idOf } from '../apiserver/apiChanges';
import { KINDS } from '../apiserver/kinds';
import { storedObjects } from '../apiserver/objects';
import type { Answers, Moment } from '../contract';
import { membersIn, newestStore } from '../etcd/members';
import type { ExportAsk, RehearsalAsk } from './cli/rehearsal';
import { isCalled } from './sim/errands';
import type { KubectlState, Running } from './types';

/** An object as it lies in etcd, and the files into which people have read it. */
export interface CopiesView {
  readonly kind: 'copies';
  /** `deployment/default/web`. */
  readonly id: string;
  readonly type: string;
  readonly name: string;
  /** Empty once it is deleted. */
  readonly stored: Lines;
  /** In the order of their names. */
  readonly copies: readonly Copy[];
}

/** The few fields that one compares, its version first; '' = it is not written there. */
export type Lines = Readonly<Record<string, string>>;

export interface Copy {
  readonly file: string;
  readonly lines: Lines;
  /** As it was before anybody edited it. */
  readonly read: Lines;
  /** null = it has not been sent since it was last written. */
  readonly sent: {
    readonly number: number;
    readonly state: 'waiting' | 'accepted' | 'refused';
    /** Of a refusal: `409 Conflict`, and its message. */
    readonly status: string;
    readonly message: string;
  } | null;
}

/** No lesson asks for it. */
const forEditor = () => import('./cli/rehearsal');

export const answers = {
  kinds: ['kubectl'],
  questions: {
    rehearsal: async (moment: Moment, ask: RehearsalAsk) =>
      (await forEditor()).rehearse(moment, ask),
    exported: async (moment: Moment, ask: ExportAsk) => (await forEditor()).exported(moment, ask),
    fieldTable: async (moment: Moment, _: object) => (await forEditor()).fieldTable(moment),
  },
  scenery(moment, { figure }) {
    const view = figure === 'copies' ? copiesAt(moment) : null;
    return view === null ? [] : [['copies', view] as const];
  },
} satisfies Answers;

/** Of the object that was asked for first; null = none was. */
function copiesAt({ world }: Moment): CopiesView | null {
  // Only runs with Kubernetes have this figure.
  const { commands, files } = (world.entities.get('kubectl/kubectl') as { state: KubectlState })
    .state;
  const named = commands.map(({ order }) => order).find((one) => one.verb === 'save')?.object;
  const kind = KINDS.find(isCalled(named?.type ?? ''));
  if (named === undefined || kind === undefined) return null;
  const id = idOf(kind, named.namespace, named.name);
  const isIt = (one: KubeObject) =>
    one.kind === kind.kind && idOf(kind, one.metadata.namespace ?? '', one.metadata.name) === id;
  const stored = storedObjects(newestStore(membersIn(world))).find(isIt);
  const copies = [...files]
    .filter(([, { read }]) => isIt(read))
    .map(([file, { read, content }]) => ({
      file,
      lines: linesOf(content),
      read: linesOf(read),
      sent: sentBy(
        commands.findLast(
          ({ order, input }) =>
            order.verb === 'replace' && order.file === file && input?.content === content,
        ),
      ),
    }));
  return {
    kind: 'copies',
    id,
    type: kind.kind,
    name: named.name,
    stored: stored === undefined ? {} : linesOf(stored),
    copies,
  };
}

/** An editor may have left anything of it. */
function linesOf(object: object): Lines {
  const { metadata, spec, data } = object as Partial<Deployment> & { readonly data?: Lines };
  const image = spec?.template?.spec?.containers?.[0]?.image;
  const fields = {
    resourceVersion: metadata?.resourceVersion ?? '',
    replicas: spec?.replicas,
    image,
    ...data,
  };
  return Object.fromEntries(
    Object.entries(fields).flatMap(([name, value]) =>
      value === undefined ? [] : [[name, String(value)]],
    ),
  );
}

function sentBy(command: Running | undefined): Copy['sent'] {
  if (command === undefined) return null;
  const { number, endedAt, failed, errors } = command;
  const { status, text = '' } = errors[0] ?? {};
  return {
    number,
    state: endedAt === null ? 'waiting' : failed ? 'refused' : 'accepted',
    status: status ? `${status.code} ${status.reason ?? ''}` : '',
    message: status?.message ?? text,
  };
}
