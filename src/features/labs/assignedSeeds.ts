import { getStudentSeed } from '../../protocols/assignment/formats';
import { listKeys, readValue } from './labStorage';

/** Followed by an assignment's id, the key of the name that was last entered for it. */
export const STUDENT_KEY_PREFIX = 'student ';

/** Work on an assignment of version 1 is stored like practice. Only its seed tells it apart. */
export function listAssignedSeeds(): number[] {
  return listKeys()
    .filter((key) => key.startsWith(STUDENT_KEY_PREFIX))
    .map((key) =>
      getStudentSeed(
        { id: key.slice(STUDENT_KEY_PREFIX.length) },
        String(Object(readValue(key)).student),
      ),
    );
}
