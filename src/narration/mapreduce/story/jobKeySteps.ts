import type { RecordedMilestone } from '../../../engine/record/recording.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { descendingBy, filterByKind } from '../../../engine/text/collections.ts'
import { formatCountWithSeparators as count } from '../../../engine/text/plural.ts'
import { sumOverItems } from '../../../protocols/collections.ts'
import { parsePairs } from '../../../protocols/mapreduce/data/pairs.ts'
import { formatAttemptId } from '../../../protocols/mapreduce/state.ts'
import { formatMapReduceTask } from '../../../protocols/mapreduce/text/taskNames.ts'
import { changedValueInSentence as mark, nodeInSentence, say } from '../../sentence.ts'
import { explainSilenceOfNode } from '../../story/jobFaults.ts'
import type { StoryStep } from '../../story/labStory.ts'
import { explainStragglerOfJob } from './jobStraggler.ts'
import { type FinishedJobRun, formatReducedKey, formatReducedValues, summarizeJobRun } from './jobSummary.ts'

/** More key steps than this leave no space for their labels on the timeline. */
const MAX_CHAINED_JOB_STEPS = 4

export function chooseKeyStepsOfJob(run: FinishedJobRun): StoryStep[] {
  const { milestones } = run.recording
  const { jobs } = summarizeJobRun(run)
  const firstOf = (kind: string) => filterByKind(milestones, kind).slice(0, 1)
  const ends = filterByKind(milestones, 'chainedJobDone')
  const stride = Math.ceil(ends.length / MAX_CHAINED_JOB_STEPS)
  const straggler = explainStragglerOfJob(run)?.step
  const phases = ends.length > 0 ? [] : straggler ? [straggler] : followKeyThroughJob(run)
  const chosen = [
    ...filterByKind(milestones, 'workerFailed').slice(-2),
    ...['backupTask', 'mapsDoneAgain', 'jobFailed', 'rerunJob', 'mapsDone'].flatMap(firstOf),
    ...(phases.length > 0 ? [] : firstOf('shuffleDone')),
    ...ends.filter((_, i) => (ends.length - 1 - i) % stride === 0),
  ]
  const submission = run.recording.steps.find(
    ({ kind, input }) => kind === 'message' && (input as { kind: string }).kind === 'submit',
  )
  const splits = jobs[0]?.maps.length
  const start = {
    step: submission?.index ?? 0,
    label: 'Input',
    headline: splits
      ? say`The input is stored in HDFS as ${mark(count(splits, 'input split'))}. Each split gets its own map task, so that workers can process splits in parallel.`
      : say`The client must write the input to HDFS and submit the job before any task can run.`,
  }
  return [start, ...phases, ...chosen.map((milestone) => describeMilestone(run, milestone))]
}

function describeMilestone(
  run: FinishedJobRun,
  { kind, args: [subject = ''], step, label }: RecordedMilestone,
): StoryStep {
  const at = (headline: Sentence, shortLabel = label) => ({ step, label: shortLabel, headline })
  const name = String(subject)
  switch (kind) {
    case 'workerFailed':
      return at(
        say`The master no longer hears from ${nodeInSentence(name)}, because ${explainSilenceOfNode(run, name, step)}. It ${mark('marks the worker dead')}, so any work that the job still needs from ${nodeInSentence(name)} is lost.`,
      )
    case 'backupTask':
      return at(
        say`The master ${mark(`starts a backup of ${formatMapReduceTask(name)}`)}, because it takes much longer than the finished tasks.`,
        'Backup task',
      )
    case 'mapsDoneAgain':
      return at(
        say`${mark('Re-execution')} has produced the lost map output again, so the reducers can fetch the rest of their input.`,
        'Re-executed',
      )
    case 'jobFailed':
      return at(say`${run.recording.step(step)?.notes.findLast(({ says }) => says)?.says ?? label}.`)
    case 'rerunJob':
      return at(say`The client ${mark('submits the job again')}, because a failed job cannot be resumed.`)
    case 'mapsDone':
      return at(
        say`${mark('Every map task is done')}. Reduce had to wait for this barrier, because any map task could emit another value for a key.`,
        'Barrier',
      )
    case 'shuffleDone':
      return at(
        say`${mark('The shuffle is complete')}, so each reducer has all values of its keys and can call reduce.`,
        'Shuffle',
      )
    default:
      return at(
        say`${mark(`Job ${name} is done`)}. Its output is in HDFS, because a job keeps nothing in memory for the next job.`,
      )
  }
}

