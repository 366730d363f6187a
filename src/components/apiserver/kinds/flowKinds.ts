import { hasOtherSpec, kind, withEmptyStatus } from './kind';

export const flowSchemaKind = kind({
  apiVersion: 'flowcontrol.apiserver.k8s.io/v1',
  kind: 'FlowSchema',
  resource: 'flowschemas',
  isNamespaced: false,
  renewed: hasOtherSpec,
  created: withEmptyStatus,
});

export const priorityLevelKind = kind({
  apiVersion: 'flowcontrol.apiserver.k8s.io/v1',
  kind: 'PriorityLevelConfiguration',
  resource: 'prioritylevelconfigurations',
  isNamespaced: false,
  renewed: hasOtherSpec,
  created: withEmptyStatus,
});
