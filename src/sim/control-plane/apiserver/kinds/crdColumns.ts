/** The columns of `kubectl get crd` (apiextensions-apiserver, registry/customresourcedefinition). */

import type { Condition, KubeObject } from '../../../kube/api/types';
import { type Column, CREATED_AT_COLUMN, column, NAME_COLUMN, wideColumn } from './columns';

/** The fields of a CustomResourceDefinition that the columns show. */
interface Definition extends KubeObject {
  readonly spec: {
    readonly group: string;
    readonly scope: string;
    readonly names: { readonly kind: string; readonly shortNames?: readonly string[] };
    readonly versions: readonly {
      readonly name: string;
      readonly served?: boolean;
      readonly storage?: boolean;
    }[];
  };
  readonly status: { readonly conditions?: readonly Condition[] | null };
}

function formatServedVersions({ spec }: Definition): string {
  return spec.versions
    .filter(({ served }) => served)
    .map(({ name, storage }) => (storage ? `${name}(storage)` : name))
    .sort()
    .join(',');
}

function isEstablished({ status: { conditions } }: Definition): boolean {
  return (conditions ?? []).some(({ type, status }) => type === 'Established' && status === 'True');
}

/**
 * The entry of releaseChanges.ts for the Kubernetes release that added the columns marked with
 * `since`. Earlier releases do not print those columns.
 */
const since = 'crdColumns';

export const CRD_COLUMNS: readonly Column[] = [
  NAME_COLUMN,
  { ...column<Definition>('Scope', ({ spec }) => spec.scope), since },
  { ...column('Versions', formatServedVersions), since },
  CREATED_AT_COLUMN,
  { ...wideColumn<Definition>('Group', ({ spec }) => spec.group), since },
  { ...wideColumn<Definition>('Kind', ({ spec }) => spec.names.kind), since },
  {
    ...wideColumn<Definition>('ShortNames', ({ spec }) => spec.names.shortNames?.join(',') ?? ''),
    since,
  },
  { ...wideColumn('Established', isEstablished), type: 'boolean', since },
];
