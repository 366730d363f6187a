import type { KubeObject } from '../../../kube/api/types';
import { column, NAME_COLUMN } from './columns';
import { defineKind } from './kind';

export interface ComponentStatus extends KubeObject {
  readonly conditions: readonly [
    { readonly type: 'Healthy'; readonly status: 'True' | 'False'; readonly message: string },
  ];
}

export const componentStatusKind = defineKind({
  apiVersion: 'v1',
  kind: 'ComponentStatus',
  resource: 'componentstatuses',
  isNamespaced: false,
  shortNames: ['cs'],
  subresources: [],
  verbs: ['get', 'list'],
  columns: [
    NAME_COLUMN,
    column<ComponentStatus>('Status', ({ conditions }) =>
      conditions[0].status === 'True' ? 'Healthy' : 'Unhealthy',
    ),
    column<ComponentStatus>('Message', ({ conditions }) => conditions[0].message),
    column('Error', () => ''),
  ],
});
