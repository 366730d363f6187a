/** Describes the fields of experiments and dials. */

import type { FieldGroup } from './fieldGroup';

export const EXPERIMENT_FIELDS: readonly FieldGroup[] = [
  {
    title: 'Experiment',
    paths: ['lesson.experiment', 'summary.dial'],
    fields: {
      question: 'The sentence before the first run.',
      controls: 'What the student can set.',
      goals: 'A setting wins if it meets all goals.',
      'goals.text': 'The goal in words.',
      'goals.if': 'The test that decides whether it is met.',
      outcomes: 'The first outcome whose `if` holds gives the sentence after a run.',
      facts: "Values from the run, for tests and for the outcomes' texts.",
      showMe:
        'The two settings that "Show me" plays, which an experiment with `goals` needs. A control that is not named is at its `start`.',
      'showMe.tempting':
        'A plausible setting that loses. It is played first, unless a try has had its outcome.',
      'showMe.right': 'A setting that wins.',
      newCase:
        'After the win, one fact changes, and the student predicts the outcome of their winning setting.',
      'newCase.name': "The fact's placeholder, which goes wherever a control's does.",
      'newCase.usual': 'Its value in the experiment, as any YAML.',
      'newCase.changed': 'Its value in the new case.',
      'newCase.question':
        'Says what has changed, and asks. The page puts "A new case:" before it, and names the setting.',
      rule: 'What the experiment teaches. It is shown after a win or "Show me", after the new case, and in the lesson\'s summary.',
      yaml: 'Parts of the filled-in experiment to show.',
      'yaml.title': 'The caption of the part.',
      'yaml.path':
        'Starts at `cluster`, `objects` or `timeline`, and names list items by index or `name`. `controls.size.flag` is the key `flag` of the value chosen for `size`.',
      'yaml.fields': 'Keeps only these paths below `path`.',
      cluster: "Each key replaces that key of the lesson's cluster.",
      objects: "Replaces the lesson's objects.",
      timeline: "The experiment's own timeline, played with the lesson's seed.",
      moments: "The experiment's own moments.",
      until: 'The length of each run.',
      figure: "Replaces the lesson's figure.",
      from: 'The time of the picture before a run, by default `0s`. It must happen with every setting.',
      through: 'More times for an animated figure to pass through.',
      stop: 'Where the picture ends. The default is `until`, also for a moment that never happens.',
      show: 'The layers to draw. The default is those of the step before.',
      fly: 'The messages to show in flight.',
      wait: 'The screen time of the longest pause.',
      lasts: 'The minimum screen time of all movement.',
    },
  },
  {
    title: 'Controls',
    paths: ['lesson.experiment.controls'],
    fields: {
      name: "The name of the control's placeholder.",
      label: 'The words on screen.',
      values: 'The values to choose from. They are buttons, but five or more numbers are a slider.',
      'values.name': 'The name by which `start` and `showMe` refer to the value.',
      'values.label': 'The words on its button.',
      'values.value': 'What replaces the placeholder, as any YAML.',
      start: 'The first value, or its name.',
      on: "The thing that the control changes, such as `pod/web`. On a wide screen, a figure's layer `controls` draws the control there.",
      atMost:
        "The name of an earlier control. This one's number stays at or below it, as R stays within N.",
      misconception:
        'For a control that never changes the outcome: the belief that it refutes. It is shown after the `rule`.',
    },
  },
  {
    title: 'Outcomes',
    paths: ['lesson.experiment.outcomes'],
    fields: {
      if: 'The test for this outcome. Only the last outcome may have none.',
      text: 'The sentence after a run.',
      short:
        "The outcome's name in the table of settings. Keep it to two or three words, or the table uses letters and a key.",
      guess: 'The outcome as an option of the new case. It cannot use facts.',
      newCaseText: 'Replaces `text` in the new case, so it can name the changed fact.',
      upTo: 'In a dial: marks the last value with this outcome before a flip.',
      from: 'In a dial: marks the first value with this outcome after a flip.',
    },
  },
];
