/** Describes the fields of the document as a whole, and of its moments, conditions and expectations. */

import type { FieldGroup } from './fieldGroup';

export const DOCUMENT_FIELDS: readonly FieldGroup[] = [
  {
    title: 'Top level',
    paths: [''],
    fields: {
      apiVersion: 'The version of the scenario format.',
      kind: 'The kind of document.',
      metadata: "The scenario's name and title, and how it is listed.",
      'metadata.name': "The scenario's id, of lowercase letters, digits and hyphens.",
      'metadata.title': 'The title that the page shows.',
      'metadata.summary': 'A short description of the scenario.',
      'metadata.question':
        "The teaser on the course page. The default is the lesson's first question.",
      'metadata.topic':
        'The component that the scenario is about. With `scheduler`, a Kubernetes run opens on the scheduler.',
      'metadata.level': 'How advanced the scenario is.',
      'metadata.minutes': 'How many minutes it takes a student.',
      'metadata.relatedLesson': 'The id of a shipped lesson, which is linked beside the `tries`.',
      seed: 'Decides every random choice of the run, such as its timing.',
      until:
        "The length of the run, at most one year. A lab's default is `2m`, and the page extends it while the student works.",
      rate: 'The playback speed with which the page opens.',
      cluster: 'What is simulated. The default is three etcd members.',
      objects:
        'Kubernetes manifests, applied in order as soon as the API server responds. You can also append them to the file, each after a `---` line.',
      kubeVersion: 'The Kubernetes release whose behavior and messages apply, 1.18 or later.',
      featureGates:
        'Turns feature gates on or off, by name. Only gates that Orrery models are accepted.',
      start: 'The date and time at which a Kubernetes run starts.',
      etcdVersion: 'The exact etcd release, such as `3.6.8`. It must be 3.4 or later.',
      timeline:
        'What happens during the run. It has at most 2,000 entries, not counting `request` and `hangup`.',
      moments: 'Names for times in the run, which other fields can refer to.',
      poster: 'The time at which the page opens.',
      expect: 'What must be true of the run. `orrery sim` exits with 1 if an expectation fails.',
      lesson: 'The steps of a lesson.',
      figure:
        "The drawing in which the lesson plays. Without one, the lesson is told beside the run's own picture.",
      summary: "What follows the lesson's last step. Without it, the lesson stays on that step.",
      tries:
        'Things for the user to try, shown beside the picture as on the home page. The scenario then cannot have a `lesson` or a `lab`.',
      lab: 'A task with goals that Orrery checks. The scenario then cannot have a `lesson` or `branches`.',
      panels:
        'The pictures that the stage shows, one at a time. The main ones are `raft`, `logs`, `network`, `etcd`, the map `cluster`, and `cap` in a consistency lab.',
      charts: 'The charts of the panel `charts`. The default is the four that move most.',
      branches:
        'Variations of the run, named B, C and D. The page opens with the original run, A, compared with B.',
      lanes: 'Has no effect, because the timeline has one row.',
      focus: 'What is selected when the page opens, such as `etcd/e1`.',
    },
  },
  {
    title: 'Texts',
    paths: ['metadata.title', 'lab.parts.text'],
    fields: {
      en: 'The English text. If you give only one language, Orrery uses it for both.',
      ko: 'The Korean text.',
    },
  },
  {
    title: 'Things to try',
    paths: ['tries'],
    fields: {
      text: 'What the user should do.',
      outcome: "The try is ticked when the run shows this after an action of the user's.",
      handle:
        "The `data-handle` attribute of a handle in the picture, or its first part: `delete` means the first pod's. The handle of the first unticked try gets a halo after a pause.",
    },
  },
  {
    title: 'Branches',
    paths: ['branches'],
    fields: {
      label: "The branch's name on the page.",
      actions:
        'Actions in addition to the timeline, each with an `at`. The branch uses the same seed as the original run.',
    },
  },
  {
    title: 'Moments',
    paths: ['moments'],
    fields: {
      when: 'The moment is the first time that this condition holds.',
      plus: 'Moves the moment by this much. It may be negative.',
    },
  },
  {
    title: 'Times',
    paths: ['poster'],
    fields: {
      moment: 'The name of a moment, or of a timeline entry.',
      plus: 'An offset from that moment. It may be negative.',
    },
  },
  {
    title: 'Conditions',
    paths: ['moments.when'],
    fields: {
      leader: 'Waits for a Raft leader: `any`, or one of a list of members.',
      'leader.members': 'The members that count.',
      'leader.known':
        'With `self`, the default, it is enough that the member considers itself the leader. With `majority`, a majority must recognize it.',
      commit: 'Waits until a log entry is committed.',
      'commit.member': 'The member that commits the entry.',
      'commit.index': "The entry's index in the log.",
      'commit.label': "The entry's label, such as `x=1`.",
      event: 'Waits for a message or a note.',
      object: 'Waits for a value in the state of one simulated process.',
      'object.entity': 'The process, such as `etcd/e1` or `client/c1`.',
      'object.path': 'The field of its state, such as `role`.',
      'object.equals': 'The value that the field must have.',
      'object.atLeast': 'The lowest number that it may be.',
      'object.atMost': 'The highest number that it may be.',
      action: 'Waits for the timeline entry with this name.',
      after: 'Ignores everything up to this moment.',
      orAt: 'A deadline: the condition also holds at the first event from this time on. Use it so that an action still happens in a branch where the awaited event never occurs.',
    },
  },
  {
    title: 'Events',
    paths: ['moments.when.event'],
    fields: {
      type: 'A message type, a note type, or `dropped` for a lost message. A note is a decision that a component records, such as a vote.',
      member: 'The member at which the event happens.',
      from: "The message's sender. In a consistency lab, put the store first, as in `etcd/c5`.",
      to: "The message's receiver, written like `from`.",
      where:
        "Values that the event's fields must have. A key can be a nested path, such as `events.0.type`.",
    },
  },
  {
    title: 'Expectations',
    paths: ['expect'],
    fields: {
      at: 'When the expectation is checked: `end`, a time or a moment.',
      branch: 'The branch to check, from `A` to `D`. The default is the branch on screen.',
    },
  },
  {
    title: 'Comparisons',
    paths: [
      'expect',
      'moments.when',
      'lesson.ask.options.if',
      'lab.goals.expect',
      'lab.goals.expect.anyOf',
      'lab.goals.expect.where',
      'lab.goals.expect.where.anyOf',
    ],
    fields: {
      path: 'The value to read from the run, such as `pods.ready`. A `*` in it stands for any element of a list, or any value of a map.',
      equals: 'Holds if the value is this one.',
      notEquals: 'Holds if the path exists and has another value.',
      atLeast:
        'Holds if the value is this number or more. A quantity counts as its number: `500m` as 0.5, and `1Ki` as 1024.',
      atMost: 'Holds if the value is this number or less.',
      contains: 'Holds if the value contains this text.',
      exists:
        'Holds if the path exists (`true`) or does not (`false`). A misspelled resource fails both.',
      every: 'With `true`, a `*` must find at least one element, and all of them must match.',
    },
  },
];
