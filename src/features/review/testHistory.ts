/** What the browser keeps of earlier self-tests. */

import * as v from 'valibot';
import { useStoredText } from '../../components/storedText';

const historySchema = v.object({
  /** The ids of the questions to ask again, oldest first. */
  missed: v.array(v.string()),
  /** The ids in the latest test of each chapter, and of the course. */
  latest: v.record(v.string(), v.array(v.string())),
});

type TestHistory = v.InferOutput<typeof historySchema>;

/** A damaged history counts as an empty one. */
export function parseHistory(text: string): TestHistory {
  try {
    return v.parse(historySchema, JSON.parse(text));
  } catch {
    return { missed: [], latest: {} };
  }
}

export function useTestHistory() {
  const [text, write] = useStoredText('localStorage', 'orrery.selfTests', '');
  return [parseHistory(text), (history: TestHistory) => write(JSON.stringify(history))] as const;
}
