/** kubectl's query handlers, and the view model of the `copies` figure. */

import { matchKindName } from '../../../clients/kubectl/resourceLookup';
import type { KubectlState, RunningCommand } from '../../../clients/kubectl/types';
import { KINDS } from '../../../control-plane/apiserver/kinds';
import { getNewestStore, listMembers } from '../../../control-plane/etcd/members';
import type { Deployment, KubeObject } from '../../../kube/api/types';
import type { QueryContext, QueryHandlers } from '../../../kube/contract/contract';
import { formatObjectId } from '../apiserver/apiChanges';
import { listStoredObjects } from '../apiserver/objectViews';
import type { DryRunRequest, ExportRequest } from './editorQueries';
import { buildFieldsView } from './fieldsView';

/** An object as stored in etcd, and the local files that it was saved to. */
export interface CopiesView {
  readonly kind: 'copies';
  /** `deployment/default/web`. */
  readonly id: string;
  readonly type: string;
  readonly name: string;
  /** Empty once the object is deleted. */
  readonly stored: ComparedFields;
  /** Sorted by file name. */
  readonly copies: readonly FileCopy[];
}

/**
 * The few fields that the figure compares, resourceVersion first. '' means the field is missing.
 */
export type ComparedFields = Readonly<Record<string, string>>;

export interface FileCopy {
  readonly file: string;
  readonly lines: ComparedFields;
  /** The fields before any edits. */
  readonly read: ComparedFields;
  /** Null if the file has not been sent since it last changed. */
  readonly sent: {
    readonly number: number;
    readonly state: 'waiting' | 'accepted' | 'refused';
    /** For a rejected request, the status (`409 Conflict`) and its message. */
    readonly status: string;
    readonly message: string;
  } | null;
}

/** Loaded lazily, because no lesson uses the editor's queries. */
const loadEditorQueries = () => import('./editorQueries');

export const queryHandlers = {
  kinds: ['kubectl'],
  queries: {
    dryRun: async (context: QueryContext, request: DryRunRequest) =>
      (await loadEditorQueries()).runDryRun(context, request),
    exportedObjects: async (context: QueryContext, request: ExportRequest) =>
      (await loadEditorQueries()).exportObjects(context, request),
    fieldTable: async (context: QueryContext, _: object) =>
      (await loadEditorQueries()).buildFieldTable(context),
  },
  buildFigureViews(context, { figure }) {
    const view =
      (figure === 'copies' && buildCopiesView(context)) ||
      (figure === 'fields' && buildFieldsView(context));
    return view ? [[view.kind, view] as const] : [];
  },
} satisfies QueryHandlers;

/** Builds the view for the first object that was saved to a file; null if none was. */
function buildCopiesView({ world }: QueryContext): CopiesView | null {
  // Only runs with Kubernetes have this figure.
  const { commands, files } = (world.entities.get('kubectl/kubectl') as { state: KubectlState })
    .state;
  const objectSelector = commands
    .map(({ order }) => order)
    .find((candidate) => candidate.verb === 'save')?.object;
  const kind = KINDS.find(matchKindName(objectSelector?.type ?? ''));
  if (objectSelector === undefined || kind === undefined) return null;
  const id = formatObjectId(kind, objectSelector.namespace, objectSelector.name);
  const isSameObject = (candidate: KubeObject) =>
    candidate.kind === kind.kind &&
    formatObjectId(kind, candidate.metadata.namespace ?? '', candidate.metadata.name) === id;
  const stored = listStoredObjects(getNewestStore(listMembers(world))).find(isSameObject);
  const copies = [...files]
    .filter(([, { read }]) => isSameObject(read))
    .map(([file, { read, content }]) => ({
      file,
      lines: getComparedFields(content),
      read: getComparedFields(read),
      sent: getSendStatus(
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
    name: objectSelector.name,
    stored: stored === undefined ? {} : getComparedFields(stored),
    copies,
  };
}

/** An edited file may lack any field. */
function getComparedFields(object: object): ComparedFields {
  const { metadata, spec, data } = object as Partial<Deployment> & {
    readonly data?: ComparedFields;
  };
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

function getSendStatus(command: RunningCommand | undefined): FileCopy['sent'] {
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
