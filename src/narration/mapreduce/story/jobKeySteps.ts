import type { RecordedMilestone } from '../../../engine/record/recording.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { descendingBy, filterByKind, findByName, idsOfItems } from '../../../engine/text/collections.ts'
import { formatCountWithSeparators as count } from '../../../engine/text/plural.ts'
import { sumOverItems } from '../../../protocols/collections.ts'
import { mapReduceClusterOf } from '../../../protocols/mapreduce/cluster.ts'
import { keyAsText } from '../../../protocols/mapreduce/data/keys.ts'
import { parsePairs } from '../../../protocols/mapreduce/data/pairs.ts'
import type { MapReduceFact } from '../../../protocols/mapreduce/facts.ts'
import type { MapReduceMessage } from '../../../protocols/mapreduce/messages.ts'
import { mapReduceProtocol } from '../../../protocols/mapreduce/protocol.ts'
import { formatAttemptId, MAPREDUCE_MASTER, type MapTask, parseAttemptId } from '../../../protocols/mapreduce/state.ts'
import { formatTruncatedList } from '../../../protocols/mapreduce/text/phrases.ts'
import { formatMapReduceTask } from '../../../protocols/mapreduce/text/taskNames.ts'
import {
  describeFailedHdfsRequest,
  describeSuccessfulHdfsRequest,
  listHdfsFileRequests,
} from '../../hdfs/story/requestOutcomes.ts'
import { joinSentences, changedValueInSentence as mark, nodeInSentence, say } from '../../sentence.ts'
import { narrateStep } from '../../stepSentence.ts'
import { explainSilenceOfNode } from '../../story/jobFaults.ts'
import type { StoryStep, UserChange } from '../../story/labStory.ts'
import { labelUserChange, listChangesWithKeySteps } from '../../story/tellStory.ts'
import { formatMapReduceTasks } from '../jobPhrases.ts'
import { formatExampleOfOutput } from './jobResult.ts'
import { explainStragglerOfJob } from './jobStraggler.ts'
import {
  type FinishedJobRun,
  formatReducedKey,
  formatReducedValues,
  partsOfMapTask,
  partsOfReducer,
  summarizeJobRun,
} from './jobSummary.ts'

/** More key steps than this leave no space for their labels on the timeline. */
const MAX_CHAINED_JOB_STEPS = 4
const MAX_CRASH_STEPS = 6

export function chooseKeyStepsOfJob(run: FinishedJobRun): StoryStep[] {
  const { milestones } = run.recording
  const { jobs, client } = summarizeJobRun(run)
  const firstOf = (kind: string) => filterByKind(milestones, kind).slice(0, 1)
  const ends = filterByKind(milestones, 'chainedJobDone')
  const stride = Math.ceil(ends.length / MAX_CHAINED_JOB_STEPS)
  const straggler = explainStragglerOfJob(run)?.step
  const phases = ends[0]
    ? followKeyThroughFirstJob(run, ends[0].step)
    : straggler
      ? [straggler]
      : followKeyThroughJob(run)
  const chosen = [
    ...filterByKind(milestones, 'workerFailed').slice(-2),
    ...filterByKind(milestones, 'backupTask').slice(0, 2),
    ...['mapsDoneAgain', 'jobFailed', 'rerunJob'].flatMap(firstOf),
    ...(ends.length > 0 && phases.length > 0 ? [] : firstOf('mapsDone')),
    ...(phases.length > 0 ? [] : firstOf('shuffleDone')),
    ...ends.filter((_, i) => (ends.length - 1 - i) % stride === 0),
  ]
  const submission = run.recording.steps.find(
    ({ kind, input }) => kind === 'message' && (input as { kind: string }).kind === 'submit',
  )
  const splits = jobs[0]?.maps.length
  const hasCutLine = jobs[0]?.maps.some(
    ({ split: { file, offset } }) =>
      offset > 0 && /^[^\r\n]{2}$/.test(findByName(client.input, file)?.data.slice(offset - 1, offset + 1) ?? ''),
  )
  const start = {
    step: submission?.index ?? 0,
    label: 'Input',
    headline: !splits
      ? say`The client must write the input to HDFS and submit the job before any task can run.`
      : hasCutLine && !run.scenario.without?.includes('map.finish')
        ? say`The input is cut into ${mark(count(splits, 'input split'))} by bytes, not by lines. If a split ends inside a line, its map task finishes the line and the next task skips it.`
        : say`The input is stored in HDFS as ${mark(count(splits, 'input split'))}. Each split gets its own map task, so that workers can process splits in parallel.`,
  }
  // Later sentences refer to these events, so none of them may be left out among the user's other actions.
  const crashes = run.recording.steps
    .filter((step) => step.kind === 'crash' || step.kind === 'recover')
    .slice(-MAX_CRASH_STEPS)
    .map((step) => ({
      step: step.index,
      label: `${step.node} ${step.kind === 'crash' ? 'crashes' : 'recovers'}`,
      headline: narrateStep(step, mapReduceProtocol),
    }))
  const events = chosen.map((milestone) => describeMilestone(run, milestone))
  return [
    start,
    ...phases,
    ...events,
    ...findRepeatedFetch(run),
    ...crashes,
    ...describeUserRead(run),
    ...listChangesWithKeySteps(run).flatMap((change) => describeMessageFault(run, change)),
  ]
}

