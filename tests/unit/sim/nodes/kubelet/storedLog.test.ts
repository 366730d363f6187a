import { expect, it } from 'vitest';
import {
  EMPTY_LOG,
  renderLog,
  withLines,
  withTemplates,
} from '../../../../../src/sim/nodes/kubelet/runtime/storedLog';

it('a log reads the same whether its templates are filled at once or later', () => {
  const stream = 'stdout';
  const templates = new Array<string>(150).fill('{host}:{port}');
  let [early, late] = [EMPTY_LOG, EMPTY_LOG];
  for (let at = 0; at < 12; at += 1) {
    const lines = templates.map(() => ({ stream, text: `web:${at}\n` }) as const);
    const source = { epoch: 0, at, host: 'web', address: '', version: '' };
    early = withLines(early, at, lines);
    late =
      at === 5
        ? withLines(late, at, lines)
        : withTemplates(late, { stream, templates, source, port: at });
    expect(renderLog(late)).toEqual(renderLog(early));
    expect(late.pending.length).toBeLessThan(4);
  }
  expect(renderLog(late).dropped).toBe(800);
});
