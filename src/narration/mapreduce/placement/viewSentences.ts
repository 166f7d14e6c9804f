import type { Frame } from '../../../engine/record/frame.ts'
import type { Recording } from '../../../engine/record/recording.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import { formatCountWithSeparators as count } from '../../../engine/text/plural.ts'
import { mapReduceClusterOf } from '../../../protocols/mapreduce/cluster.ts'
import type { MapReduceJob, MapReduceState, MapReduceTask } from '../../../protocols/mapreduce/state.ts'
import { formatTruncatedList } from '../../../protocols/mapreduce/text/phrases.ts'
import { changedValueInSentence as mark, say } from '../../sentence.ts'
import type { FigureToggles } from '../../story/labStory.ts'
import { explainPlacements } from './placementSentences.ts'
import { countLocalReads, listTaskPlacements } from './taskPlacements.ts'

/** Returns the figure that a job's toggles select. `machines` is the released name of the HDFS figure. */
export const findViewOfJob = (toggles: FigureToggles) =>
  (['machines', 'schedule', 'overview', 'workers'] as const).find((name) => toggles[name]) ?? 'dataFlow'

/**
 * Describes the view that the user has selected, if the key step was written for another view. A key step about a
 * failure or about the end of the job suits every view.
 */
export function describeSelectedViewOfJob(
  frame: Frame<MapReduceState>,
  selected: FigureToggles,
  ofKeyStep: FigureToggles,
): Sentence | undefined {
  const { last, recording, cursor } = frame
  const { job } = mapReduceClusterOf(frame).master
  const view = findViewOfJob(selected)
  if (view === findViewOfJob(ofKeyStep) || (last?.kind !== 'message' && last?.kind !== 'timer')) return undefined
  if (job?.phase !== 'running' && job?.phase !== 'splitting') return undefined
  if (last.milestone?.kind === 'workerFailed' || last.milestone?.kind === 'backupTask') return undefined
  const placed = listTaskPlacements(recording as Recording<MapReduceState>).filter(
    ({ assignment }) => assignment.sentStep === cursor,
  )
  if (view === 'workers' && placed.length > 0)
    return explainPlacements(placed, (placed[0]?.kind === 'map' ? job.waitingMaps : job.waitingReduces).length)
  if (view === 'workers') return describeMachines(job)
  return view === 'schedule' ? describeSchedule(job) : undefined
}

const listRunningWorkers = (tasks: readonly MapReduceTask[]): string[] =>
  distinctItems(tasks.flatMap(({ attempts }) => attempts.flatMap((one) => (one.state === 'running' ? one.worker : []))))

const hasStarted = (tasks: readonly MapReduceTask[]): boolean => tasks.some(({ state }) => state !== 'waiting')

const hasFetchedAll = (reduces: readonly MapReduceTask[]): boolean =>
  reduces.every(({ attempts }) => attempts.at(-1)?.copied)

function describeMachines(job: MapReduceJob): Sentence {
  if (job.phase === 'splitting' || !hasStarted(job.maps))
    return say`The splits ${mark('are already on the workers’ disks')}. The master must now choose a worker for each map task.`
  const [mappers, reducers] = [listRunningWorkers(job.maps), listRunningWorkers(job.reduces)]
  if (mappers.length > 0 || reducers.length === 0) {
    const { local, placed } = countLocalReads(job)
    return say`The master has placed ${mark(`${local} of ${count(placed, 'map task')} beside the input`)}. At this moment, ${formatProgress(job.maps, 'map task')}.`
  }
  return hasFetchedAll(job.reduces)
    ? say`Reduce now runs on ${formatTruncatedList(reducers)} and ${mark('needs no more map output')}. Each reducer writes its result to HDFS.`
    : say`Map output stays on the disk where it was written. So each reducer ${mark('fetches its pairs from those workers')} to its own worker.`
}

function formatProgress(tasks: readonly MapReduceTask[], noun: string): string {
  const countOf = (state: MapReduceTask['state']) => tasks.filter((task) => task.state === state).length
  const parts = (['done', 'running', 'waiting'] as const)
    .filter((state) => countOf(state) > 0)
    .map(
      (state, i) =>
        `${i === 0 ? count(countOf(state), noun) : countOf(state)} ${countOf(state) === 1 ? 'is' : 'are'} ${state}`,
    )
  return formatTruncatedList(parts)
}

function describeSchedule({ phase, maps, reduces, mapsDone }: MapReduceJob): Sentence {
  if (phase === 'splitting')
    return say`Each row is a worker, and ${mark('time runs from left to right')}. No task has started yet.`
  if (mapsDone < maps.length || !hasStarted(reduces))
    return say`Each bar is one task on one worker. At this moment, ${mark(formatProgress(maps, 'map task'))}${!hasStarted(reduces) && reduces.length > 0 ? ', and the reduce calls must wait for the last map task' : ''}.`
  return say`${hasFetchedAll(reduces) ? 'The shuffle is over, and the job will end with its slowest reducer' : 'The map phase ended with its slowest task'}. At this moment, ${mark(formatProgress(reduces, 'reducer'))}.`
}
