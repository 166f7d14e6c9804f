import { areEqualAsJson } from '../../../engine/record/difference.ts'
import type { RecordedMilestone } from '../../../engine/record/recording.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { distinctItems, filterByKind } from '../../../engine/text/collections.ts'
import { fieldsOf } from '../../../engine/text/fields.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { sumOfField, sumOverItems } from '../../../protocols/collections.ts'
import { withoutCacheCalls } from '../../../protocols/spark/config.ts'
import type { SparkMessage } from '../../../protocols/spark/messages.ts'
import { partitionAndShuffleFileStatusesOf } from '../../../protocols/spark/partitionStatus.ts'
import { rddBlockId, sparkDriverOf } from '../../../protocols/spark/state.ts'
import { nodesInSentence } from '../../nodesInSentence.ts'
import { changedValueInSentence, say, wrongValueInSentence } from '../../sentence.ts'
import { explainSilenceOfNode, hasFaultInScript, suggestRemedyForJob } from '../../story/jobFaults.ts'
import type { LabStory, StoryStep } from '../../story/labStory.ts'
import { createStartStep } from '../../story/storyParts.ts'
import { findRecomputedPartitions } from '../executorSentences.ts'
import { formatCacheAndShuffleFileCounts } from '../phrases.ts'
import { findStuckSparkWork } from '../stuckWork.ts'
import { measureOutcomeOfSparkRun } from './sparkOutcome.ts'
import { type FinishedSparkRun, subjectsOfRdd } from './sparkSummary.ts'

/** How Spark recovers from a lost message, by the kinds of message. */
const SPARK_RECOVERIES = {
  taskFinished: 'the driver asks again for a result that is late',
  launchTask: 'the driver sends a task again if its result is late, and the executor runs it only once',
  'fetchBlocks|blocks': 'an executor repeats its fetch request after a timeout',
}

/** How many milestones of each kind become key steps. */
const KEY_STEP_COUNTS = {
  rddDefined: 1,
  jobStarts: 2,
  stageDone: 1,
  executorLost: 2,
  cacheRecomputed: 1,
  stageDoneAgain: 1,
  computedAgain: 1,
}

const SHORT_LABELS: Readonly<Record<string, string>> = {
  rddDefined: 'Lineage',
  cacheRecomputed: 'Recompute',
  stageDoneAgain: 'Stage rerun',
}

/** If a stage ends in this step although a shuffle file is lost, returns a further sentence that says so. */
function describeUnnoticedLoss(run: FinishedSparkRun, step: number): Sentence {
  const shuffle = run.facts('taskSucceeded')?.find((found) => found.step.index === step)?.fact.task.shuffle
  const lost = [...partitionAndShuffleFileStatusesOf(run.recording.frame(step)).shuffleFiles.values()].filter(
    ({ status, task }) => status === 'lost' && task.shuffle === shuffle,
  )
  if (lost.length === 0) return []
  const executors = nodesInSentence(distinctItems(lost.map(({ task }) => task.executor)))
  return say` The driver does not know yet that ${executors} crashed and ${wrongValueInSentence(`lost ${formatCount(lost.length, 'shuffle file')}`)}.`
}

/** Says whether the tasks of a finished stage combined their pairs, which decides the size of the shuffle. */
function describeCombining(run: FinishedSparkRun, step: number): Sentence {
  const frame = run.recording.frame(step)
  const task = run.facts('taskSucceeded')?.find((found) => found.step.index === step)?.fact.task
  const { partitions, shuffleFiles } = partitionAndShuffleFileStatusesOf(frame)
  const files = [...shuffleFiles.values()].filter((file) => file.task.shuffle === task?.shuffle)
  const reader = sparkDriverOf(frame).rdds.find(({ dependencies }) =>
    dependencies.some((dependency) => 'shuffle' in dependency && dependency.shuffle === task?.shuffle),
  )
  if (!reader || files.length === 0 || files.some(({ status }) => status === 'lost')) return []
  const written = sumOverItems(files, ({ blocks }) => sumOfField(blocks, 'count'))
  const computed = sumOverItems(
    files,
    ({ task }) => partitions.get(rddBlockId(task.rdd, task.partition))?.records?.count ?? 0,
  )
  if (written < computed)
    return say` For ${reader.operation}, the tasks first combined ${computed} pairs into ${written}.`
  return reader.operation === 'groupByKey' && written > 1
    ? say` All ${written} pairs are shuffled, since groupByKey combines nothing.`
    : []
}

