import * as v from 'valibot';
import type { KubectlBody } from '../sim/clients/kubectl/types';
import type { StreamInput } from '../sim/kube/api/podStreams';
import { defineAction } from './definition';

const linesSchema = v.pipe(v.string('write whole lines'), v.maxLength(4_000_000));
const editSchema = v.strictObject({
  line: v.pipe(v.number('write a line number'), v.integer(), v.minValue(1)),
  remove: linesSchema,
  insert: linesSchema,
});

export const inputAction = defineAction('input', {
  requires: 'kubernetes',
  description:
    'Types into the `exec -i` or `attach` session of the latest console line, or closes its editor.',
  example: { text: 'ls /etc' },
  fields: {
    text: v.optional(v.pipe(v.string('write a line such as ls /etc'), v.maxLength(4_000_000))),
    key: v.optional(v.picklist(['Ctrl+C', 'Ctrl+D'], 'write Ctrl+C or Ctrl+D')),
    edits: v.optional(v.pipe(v.array(editSchema), v.maxLength(2_000))),
    request: v.optional(v.pipe(v.string('write the id of a request'), v.maxLength(100))),
  },
  validate: ({ text, key, edits }) =>
    [text, key, edits].filter((field) => field !== undefined).length !== 1
      ? {
          field: 'text',
          message: 'input is either text or a key',
          fix: 'write one of text, key and edits',
        }
      : null,
  dispatch: ({ text = '', key, request, edits }) => {
    const input: StreamInput =
      key === undefined
        ? { kind: 'input', text }
        : { kind: key === 'Ctrl+C' ? 'interrupt' : 'endOfInput' };
    const body: KubectlBody = edits
      ? { type: 'CLOSE_EDITOR', edits }
      : { type: 'INPUT', input, ...(request !== undefined && { request }) };
    return [{ to: 'kubectl/kubectl', body }];
  },
  phrases: {
    en: ({ text = '', key, edits }) =>
      edits
        ? edits[0]
          ? 'save the file'
          : 'close the editor'
        : (key ?? `type ${text.slice(0, 80).trim()}`),
    past: ({ text = '', key, edits }) =>
      edits
        ? edits[0]
          ? 'saved the file'
          : 'closed the editor'
        : key
          ? `pressed ${key}`
          : `typed ${text.slice(0, 80).trim()}`,
    ko: ({ text = '', key, edits }) =>
      edits
        ? edits[0]
          ? '파일 저장'
          : '편집기 닫기'
        : (key ?? `${text.slice(0, 80).trim()} 입력`),
  },
});

export const interruptAction = defineAction('interrupt', {
  requires: 'kubernetes',
  description: 'Presses Ctrl+C: ends the console commands that are still running.',
  example: {},
  fields: {},
  dispatch: () => [{ to: 'kubectl/kubectl', body: { type: 'INTERRUPT' } satisfies KubectlBody }],
  phrases: { en: () => 'interrupt', past: () => 'interrupted', ko: () => '중단' },
});