/** The figure draws a control message only with the row of nodes, so the user's action on one needs that row. */
function describeMessageFault({ recording }: FinishedJobRun, change: UserChange): StoryStep[] {
  if (!['drop', 'delay', 'duplicate'].includes(change.action.do)) return []
  const record = recording.message(change.step.messageId ?? -1)
  const message = record?.message as MapReduceMessage
  if (!record || message.kind === 'piece') return []
  const isAssignment = message.kind === 'assignMap' || message.kind === 'assignReduce'
  const headline =
    isAssignment && change.action.do !== 'duplicate'
      ? say`The master’s assignment of ${message.kind === 'assignMap' ? 'map task' : 'reducer'} ${message.task} to ${nodeInSentence(record.to)} ${mark(change.action.do === 'drop' ? 'is lost' : 'is delayed')}. A worker cannot start a task until an assignment reaches it.`
      : narrateStep(change.step, mapReduceProtocol)
  return [{ step: change.step.index, label: labelUserChange(change), headline, show: { nodes: true } }]
}

/** A read is no part of the job, so its steps need the row of nodes. */
function describeUserRead(run: FinishedJobRun): StoryStep[] {
  const start = run.changes.findLast(({ action }) => action.do === 'read')?.step
  const request = start && listHdfsFileRequests(run).find(({ firstStep }) => firstStep === start.index)
  if (!start || !request) return []
  const { says } = (request.hasSucceeded ? describeSuccessfulHdfsRequest : describeFailedHdfsRequest)(run, request)
  return [
    { step: start.index, label: 'Read', headline: narrateStep(start, mapReduceProtocol), show: { nodes: true } },
    { step: request.lastStep, label: 'Read ends', headline: says, show: { nodes: true } },
  ]
}

/** Returns the step at which a worker sends a map output, after the network has lost the first request or reply. */
function findRepeatedFetch({ recording }: FinishedJobRun): StoryStep[] {
  const transfers = recording.messages.flatMap((record) => {
    const body = record.message as MapReduceMessage
    return body.kind === 'fetch' || body.kind === 'piece' ? { ...body, ...record } : []
  })
  const first = transfers.findLast(({ lost }) => lost === 'dropped')
  const retry = transfers.find(
    (one) =>
      one.kind === 'piece' &&
      one.piece !== null &&
      !one.lost &&
      one.reducer === first?.reducer &&
      one.map === first.map &&
      one.attempt === first.attempt &&
      one.sentStep > first.endStep,
  )
  if (retry === undefined) return []
  const headline = say`Reducer ${parseAttemptId(retry.reducer).task} got no reply in time, so it ${mark(`fetches the output of map task ${retry.map} again`)}. The pairs are still on the local disk of ${nodeInSentence(retry.from)}.`
  return [{ step: retry.sentStep, label: 'Retry', headline }]
}

/** Lists a set of tasks in order. “And 1 more” would look like another task's number, so a short list is complete. */
const formatAllTasks = (ids: readonly string[]): string =>
  formatMapReduceTasks(
    ids.toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true })),
    4,
  )

/** Returns the map tasks that the master counts as done, although their workers have crashed since those tasks began. */
function listMapTasksLostUnnoticed({ recording }: FinishedJobRun, step: number) {
  const mapsAt = (index: number) => mapReduceClusterOf(recording.frame(index)).master.job?.maps ?? []
  const crashes = filterByKind(recording.steps.slice(0, step), 'crash')
  return mapsAt(step).flatMap(({ id, attempts }, task) => {
    const done = attempts.findIndex(({ state }) => state === 'done')
    const isLost = crashes.some(
      ({ node, index }) => node === attempts[done]?.worker && mapsAt(index)[task]?.attempts[done],
    )
    return isLost ? { id, task } : []
  })
}

