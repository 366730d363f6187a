/** The documentation of built-in table columns, which kubectl does not print. */

import { getDescription } from '../../sim/clients/kubectl/cli/descriptions';
import type { Table } from '../../sim/control-plane/apiserver/server/table';
import { parseRequestUrl } from '../../sim/kube/api/requestUrl';
import columns from './columns.json' with { type: 'json' };

/** A column is described by its own text, or by the description of a field, as in `Secret.type`. */
export interface ColumnFacts {
  readonly text?: string;
  readonly field?: string;
  readonly format?: string;
}

/** By resource and then by column. The columns that most kinds share are under ''. */
const COLUMNS: Readonly<Record<string, Readonly<Record<string, ColumnFacts>> | undefined>> =
  columns;

/** Returns any other body than a Table as it is. The API descriptions must have been loaded. */
export function withColumnDescriptions(url: string, body: unknown): unknown {
  const table = body as Table;
  if (table.kind !== 'Table' || !table.apiVersion.startsWith('meta.k8s.io/')) return body;
  const own = COLUMNS[parseRequestUrl(url).target?.resource ?? ''];
  const columnDefinitions = table.columnDefinitions.map((column) => {
    if (column.description !== '') return column;
    const facts = own?.[column.name] ?? COLUMNS['']?.[column.name] ?? {};
    const [type = '', field = ''] = facts.field?.split('.') ?? [];
    const description = facts.text ?? getDescription(type, field);
    return { ...column, format: facts.format ?? column.format, description };
  });
  return { ...table, columnDefinitions };
}
