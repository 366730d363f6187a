/** Before engine 20, `kubectl edit` may have saved a version that the replay numbers differently. */

import type { KubeObject } from '../../../kube/api/types';

interface Edit {
  readonly original: KubeObject;
  readonly document: Readonly<Record<string, unknown>>;
}

/** If the document's version was not found, it counts as an edit of the object as it is now. */
export function rebaseLegacyEdit(edit: Edit, current: KubeObject): Edit {
  const metadata = Object(edit.document.metadata);
  if (edit.original.metadata.resourceVersion === metadata.resourceVersion) return edit;
  const { uid, resourceVersion } = current.metadata;
  return {
    original: current,
    document: { ...edit.document, metadata: { ...metadata, uid, resourceVersion } },
  };
}
