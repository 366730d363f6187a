import type { Table } from '../../../../../src/sim/control-plane/apiserver/server/table';
import type { KubeList, KubeObject, Status } from '../../../../../src/sim/kube/api/types';

/** Reduces a response to what does not depend on the server's clock, users and revisions. */
export function normalizeReply(method: string, code: number, body: unknown): object {
  const { kind } = body as KubeObject;
  if (code >= 400) return { code, message: (body as Status).message };
  if (method === 'DELETE') return { code, kind };
  if (kind.endsWith('List'))
    return { code, kind, names: (body as KubeList).items.map(({ metadata }) => metadata.name) };
  if (kind === 'Table') {
    const { columnDefinitions, rows } = body as Table;
    const cells = columnDefinitions.map(({ name }, i) => [
      name,
      /^(Age|Created At|Requestor)$| Seen$/.test(name) ? '' : rows[0]?.cells[i],
    ]);
    return { code, cells };
  }
  const { metadata, ...fields } = body as KubeObject & { readonly spec?: object };
  const { username: _name, uid: _uid, groups: _groups, ...spec } = Object(fields.spec);
  const { name, labels, generation } = metadata;
  return JSON.parse(JSON.stringify({ code, name, labels, generation, ...fields, spec }));
}