function describeMilestone(
  run: FinishedJobRun,
  { kind, args: [subject = ''], step, label }: RecordedMilestone,
): StoryStep {
  const at = (headline: Sentence, shortLabel = label) => ({ step, label: shortLabel, headline })
  const name = String(subject)
  const event = run.recording.step(step)
  switch (kind) {
    case 'workerFailed': {
      const facts = (event?.facts ?? []) as readonly MapReduceFact[]
      const requeued = facts.flatMap((fact) => (fact.kind === 'tasksRequeued' ? fact.tasks : []))
      const tasks = formatAllTasks(requeued)
      const hasLostOutput = mapReduceClusterOf(run.recording.frame(step - 1)).master.job?.maps.some(
        ({ id, attempts }) => requeued.includes(id) && attempts.at(-1)?.state === 'done',
      )
      const reason = hasLostOutput ? '. Local map output is lost' : ''
      // One check of the heartbeats can find several dead workers, but a step has only one milestone.
      const dead = facts.flatMap((fact) => (fact.kind === 'workerTimedOut' ? fact.worker : []))
      const silences =
        dead.every((worker) => run.recording.statusAt(worker, step) === 'crashed') && dead.length > 1
          ? say`${dead.length} workers crashed`
          : joinSentences(
              dead.slice(0, 2).map((worker) => explainSilenceOfNode(run, worker, [MAPREDUCE_MASTER], step).says),
            )
      const headline =
        dead.length === 0
          ? say`The master learns that ${nodeInSentence(name)} ${mark('has restarted')} and lost its work${tasks && `, so it must run ${tasks} again`}.`
          : say`The master misses heartbeats, because ${silences}. It ${mark(`marks ${formatTruncatedList(dead)} dead`)}${tasks ? ` and must run ${tasks} again${reason}` : ' and assigns no more tasks there'}.`
      // A worker without a task appears only in the row of nodes.
      return { ...at(headline), ...(!tasks && { show: { nodes: true } }) }
    }
    case 'backupTask': {
      const { job } = mapReduceClusterOf(run.recording.frame(step)).master
      const task = [...(job?.maps ?? []), ...(job?.reduces ?? [])].find(({ id }) => id === name)
      const worker = task?.attempts.find(({ state }) => state === 'running')?.worker ?? ''
      const isDown = run.recording.statusAt(worker, step) === 'crashed'
      return at(
        say`The master ${mark(`starts a backup of ${formatMapReduceTask(name)}`)}, because it takes much longer than the finished tasks.${isDown ? say` The master has not yet noticed the crash of ${nodeInSentence(worker)}.` : ''}`,
        'Backup task',
      )
    }
    case 'mapsDoneAgain':
      return at(
        say`${mark('Re-execution')} has produced the lost map output again, because an unfinished reducer must fetch from every map task.`,
        'Re-executed',
      )
    case 'jobFailed':
      return at(
        event?.kind === 'recover'
          ? say`The ${nodeInSentence(event.node ?? '')} recovers and ${mark('aborts the job')}, because it cannot resume the work that its crash interrupted.`
          : say`${event?.notes.findLast(({ says }) => says)?.says ?? label}.`,
      )
    case 'rerunJob':
      return at(say`The client ${mark('submits the job again')}, because a failed job cannot be resumed.`)
    case 'mapsDone': {
      const lost = listMapTasksLostUnnoticed(run, step)
      const headline =
        lost.length > 0
          ? say`The master ${mark('believes that every map task is done')}. It does not know yet that the output of ${formatAllTasks(idsOfItems(lost))} is lost.`
          : say`${mark('Every map task is done')}. Reduce had to wait for this barrier, because any map task could emit another value for a key.`
      return {
        ...at(headline, 'Barrier'),
        subjects: { parts: [...lost.flatMap(({ task }) => partsOfMapTask(task)), 'barrier'] },
      }
    }
    case 'shuffleDone':
      return at(
        say`${mark('The shuffle is complete')}, so each reducer has all values of its keys and can call reduce.`,
        'Shuffle',
      )
    default: {
      const { job, keys } = summarizeJobRun({ ...run, end: run.recording.frame(step) })
      const example = formatExampleOfOutput(keys[0])
      const reason =
        job?.chain?.job === job?.chain?.jobCount
          ? 'No job follows, so this output is the result'
          : 'The next job can read only files'
      return at(say`${mark(`Job ${name} is done`)} and has written its pairs to HDFS${example}. ${reason}.`)
    }
  }
}

/** A chain has space on the timeline for only two steps of its first job, which ends at `endStep`. */
const followKeyThroughFirstJob = (run: FinishedJobRun, endStep: number): StoryStep[] =>
  followKeyThroughJob({ ...run, end: run.recording.frame(endStep) }).filter(
    ({ label }) => label === 'Map' || label === 'Reduce',
  )

