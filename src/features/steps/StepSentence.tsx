/** The sentence above the picture. */
export default function StepSentence() {
  return <p className="step-sentence" role="status" />;
}
