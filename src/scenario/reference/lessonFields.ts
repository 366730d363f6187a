/** Describes the fields of a lesson's steps, questions and summary. */

import type { FieldGroup } from './fieldGroup';

export const LESSON_FIELDS: readonly FieldGroup[] = [
  {
    title: 'Steps',
    paths: ['lesson'],
    fields: {
      id: 'Keeps links to the step working. It has up to 32 lowercase letters, digits and hyphens, starts with a letter, is unique in its lesson, and is not `summary`.',
      stop: 'The time up to which the step plays. Every step but an experiment needs `stop` and `clauses`.',
      clauses:
        'The text of the step, as a list of up to three parts: `["One.", "Two."]`. To keep a part gray until a time, write it as `{ say: "Two.", when: 5s }`.',
      'clauses.en': 'The clause in English.',
      'clauses.ko': 'The clause in Korean.',
      'clauses.say': 'A text or, in one clause of a step, a list of variants.',
      'clauses.when':
        "With a figure, the clause is gray until this time. The clauses' times must be in order and within the step.",
      facts: 'Values from the run, by name. `{wait}` in a text inserts the fact `wait`.',
      show: 'The layers of the figure to draw, from this step on.',
      shows:
        "The entity or layer that shows the step's claim, such as `node/node-1`. It changes nothing on screen: a test checks it in shipped lessons.",
      from: 'Where the scene starts. The default is the end of the previous step.',
      through: 'More times for an animated figure to pass through.',
      fly: 'The messages to show in flight.',
      wait: 'The screen time of the longest pause.',
      lasts: 'The minimum screen time of all movement.',
      answers: 'With `true`, the step shares its number with the question before it.',
      focus: 'The entities to select, in a lesson without a figure.',
      notes: 'What only the speaker view shows.',
      ask: 'A question, whose right answer is computed from the run.',
      gesture: 'Lets the student do what the timeline does in this step.',
      real: 'YAML, commands and their output, shown beside the figure.',
      component:
        'The component that the miniature of the map marks, from this step on. The default follows `metadata.topic`.',
      experiment:
        'Makes the step an experiment, in which the student chooses and the cluster answers. The step can then have only `id`, `notes` and `component` besides.',
    },
  },
  {
    title: 'Variants of a text',
    paths: ['lesson.clauses.say'],
    fields: {
      if: 'The first variant whose `if` holds is shown. Every variant needs one, except the last, which must not have one.',
      'if.fact': 'The name of a fact. If it has no value, the `if` is false.',
      'if.above': 'The fact must be above this number. A duration is in microseconds here.',
      text: 'The text of the variant.',
    },
  },
  {
    title: 'Facts',
    paths: ['lesson.facts'],
    fields: {
      between:
        'Alone, the time between two moments. With `count`, `most` or `least`, the period to look at.',
      count: 'The number of matching events `between` two moments.',
      most: 'The maximum of this path `between` two moments.',
      least: 'The minimum of this path `between` two moments.',
      memberOf: 'The member at which this moment happened.',
      senderOf: "The sender of this moment's message.",
      field: 'A field of the message or note of the moment `of`.',
      of: 'The moment whose `field` is read.',
      path: 'The value of this path `at` a time. The path cannot have a `*`.',
      at: 'The time at which `path` is read.',
      since: 'Gives the increase of `path` since this time, instead of its value.',
      branch: 'The branch to read, from `A` to `D`. The default is the branch on screen.',
    },
  },
  {
    title: 'Messages in flight',
    paths: ['lesson.fly'],
    fields: {
      type: 'The type of the messages.',
      from: 'Only messages from this sender. A name can be a fact, such as `{id}`.',
      to: 'Only messages to this receiver.',
      label: 'Only messages with this label.',
      first: 'Only this many of the matching messages.',
    },
  },
  {
    title: 'Questions',
    paths: ['lesson.ask'],
    fields: {
      kind: 'The student picks an option (`choice`, the default), clicks something in the picture (`entity`), sorts the options (`order`) or enters a `number`.',
      question: "The question. It can use only the step's own facts.",
      options:
        'What the student picks from or, with `kind: order`, sorts. An option without `if` and `because` can be a plain text.',
      'options.text': 'The words of the option.',
      'options.if':
        'A test of the run, such as `{ path: pods.ready, equals: 3 }`. The first option whose test holds is right. The last option needs none.',
      'options.because': 'What a student sees who picks this option when it is wrong.',
      'options.moment':
        'With `kind: order`, the right order is that in which these moments happened.',
      answer: 'With `kind: entity` or `kind: number`, the fact that is the right answer.',
      among: 'With `kind: entity`, what the student can click. A pod is named like `default/web`.',
      others: 'With `kind: entity`, texts that replace `because` for individual wrong answers.',
      unit: 'With `kind: number`, the unit of the answer. Omit it for a plain number.',
      tolerance: 'With `kind: number`, how far off an answer may be, in the same unit.',
      at: 'The entity or layer that a question with `kind: choice` is about.',
      because: 'What a student sees who is wrong.',
      explain:
        'The explanation that appears with the answer. In a lesson with a figure, the next step gives it.',
      reveal: "When the answer appears. The default is the next step's stop.",
      facts: 'More facts, for tests and explanations.',
    },
  },
  {
    title: 'Tests',
    paths: ['lesson.ask.options.if'],
    fields: {
      at: "When a `path` is compared. The default is when the answer is revealed, or an experiment's `stop`.",
      branch: 'The branch on which a `path` is compared. The default is the branch on screen.',
      fact: 'The name of a fact to compare with `above`, `below` or `equals`. A duration is in milliseconds here.',
      above: 'The fact must be above this number.',
      below: 'The fact must be below this number.',
      moment: 'Holds if this moment happened.',
      before: 'Holds if the first moment happened, and the second happened later or never.',
      all: 'Holds if all of these tests hold.',
    },
  },
  {
    title: 'Gestures',
    paths: ['lesson.gesture'],
    fields: {
      do: 'The action of the timeline that the student makes.',
      things: 'What the student presses, such as `etcd/e2`. Each must be drawn in the step before.',
      button:
        'For an action that has no such thing: the words that replace "Show me" on the forward button. About 24 letters fit.',
      say: 'The sentence that asks for the gesture.',
    },
  },
  {
    title: 'In a real cluster',
    paths: ['lesson.real'],
    fields: {
      object:
        'Shows fields of an object as etcd stores it. Write `TYPE/NAME`, or a type with a `selector`.',
      command:
        "Shows a kubectl, ssh, etcdctl or etcdutl line and its output. It runs on a branch of its own, so it changes neither the lesson's run nor another item.",
      action:
        'Shows the command line of the timeline entry with this name, and what it printed in the run.',
      scheduler:
        'Shows the KubeSchedulerConfiguration that has the profile with this `schedulerName`, without default settings.',
      store:
        'Shows the settings of a store in the consistency lab, and its clients\' latest operations, under "In this simulation".',
      rule: 'Shows the rule of this custom controller, under "In this simulation".',
      title: 'A caption.',
      mark: 'Highlights the lines that contain one of these texts.',
      at: "The time to show, by default the step's `stop`. It does not apply to `action` and `rule`.",
      fields:
        'For `object` and `scheduler`: dotted paths. A list item goes by its index, `name` or `type`, and `*` is every item.',
      selector: 'For `object`: shows the first object with these labels.',
      namespace: 'For `object`: its namespace, by default `default`.',
      keep: 'For `command` and `action`: keeps the lines that contain one of these texts. A text that ends with a colon also keeps the block below it.',
      columns:
        'For `command` and `action`: keeps the table columns with these headings. About 60 characters fit beside the figure.',
      pod: 'For `command`: a label selector. `{pod}` becomes the name of the first pod that matches.',
      fails:
        'For `command`: it must end with an error. Without this, an error is a problem in the lesson.',
      wait: 'For `command`: how long to collect the output of one that does not end, such as a watch. It is at most `10m`.',
      settings: 'For `store`: the settings of its protocol to show.',
      clients: 'For `store`: the clients to show, such as `c1`.',
      last: 'For `store`: the number of operations for each client, by default 1.',
    },
  },
  {
    title: 'Summary',
    paths: ['summary'],
    fields: {
      takeaway: 'The sentence that the student should remember.',
      picture: 'The id of the step whose final picture is shown. The default is the last step.',
      terms: 'The official terms that the lesson has taught.',
      references: 'Where to read more.',
      'references.title': 'The words of the link.',
      'references.url': 'The address, which starts with `https://`.',
      misconception: 'A common belief that the lesson refutes.',
      'misconception.claim': 'The belief.',
      'misconception.correction': 'What is true instead.',
      card: 'A further remark.',
      facts: "Values from the run, for the summary's texts.",
      dial: 'An experiment without goals, which reruns the simulation for each value of a slider.',
      task: "A small guided lab on the lesson's cluster.",
      challenge: 'A question that the student explores with the buttons under `actions`.',
      because: 'The answer to the challenge, for a button that has none of its own.',
      actions: 'The buttons of the challenge.',
      find: 'A button that opens a search.',
    },
  },
  {
    title: 'Buttons of a challenge',
    paths: ['summary.actions'],
    fields: {
      label: 'The words on the button.',
      actions: 'The actions that it runs.',
      at: 'The time at which they run. The default is the current time.',
      after: 'How long the run plays before the answer appears.',
      because: 'The answer.',
      rests: 'With `true`, playback pauses when the answer appears.',
      expect:
        'What must be true at the end of `after`. If it is not, for example with another seed, the page says that the result differs.',
      inPicture:
        'With `true`, the button is an attempt even without `expect`. It then needs `at`, `after` and `because`.',
      moments: "Moments on the attempt's branch, which also has `attempt` and `attempt-end`.",
      facts: "Values from the attempt's branch, for `because`.",
    },
  },
  {
    title: 'Search button',
    paths: ['summary.find'],
    fields: {
      label: 'The words on the button.',
      goal: 'What to look for: a preset question such as `two-leaders`, or a condition such as `etcd.term >= 5 for 2s`.',
      here: 'With `true`, the search uses this scenario and its timeline instead of a plain cluster.',
      budget: 'The number of runs.',
      until: 'The length of each run.',
      seed: 'The seed of the search itself.',
      actions: 'The most faults in one run.',
      kinds: 'The kinds of fault to inject. `kubectl` and `control-plane` need Kubernetes.',
      settings: 'Values to try, by the path of a setting. `{}` varies nothing.',
      keepsSeed: "With `true`, the scenario's seed is not varied.",
      off: 'The Raft rules to turn off.',
    },
  },
  {
    title: 'Task',
    paths: ['summary.task'],
    fields: {
      text: 'What the student should achieve.',
      keepUntil: "The lesson's timeline is kept up to this time. The default is `start`.",
      timeline: 'More timeline entries.',
      cluster: "Replaces the lesson's cluster. The lesson's objects are then left out.",
      objects: "Replaces the lesson's objects.",
    },
  },
];
