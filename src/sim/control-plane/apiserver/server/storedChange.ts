import type { KubeObject } from '../../../kube/api/types';
import type { KeyValue } from '../../../kube/etcd-api/types';
import type { CacheChange } from '../types';
import { decodeStoredObject } from './etcdClient';

/**
 * A change in the watch cache's window. It refers to etcd's versions, whose values etcd's log holds
 * anyway, and decodes them only for a watch that resumes. Decoded objects would take as much memory again,
 * for hours of changes that are rarely read.
 */
export class StoredChange implements CacheChange {
  constructor(
    readonly key: string,
    readonly revision: number,
    /** null = deleted. */
    private readonly version: KeyValue | null,
    /** The object itself if its version is not known; null = created. */
    private readonly previous: KeyValue | KubeObject | null,
  ) {}

  get object(): KubeObject | null {
    return this.version && decodeStoredObject(this.version);
  }

  get before(): KubeObject | null {
    const { previous } = this;
    return previous === null || 'metadata' in previous ? previous : decodeStoredObject(previous);
  }

  toJSON(): CacheChange {
    return { key: this.key, revision: this.revision, object: this.object, before: this.before };
  }
}
