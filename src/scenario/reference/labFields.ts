/** Describes the fields of labs, guides and levels. */

import type { FieldGroup } from './fieldGroup';

export const LAB_FIELDS: readonly FieldGroup[] = [
  {
    title: 'Lab',
    paths: ['lab', 'summary.task', 'lab.variants'],
    fields: {
      task: 'What the student should achieve. Put code in backticks, and separate paragraphs with a blank line.',
      goals: 'What must be true for the lab to be passed.',
      cause:
        'The explanation of what was wrong. In a level, it is the rule that the level teaches.',
      solution: 'Steps that meet every goal.',
      start: 'When the work begins, after the timeline has set up the fault. It is at most `30m`.',
      settle:
        'How long the cluster runs after the last action before the goals are read. It is at most `30m`.',
      hints: 'Help that the student can ask for.',
      'hints.text': 'The hint.',
      'hints.command': 'A command that goes with it.',
      wrong: 'Tempting fixes that must fail. `orrery sim --prove` plays them.',
      'wrong.name': 'What the attempt does.',
      'wrong.steps': 'Its steps.',
      'wrong.fails': 'The id of the goal that it misses.',
      alternatives: 'Other solutions that must pass.',
      'alternatives.name': 'What the attempt does.',
      'alternatives.steps': 'Its steps.',
      files: "The texts of files in the student's terminal, by name.",
      allow:
        'The actions that the student may use besides the Kubernetes API. An entry names an action, and may restrict each field to one value or a list.',
      draft: 'An allowed action that the student can edit as YAML.',
      guided:
        'With `true`, every attempt is judged immediately. On a phone or in an outage, the student picks from the steps of `solution` and `wrong`.',
      opensOn:
        'Opens a Kubernetes lab on a picture of the symptom instead of the map. Changing it keeps saved work and grades.',
      variables:
        'Lists of values, of which the seed picks one each. `<<app>>` in any string or key is replaced by the variable `app`.',
      variants:
        'Different faults. Seed 1 takes the first, seed 2 the second, and so on in a cycle.',
      outage: 'Retells a public report, and lists the lab under "On call".',
      takeover:
        "Makes the lab a level, in which the student makes one component's decisions and has no terminal.",
      parts:
        'Makes the lab a guide, which needs no `task`, `cause`, `solution` or goal, and may have 100 goals.',
      pictures: 'The pictures of a guide.',
      'pictures.path': 'The path by which the Markdown refers to the picture.',
      'pictures.url': 'The picture, as a base64 `data:` URL.',
      chapter: 'The chapter under which a shipped lab is listed.',
      order: 'Its place in that chapter.',
      lessons: 'The ids of the lessons that lead to the lab.',
      assigned: "Marks a student's copy in an assignment. Only Orrery writes it.",
    },
  },
  {
    title: 'Goals',
    paths: ['lab.goals'],
    fields: {
      id: 'The name by which `wrong` and the results refer to the goal.',
      text: 'The goal in words.',
      expect: 'Checks that must all hold when the work is judged, or after the steps of `trial`.',
      always:
        'Checks that must hold after every event from `start` until the work is judged, or throughout a `trial`. Only rewinding undoes a violation.',
      check: 'A shell script that must exit with 0, in place of `expect` or beside it.',
      trial:
        "Steps that test the student's work. They start from the judged state on a branch of their own, may use any action, and are free of other goals' constraints.",
      because: 'A note for any failed attempt.',
      notes:
        'Answers to likely mistakes. An unmet goal shows the first note whose mistake was made, with a button that undoes it.',
      'notes.text': 'What the student is told. Commands that only look never bring up a note.',
      'notes.when': "Checks that describe the mistake's result.",
      'notes.after':
        "Matches the student's latest command that tried a change, or an action as text such as `crash e1`. Each word must start a word of the command, and `|` separates alternatives.",
      'notes.deadEnd':
        'Says that no further command can meet the goal. A broken constraint and a failed `same: true` imply it.',
      part: "In a guide: the number of the goal's part. The goal is also met if it held when the student left that part, and is not read before the part's setup has run.",
      source: 'In a guide: the place that reports name.',
    },
  },
  {
    title: 'Checks',
    paths: ['lab.goals.expect', 'lab.goals.expect.anyOf', 'lab.goals.expect.where'],
    fields: {
      anyOf: 'Holds if one of these checks does.',
      where:
        'One value at the path must meet all these checks, whose paths start at that value. Add `every: true` for all values, or `exists: false` for none.',
      count: 'With `where`: the exact number of values that meet the checks.',
      same: 'Each object that the path found at `start` still exists with its UID, and is not being deleted. `false` requires a difference.',
      unchanged: 'The value is what it was at `start`. `false` requires a difference.',
      gained: 'The list has these items, and nothing else that it lacked at `start`.',
      except:
        'With `unchanged`: fields that may change, which start at the path and select list elements by index or `*`. With `gained`: items that are optional.',
      steady:
        'In `always`: the latest event has not changed the value. To allow changes under some condition, put it in an `anyOf` with that condition.',
    },
  },
  {
    title: 'Variants',
    paths: ['lab.variants'],
    fields: {
      name: 'The name of the variant.',
      symptom: 'A text that becomes the first paragraph of the task.',
      cluster:
        "A JSON merge patch for the scenario's `cluster`: maps are merged, lists are replaced, and `null` removes a field.",
      objects:
        'An object with the kind, namespace and name of one in the scenario is a JSON merge patch for it. Other objects are added.',
      timeline: "Entries that are added after the scenario's.",
      group:
        'The part of the cluster that the fault is in. Variants of different groups can be combined.',
    },
  },
  {
    title: 'Outages',
    paths: ['lab.outage'],
    fields: {
      report: 'The public report, which the debrief links. The `solution` follows its cure.',
      'report.title': "The report's own title.",
      'report.by': 'Who published it.',
      'report.year': 'The year of the report.',
      'report.url': 'Its address, which starts with `https://`.',
      simplified: 'How the lab differs from the report. The debrief shows it.',
      trigger:
        'The times of the timeline entries that set the outage off. `--prove` checks that requests fail, and that none does without these entries.',
      overload:
        "Says that the outage comes from load. `--prove` checks that no request fails with a tenth of each `traffic` action's `weight` and of the numbers in `cluster.standsFor`.",
      restart:
        'Steps that only restart things, which an overload must have. `--prove` checks that they do not stop the harm.',
      choices:
        'In a talk, a guided outage offers the choices of its first unmet goal in place of commands.',
      'choices.goal': 'The id of that goal.',
      'choices.text': 'The words of the choice.',
      'choices.command': 'The command that it runs.',
    },
  },
  {
    title: 'Parts',
    paths: ['lab.parts'],
    fields: {
      title: 'The title of the part. A link such as `#repair` leads to a part by its title.',
      text: 'Its Markdown, of at most 200,000 characters.',
      chapter: 'Starts a chapter of a course, with this title.',
      anchors: 'More names by which links can lead to the part.',
      solutions: 'The pieces of `text` that an assignment leaves out.',
      setup: 'A script that runs unseen, in a shell of its own, when the part is opened.',
      'setup.text': 'The script.',
      'setup.source': 'The place of the script, which reports name.',
      foreground: 'A script of the same form that runs in the terminal.',
      source: 'The place of the part, which reports name.',
      fileLines:
        "The file's line for each line of `text`, if shortcodes changed the number of lines.",
    },
  },
  {
    title: 'Sources',
    paths: ['lab.parts.source'],
    fields: {
      file: 'The file from which a part, a script or a goal was read.',
      line: 'Its line in that file.',
    },
  },
  {
    title: 'Levels',
    paths: ['lab.takeover'],
    fields: {
      role: 'The component that the student plays, which chooses the pictures.',
      processes: 'The processes whose decisions the student makes, such as `scheduler/scheduler`.',
      decisions:
        "Which of the role's decisions those are. The error for an unknown name lists them.",
      subjects: "Only a decision whose subject starts with one of these is the student's.",
      until: 'After this time, the component decides again.',
      dials: 'Sliders with which the student reruns the level in the comparison.',
      'dials.variable': "The lab's variable that the slider sets.",
      'dials.label': 'The words on the slider.',
      'dials.values': 'Its values, which include the one that is played.',
      'dials.unit': 'The unit that follows a value.',
    },
  },
];