/** Says why an attempt is not the first of its map task. Returns undefined for the first attempt. */
function explainMapRerun({ attempts, earlier }: MapTask, index: number): Sentence | undefined {
  const [attempt, previous] = [attempts[index], attempts[index - 1]]
  if (!attempt || !previous) return undefined
  const [worker, other] = [nodeInSentence(attempt.worker), nodeInSentence(previous.worker)]
  if (attempt.backup) return say`also runs on ${worker}, as a backup of the attempt on ${other}`
  if (index === earlier) return say`runs again on ${worker}, because a restarted job keeps no map output`
  const isLost = previous.state === 'lost' || previous.why?.kind === 'outputUnavailable'
  return say`runs again on ${worker}, because its ${isLost ? say`work on ${other} is lost` : say`attempt on ${other} failed`}`
}

function listFinishedReducers({ recording }: FinishedJobRun, step: number): number[] {
  const reduces = mapReduceClusterOf(recording.frame(step)).master.job?.reduces ?? []
  return reduces.flatMap(({ state }, i) => (state === 'done' ? i : []))
}

/** While a map task runs again, an output file behind the closed barrier needs a reason. */
function explainFinishedReducers(finished: readonly number[]): Sentence | undefined {
  if (finished.length === 0) return undefined
  const [noun, verb] = finished.length > 1 ? ['Reducers', 'are'] : ['Reducer', 'is']
  return say`${noun} ${formatTruncatedList(finished.map(String))} had already ${mark('fetched the earlier output')} and ${verb} done`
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
  const map = source && job?.maps[source.map]
  if (!source || !map?.report) return []
  const findTimer = (name: string, attempt: string) =>
    run.recording.steps.find(({ kind, input }) => {
      const timer = input as { kind: string; attempt: string }
      return kind === 'timer' && timer.kind === name && timer.attempt === attempt
    })
  const mapAttempt = formatAttemptId('map', source.map, source.attempt)
  const reduced = findTimer('worked', reducer.id)
  const [key, values] = [formatReducedKey(followed), formatReducedValues(followed)]
  const task = `Map task ${source.map}`
  const { outputRecords: emitted, combineInputRecords, combineOutputRecords: combined } = map.report
  const hasCombiner = combineInputRecords > 0
  const merge =
    combined >= emitted
      ? say`${task} ${mark('saves no pairs')} with its combiner, which can only merge pairs that have the same key.`
      : isWordCount && source.size > 1
        ? say`The combiner adds up counts within one map task, to save traffic. ${task} merges ${source.size} pairs into ${mark(`(${key}, ${source.size})`)}.`
        : say`The combiner merges pairs with the same key, to save traffic. ${task} ${mark(`combines ${emitted} pairs into ${combined}`)}.`
  const rerun = explainMapRerun(map, source.attempt)
  const wordPair = say`${mark(`(${key}, 1)`)} ${['once', 'twice'][source.size - 1] ?? `${source.size} times`}`
  const mapped = findTimer('mapped', mapAttempt)?.index
  const finished = rerun && mapped ? listFinishedReducers(run, mapped) : []
  const sequel =
    explainFinishedReducers(finished) ??
    say`It ${isWordCount ? say`emits ${wordPair}` : mark(`emits ${count(emitted, 'pair')}`)}`
  const steps: [step: number | null | undefined, label: string, parts: string[], headline: Sentence][] = [
    [
      mapped,
      'Map',
      [...partsOfMapTask(source.map), ...finished.flatMap(partsOfReducer)],
      rerun
        ? say`${task} ${rerun}. ${sequel}.`
        : isWordCount
          ? say`Map emits one pair for every word of its split. ${task} emits ${wordPair}.`
          : say`${task} ${mark(`emits ${count(emitted, 'pair')}`)} for its split. The key of a pair, such as ${key}, decides which reducer gets the pair.`,
    ],
    [
      findTimer('worked', mapAttempt)?.index,
      hasCombiner ? 'Combine' : 'No combiner',
      partsOfMapTask(source.map),
      hasCombiner
        ? merge
        : say`${task} has no combiner, so it ${mark(`writes ${count(emitted, 'pair')}`)} to its local disk for the reducers to fetch.`,
    ],
    [
      reduced?.causedBy,
      'Shuffle',
      partsOfReducer(reducer.task),
      say`The shuffle brings all pairs of a key to one reducer. Reducer ${reducer.task} holds ${mark(`${key} → ${values}`)} from ${count(sources.length, 'map task')}.`,
    ],
    [
      reduced?.index,
      'Reduce',
      partsOfReducer(reducer.task),
      isSum
        ? say`Reduce sums the list of each key. Reducer ${reducer.task} turns ${key} → ${values} into ${mark(`(${key}, ${total})`)}.`
        : say`Reducer ${reducer.task} has all its input, so it ${mark('calls reduce once for each key')}, such as ${key} with ${values}.`,
    ],
  ]
  return steps.flatMap(([step, label, parts, headline]) =>
    step ? { step, label, headline, subjects: { keys: [keyAsText(followed.key)], parts } } : [],
  )
}