/** Follows the most instructive key from its map task to its reducer. Returns no steps if no reducer has finished. */
function followKeyThroughJob(run: FinishedJobRun): StoryStep[] {
  const { keys, job, isSum, isWordCount } = summarizeJobRun(run)
  const [followed] = keys
  if (followed === undefined) return []
  const { reducer, total } = followed
  const sources = reducer.pieces
    .map((piece) => {
      const pairs = parsePairs(piece.data).filter(([key]) => key === followed.key)
      return { ...piece, size: sumOverItems(pairs, ([, value]) => (isWordCount ? Number(value) : 1)) }
    })
    .filter(({ size }) => size > 0)
    .sort(descendingBy('size'))
  const [source] = sources
  const report = source && job?.maps[source.map]?.report
  if (!source || !report) return []
  const findTimer = (name: string, attempt: string) =>
    run.recording.steps.find(({ kind, input }) => {
      const timer = input as { kind: string; attempt: string }
      return kind === 'timer' && timer.kind === name && timer.attempt === attempt
    })
  const mapAttempt = formatAttemptId('map', source.map, source.attempt)
  const reduced = findTimer('worked', reducer.id)
  const [key, values] = [formatReducedKey(followed), formatReducedValues(followed)]
  const task = `Map task ${source.map}`
  const { outputRecords: emitted, combineInputRecords, combineOutputRecords: combined } = report
  const hasCombiner = combineInputRecords > 0
  const merge =
    combined >= emitted
      ? say`${task} ${mark('saves no pairs')} with its combiner, which can only merge pairs that have the same key.`
      : isWordCount && source.size > 1
        ? say`The combiner adds up counts within one map task, to save traffic. ${task} merges ${source.size} pairs into ${mark(`(${key}, ${source.size})`)}.`
        : say`The combiner merges pairs with the same key, to save traffic. ${task} ${mark(`combines ${emitted} pairs into ${combined}`)}.`
  const steps: [number | null | undefined, string, Sentence][] = [
    [
      findTimer('mapped', mapAttempt)?.index,
      'Map',
      isWordCount
        ? say`Map emits one pair for every word of its split. ${task} emits ${mark(`(${key}, 1)`)} ${['once', 'twice'][source.size - 1] ?? `${source.size} times`}.`
        : say`${task} ${mark(`emits ${count(emitted, 'pair')}`)} for its split. The key of a pair, such as ${key}, decides which reducer gets the pair.`,
    ],
    [
      findTimer('worked', mapAttempt)?.index,
      hasCombiner ? 'Combine' : 'No combiner',
      hasCombiner
        ? merge
        : say`${task} has no combiner, so it ${mark(`writes ${count(emitted, 'pair')}`)} to its local disk for the reducers to fetch.`,
    ],
    [
      reduced?.causedBy,
      'Shuffle',
      say`The shuffle brings all pairs of a key to one reducer. Reducer ${reducer.task} holds ${mark(`${key} → ${values}`)} from ${count(sources.length, 'map task')}.`,
    ],
    [
      reduced?.index,
      'Reduce',
      isSum
        ? say`Reduce sums the list of each key. Reducer ${reducer.task} turns ${key} → ${values} into ${mark(`(${key}, ${total})`)}.`
        : say`Reducer ${reducer.task} has all its input, so it ${mark('calls reduce once for each key')}, such as ${key} with ${values}.`,
    ],
  ]
  return steps.flatMap(([step, label, headline]) => (step ? { step, label, headline } : []))
}
