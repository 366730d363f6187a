/** Chooses the pod or workload whose sequence diagram can be exported. */

import { formatSelection } from '../../../store/selection';
import type { State } from '../../../store/store';

const SUBJECT_ID =
  /^(pod|deployment|replicaset|statefulset|daemonset|job|cronjob|replicationcontroller)\/[^/]+\/[^/]+$/;

/** Returns the selected object, or else the first one that the shown command has changed. */
export function findDiagramSubject({ selection, steps }: State): string | undefined {
  const changed = steps.command?.steps.flatMap(({ objects }) => objects) ?? [];
  return [formatSelection(selection) ?? '', ...changed].find((id) => SUBJECT_ID.test(id));
}

/** Returns `deployment/web`, with the namespace unless that is `default`. */
export function formatObjectId(id: string): string {
  const [type, namespace, name] = id.split('/');
  return `${type}/${name}${namespace === 'default' ? '' : ` (${namespace})`}`;
}
