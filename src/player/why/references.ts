/**
 * Checks that a referenced object exists, such as a pod's ConfigMap or a claim's StorageClass. Part
 * of the "Why?" diagnosis, whose terms are defined in `finding.ts`.
 */

import { WHY_TEXTS } from '../../explain/why/texts';
import type { KubeObject, Pod } from '../../sim/kube/types';
import { formatNamespaceFlag } from './evidence';
import { flattenFields } from './fieldBlame';
import { type Finding, pickLatest, type Suspects } from './finding';
import { narrowChange, suspectFields } from './objectChanges';
import { escapePattern } from './podSpecs';
import type { Scope } from './scope';

/** The paths of a pod's fields whose value is the name of a ConfigMap or a Secret. */
const CONFIGURATION_FIELD =
  /\.(?:(configMap)(?:KeyRef|Ref)?\.name|(secret)(?:KeyRef|Ref)?\.(?:name|secretName))$/;

/** Returns the IDs of the ConfigMaps and Secrets that a pod reads. */
export function listConfigurations({ metadata, spec }: Pick<Pod, 'metadata' | 'spec'>): string[] {
  const ids = [...flattenFields(spec)].flatMap(([field, name]) => {
    const [, configMap, secret] = CONFIGURATION_FIELD.exec(field) ?? [];
    const kind = configMap ?? secret;
    return kind === undefined ? [] : `${kind.toLowerCase()}/${metadata.namespace}/${name}`;
  });
  return [...new Set(ids)];
}

interface Reference {
  /** The ID of the referenced object. */
  readonly id: string;
  /** The key that is needed in its `data`, if any. */
  readonly key?: string | undefined;
  /** The referring object and its controlling owners. */
  readonly owners: readonly KubeObject[];
}

/** Returns a root cause if the referenced object or key is missing, or null if it exists by now. */
export function checkReference(scope: Scope, { id, key, owners }: Reference): Finding | null {
  const object: (KubeObject & { data?: object }) | undefined = scope.run.get(id);
  if (object !== undefined && (key === undefined || key in (object.data ?? {}))) return null;
  // An ID is `KIND/NAMESPACE/NAME`, or `KIND/NAME` for a cluster-scoped object.
  const [kind = '', ...path] = id.split('/');
  const [name = '', namespace] = path.reverse();
  const command = `kubectl get ${kind} ${name}${formatNamespaceFlag(namespace)}`;
  const missing = object ? (key ?? '') : name;
  // Either the object or its key was removed, or the name that refers to it is wrong.
  const listSuspects = (): Suspects => {
    const removals = suspectFields(scope, [id], new RegExp(`^data\\.${escapePattern(key ?? '')}$`));
    if (removals.length > 0)
      return {
        certain: pickLatest(removals).map((removal) => ({ ...removal, evidence: undefined })),
      };
    const referringChanges = suspectFields(scope, owners).flatMap((change) => {
      const fields = change.changes
        .filter(({ after }) => after === missing)
        .map(({ field }) => escapePattern(field));
      return fields.length === 0 ? [] : narrowChange(change, new RegExp(`^(${fields.join('|')})$`));
    });
    return { certain: pickLatest(referringChanges) };
  };
  return {
    id: `missing:${id}`,
    subject: id,
    text: object
      ? WHY_TEXTS.keyMissing(`${kind}/${name}`, missing)
      : WHY_TEXTS.objectMissing(`${kind}/${name}`),
    evidence: object
      ? { command: `${command} -o yaml`, shows: name }
      : { command, shows: 'not found' },
    listSuspects,
  };
}
