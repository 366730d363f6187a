/** The folder in which each line starts. */

// biome-ignore format: a table
const PODS = [
  { name: 'web-1', phase: 'Running', restarts: 0, nodeName: 'node-a', memory: '128M', image: 'nginx:1.9.1' },
  { name: 'web-10', phase: 'Running', restarts: 12, nodeName: 'node-b', memory: '1G', image: 'nginx:1.27.0' },
  { name: 'db-0', phase: 'Pending', restarts: 0, nodeName: undefined, memory: '512M', image: 'postgres:16' },
  { name: 'web-2', phase: 'Failed', restarts: 3, nodeName: 'node-a', memory: '64K', image: 'nginx:1.27.0' },
  { name: 'cache-0', phase: 'Running', restarts: 3, nodeName: 'node-b', memory: '2G', image: 'redis:7.2' },
];
const HEADER = ['NAME', 'STATUS', 'RESTARTS', 'NODE', 'MEMORY', 'IMAGE'];
const COLUMN_CHARS = 10;

const rows = PODS.map((pod) => Object.values(pod));
const items = PODS.map(({ name, phase, restarts, nodeName, image }) => ({
  metadata: { name, labels: { tier: 'shop', app: name.split('-')[0] } },
  spec: { nodeName, containers: [{ name: 'main', image }] },
  status: { phase, restarts },
}));

function formatTableRow(cells: readonly unknown[]): string {
  const padded = cells.map((cell) => String(cell ?? '<none>').padEnd(COLUMN_CHARS));
  return `${padded.join('').trim()}\n`;
}

export const FILES: Readonly<Record<string, string>> = {
  'pods.txt': [HEADER, ...rows].map(formatTableRow).join(''),
  'pods.csv': rows.map((row) => `${row.join(',')}\n`).join(''),
  'pods.json': `${JSON.stringify({ kind: 'List', items }, null, 4)}\n`,
  'pod.yaml': `# A static pod
kind: Pod
metadata:
  name: web-1
  namespace: $NS

spec:
  containers:
  - command:
    - web
    - --port=8080
    - --data-dir=/var/lib/web
    image: nginx:1.27.0
`,
};
