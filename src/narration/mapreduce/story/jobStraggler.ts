import type { Address } from '../../../engine/kernel/role.ts'
import { findOperationById } from '../../../engine/kernel/world.ts'
import { descendingBy, distinctItems } from '../../../engine/text/collections.ts'
import { formatMapReduceTask } from '../../../protocols/mapreduce/text/taskNames.ts'
import { changedValueInSentence as mark, nodeInSentence, say } from '../../sentence.ts'
import type { RunEvent, StoryStep } from '../../story/labStory.ts'
import { formatOutcomeTime } from '../../story/outcome.ts'
import { eventAt } from '../../story/storyParts.ts'
import { slowdownOfAttempt } from '../attemptSlowdown.ts'
import { formatMapReduceTasks } from '../jobPhrases.ts'
import { type FinishedJobRun, summarizeJobRun } from './jobSummary.ts'

/** A slow worker holds up the job only if its map task ends this many times later than those of the other workers. */
const MIN_DELAY_FACTOR = 1.25

const findEndOfAttempt = (
  { recording }: FinishedJobRun,
  attempt: { readonly operation: number } | undefined,
): number | undefined => attempt && recording.returnedStep(attempt.operation)

/** Explains a job that had to wait for a map task on a slow worker, because backup tasks are off. */
export function explainStragglerOfJob(run: FinishedJobRun): { step: StoryStep; mechanisms: RunEvent[] } | undefined {
  const { job, isDone } = summarizeJobRun(run)
  if (!job || !isDone || run.scenario.config.speculative) return undefined
  const finished = job.maps
    .flatMap(({ id, attempts }) =>
      attempts.filter(({ state }) => state === 'done').map((attempt) => ({ id, ...attempt })),
    )
    .map((map) => ({ ...map, end_us: findOperationById(run.end.operations, map.operation)?.returned_us ?? 0 }))
    .sort(descendingBy('end_us'))
  const [last, lastNormal] = [finished[0], finished.find((map) => slowdownOfAttempt(run.end, map.id, map) <= 1)]
  if (!last || !lastNormal || last.end_us < MIN_DELAY_FACTOR * lastNormal.end_us) return undefined
  const [task, worker] = [formatMapReduceTask(last.id), nodeInSentence(last.worker)]
  const hasNormalMapEnded = ({ time_us }: { time_us: number }) => time_us >= lastNormal.end_us
  return {
    step: {
      step: run.recording.steps.find(hasNormalMapEnded)?.index ?? 0,
      label: 'Straggler',
      headline: say`After ${formatOutcomeTime(lastNormal.end_us)}, the fast workers have no map task left. They must ${mark(`wait for ${task}`)}, because it runs on the slow worker ${worker}.`,
    },
    mechanisms: eventAt(
      findEndOfAttempt(run, last),
      say`the job had to wait for ${task} on the slow worker ${worker}`,
      true,
    ),
  }
}

/** Says which tasks a slow worker has held up, if any. */
export function explainSpeedChange(run: FinishedJobRun, worker: Address): RunEvent[] {
  const slowed = summarizeJobRun(run)
    .jobs.flatMap(({ maps, reduces }) => [...maps, ...reduces])
    .flatMap(({ id, attempts }) => attempts.map((attempt) => ({ id, ...attempt })))
    .filter((one) => one.worker === worker && one.state === 'done' && slowdownOfAttempt(run.end, one.id, one) > 1)
  const tasks = formatMapReduceTasks(distinctItems(slowed.map(({ id }) => id)))
  const says = say`the job had to wait for ${tasks} on the slow worker ${nodeInSentence(worker)}`
  return eventAt(findEndOfAttempt(run, slowed.at(-1)), says, true)
}
