/**
 * Generates the descriptions and formats of table columns. A description that is also that of an
 * API field is written as the field's name.
 *
 * npx tsx tools/codegen/tableColumns.ts
 *
 * It starts a real API server, as the differential test does.
 */
import { writeFileSync } from 'node:fs';
import type { ColumnFacts } from '../../src/cli/serve/columnDescriptions.ts';
import { KINDS } from '../../src/sim/control-plane/apiserver/kinds/index.ts';
import type { Table } from '../../src/sim/control-plane/apiserver/server/table.ts';
import { buildApiPath } from '../../src/sim/kube/api/api.ts';
import { API_DESCRIPTIONS } from '../build/descriptions/apiDescriptions.ts';
import { startControlPlane } from '../differential/kubernetes/controlPlane.ts';
import { Programs } from '../differential/programs.ts';

const OUTPUT_FILE = 'src/cli/serve/columns.json';
const SHARED_COLUMNS = ['Name', 'Age', 'Created At', 'Containers', 'Images'];

const fieldsByText = new Map(
  Object.entries(API_DESCRIPTIONS).flatMap(([type, texts]) =>
    Object.entries(texts).map(([field, text]) => [text, `${type}.${field}`] as const),
  ),
);

const shared: Record<string, ColumnFacts> = {};
/** By resource and column. The columns that most resources share are under the empty key. */
const output: Record<string, Record<string, ColumnFacts>> = { '': shared };
const programs = new Programs();
try {
  const { client } = await startControlPlane(programs);
  const headers = { accept: 'application/json;as=Table;v=v1;g=meta.k8s.io' };
  for (const kind of KINDS.filter(({ isQuestion }) => !isQuestion)) {
    const path = buildApiPath(kind, {});
    const table = (await client.require({ method: 'GET', path, headers })) as Table;
    for (const { name, description, format } of table.columnDefinitions) {
      const field = description && fieldsByText.get(description);
      const facts = {
        ...(field ? { field } : { text: description }),
        ...(format !== (name === 'Name' ? 'name' : '') && { format }),
      };
      if (SHARED_COLUMNS.includes(name)) shared[name] ??= facts;
      if (JSON.stringify(shared[name]) !== JSON.stringify(facts))
        output[kind.resource] = { ...output[kind.resource], [name]: facts };
    }
  }
} finally {
  await programs.stop();
}
const lines = Object.entries(output).map(([key, value]) => `  "${key}": ${JSON.stringify(value)}`);
writeFileSync(OUTPUT_FILE, `{\n${lines.join(',\n')}\n}\n`);
