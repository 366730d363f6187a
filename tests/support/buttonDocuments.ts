import { readFileSync } from 'node:fs';
import { parse } from 'yaml';

const readYaml = (file: string) => parse(readFileSync(file, 'utf8'), { merge: true });
const SUMMARIES = readYaml('tests/support/lessonButtons.yaml');

/** A user's copy of a shipped lesson, which ends with buttons instead of a task. */
export function getButtonDocument(id: string): object {
  const document = readYaml(`public/scenarios/${id}.yaml`);
  const { task: _task, ...summary } = document.summary;
  return { ...document, summary: { ...summary, ...SUMMARIES[id] } };
}
