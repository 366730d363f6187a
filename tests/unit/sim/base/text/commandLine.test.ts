import { expect, test } from 'vitest';
import { getFirstLine } from '../../../../../src/sim/base/text/commandLine';

test.each([
  ['kubectl get pods', 'kubectl get pods'],
  ['\ncat <<EOF\na\nEOF', 'cat <<EOF'],
  ['{\n  systemctl daemon-reload\n  systemctl start etcd\n}', 'systemctl daemon-reload'],
  ['(\n\ncd /tmp\n)', 'cd /tmp'],
  ['{ date; }', '{ date; }'],
  ['{', '{'],
])('the line that names %j is %j', (command, line) => {
  expect(getFirstLine(command)).toBe(line);
});
