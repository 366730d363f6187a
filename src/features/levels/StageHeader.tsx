import { CodeText } from '../../components/LabText';

interface Props {
  readonly sentence: string;
  /** Set during an animation, so that a screen reader announces only its last sentence. */
  readonly isQuiet?: boolean;
}

/**
 * The sentence above the picture in a level, an exercise in which the student makes a component's
 * decisions. It describes the pending decision or the picture.
 */
export function StageHeader({ sentence, isQuiet = false }: Props) {
  return (
    <p className="level-sentence" role="status" aria-busy={isQuiet}>
      <span>
        <CodeText text={sentence} />
      </span>
    </p>
  );
}
