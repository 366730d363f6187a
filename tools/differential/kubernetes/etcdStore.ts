/** Reads and resets the real API server's storage through etcd's JSON gateway. */

interface KeyValue {
  /** In base64, like `value`. */
  readonly key: string;
  readonly value?: string;
  readonly mod_revision: string;
}

const ALL_OBJECTS = { key: btoa('/registry/'), range_end: btoa('/registry0') };
/** Keys that running components renew. A reset leaves them alone. */
const HEARTBEAT_KEY =
  /^\/registry\/(masterleases\/|leases\/(kube-system\/apiserver-|kube-node-lease\/))/;

export class EtcdStore {
  private saved = new Map<string, string | undefined>();
  private savedRevision = 0;

  constructor(private readonly port: number) {}

  /** Remembers the state that `restore` returns to. */
  async save(): Promise<void> {
    const { kvs, revision } = await this.list(false);
    this.saved = new Map(kvs.map(({ key, value }) => [key, value]));
    this.savedRevision = revision;
  }

  /**
   * Returns to the saved state in one transaction, and reports whether anything had changed. Unlike
   * deleting a namespace, this is immediate, ignores finalizers and covers cluster-scoped objects.
   */
  async restore(): Promise<boolean> {
    const { kvs } = await this.list(true);
    const revisions = new Map(kvs.map(({ key, mod_revision }) => [key, Number(mod_revision)]));
    const success = [
      ...kvs.flatMap(({ key }) => (this.saved.has(key) ? [] : { request_delete_range: { key } })),
      ...[...this.saved]
        .filter(([key]) => (revisions.get(key) ?? Number.POSITIVE_INFINITY) > this.savedRevision)
        .map(([key, value]) => ({ request_put: { key, value } })),
    ];
    if (success.length === 0) return false;
    this.savedRevision = Number((await this.call('txn', { success })).header.revision);
    return true;
  }

  async getRevision(): Promise<number> {
    return Number((await this.call('range', { key: ALL_OBJECTS.key })).header.revision);
  }

  async list(isKeysOnly: boolean) {
    const range = { ...ALL_OBJECTS, keys_only: isKeysOnly };
    const { header, kvs = [] } = await this.call('range', range);
    return {
      revision: Number(header.revision),
      kvs: kvs.filter(({ key }) => !HEARTBEAT_KEY.test(atob(key))),
    };
  }

  private async call(method: string, body: object) {
    const url = `http://127.0.0.1:${this.port}/v3/kv/${method}`;
    const response = await fetch(url, { method: 'POST', body: JSON.stringify(body) });
    if (!response.ok) throw new Error(`etcd: ${await response.text()}`);
    return (await response.json()) as { header: { revision: string }; kvs?: KeyValue[] };
  }
}
