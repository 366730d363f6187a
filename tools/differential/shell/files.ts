/** The folder in which each line starts. */

const PODS = [
  ['web-1', 'Running', 0, 'node-a', '128M', 'nginx:1.9.1'],
  ['web-10', 'Running', 12, 'node-b', '1G', 'nginx:1.27.0'],
  ['db-0', 'Pending', 0, undefined, '512M', 'postgres:16'],
  ['web-2', 'Failed', 3, 'node-a', '64K', 'nginx:1.27.0'],
  ['cache-0', 'Running', 3, 'node-b', '2G', 'redis:7.2'],
] as const;

const items = PODS.map(([name, phase, restarts, nodeName, , image]) => ({
  metadata: { name, labels: { tier: 'shop', app: name.split('-')[0] } },
  spec: { nodeName, containers: [{ name: 'main', image }] },
  status: { phase, restarts },
}));
const rows = [['NAME', 'STATUS', 'RESTARTS', 'NODE', 'MEMORY', 'IMAGE'], ...PODS];

export const FILES: Readonly<Record<string, string>> = {
  'pods.txt': rows
    .map(
      (row) =>
        `${row
          .map((cell) => `${cell ?? '<none>'}`.padEnd(10))
          .join('')
          .trim()}\n`,
    )
    .join(''),
  'pods.csv': PODS.map((row) => `${row.join(',')}\n`).join(''),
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