function describeExecutorLoss(run: FinishedSparkRun, executor: string, step: number): Sentence {
  const isInStep = (found: { step: { index: number } }) => found.step.index === step
  const hasFetchFailed = run.facts('fetchFailureReported')?.some(isInStep)
  const { cachedPartitions = 0, shuffleFiles = 0 } = run.facts('executorLost')?.find(isInStep)?.fact ?? {}
  const data = formatCacheAndShuffleFileCounts(cachedPartitions, shuffleFiles)
  const observer = hasFetchFailed ? run.recording.step(step)?.from : undefined
  const symptom = hasFetchFailed ? 'A task cannot fetch its input' : 'The driver no longer hears'
  return say`${symptom} from ${executor}, because ${explainSilenceOfNode(run, executor, observer ?? 'driver', step)}. The driver marks ${executor} lost${data ? `, and with it ${data}` : ', but knows of no data on it'}.`
}

function describeMilestone(run: FinishedSparkRun, { kind, args, step, label }: RecordedMilestone): StoryStep[] {
  const event = run.recording.step(step)
  if (event === undefined) return []
  // The narration of the other milestones already gives their reason.
  const headline =
    kind === 'executorLost'
      ? describeExecutorLoss(run, String(args[0]), step)
      : say`${event.notes.find(({ says }) => says)?.says ?? label}.${describeUnnoticedLoss(run, step)}${kind === 'stageDone' ? describeCombining(run, step) : ''}`
  const task = run.facts('taskComputed')?.find((found) => found.step.index === step)?.fact.report.task
  const recomputed = task && findRecomputedPartitions(task)
  const subjects = subjectsOfRdd(run, recomputed?.lost ?? recomputed?.uncached)
  return [{ step, label: SHORT_LABELS[kind] ?? label, headline, subjects }]
}

/** Returns the step that repeats the message that the user dropped last. */
function describeRepeatedMessage({ changes, recording }: FinishedSparkRun): StoryStep[] {
  const drop = changes.findLast(({ step }) => step.kind === 'drop')?.step
  const recovery = Object.entries(SPARK_RECOVERIES).find(([kinds]) =>
    kinds.split('|').includes(fieldsOf<SparkMessage>(drop?.input).kind ?? ''),
  )
  if (!drop || !recovery) return []
  const repeated = recording.messages.find(
    ({ from, to, sentStep, message }) =>
      from === drop.from && to === drop.to && sentStep > drop.index && areEqualAsJson(message, drop.input),
  )
  const headline = say`${changedValueInSentence('The lost message is repeated')}, because ${recovery[1]}.`
  return repeated ? [{ step: repeated.sentStep, label: 'Repeated', headline }] : []
}

export const sparkStory: LabStory<FinishedSparkRun> = {
  keySteps: (run) => [
    createStartStep([
      'The driver runs the program. The executors stay idle until it calls an action, because transformations are lazy.',
    ]),
    ...Object.entries(KEY_STEP_COUNTS)
      .flatMap(([kind, count]) => filterByKind(run.recording.milestones, kind).slice(0, count))
      .flatMap((milestone) => describeMilestone(run, milestone)),
    ...describeRepeatedMessage(run),
  ],
  outcome: measureOutcomeOfSparkRun,
  workloadSettings: ['program', 'input', 'files', 'recording'],
  suggest(run) {
    const { config } = run.scenario
    const remedy = suggestRemedyForJob(findStuckSparkWork(run.end), 'program')
    // After a fault, the conclusion would explain that fault again, instead of the effect of the cache.
    if (remedy || hasFaultInScript(run)) return remedy
    const program = withoutCacheCalls(config.program)
    // A recording holds only the run of the unchanged program.
    return program === config.program || config.recording
      ? undefined
      : {
          question: 'How much work does Spark repeat without the cache?',
          label: 'Remove cache()',
          measure: 'program',
          config: { program },
        }
  },
}
