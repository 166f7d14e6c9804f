import type { Recording } from '../../../engine/record/recording.ts'
import type { ScenarioKeyStep } from '../../../engine/scenario/scenario.ts'
import { maxOverItems } from '../../../engine/text/collections.ts'
import { mapReduceClusterOf } from '../../../protocols/mapreduce/cluster.ts'
import type { MapReduceState } from '../../../protocols/mapreduce/state.ts'
import type { StoryStep } from '../../story/labStory.ts'
import { explainPlacements } from './placementSentences.ts'
import { listTaskPlacements, type TaskPlacement } from './taskPlacements.ts'

type JobRecording = Recording<MapReduceState>

/**
 * Returns the key steps that show where the tasks of the first job run: the first map tasks, the last of those that had
 * to wait, and the reducers. There are none if an author's key step turns the Machines view on or off.
 */
export function choosePlacementKeySteps(
  recording: JobRecording,
  written: readonly ScenarioKeyStep[] = [],
): StoryStep[] {
  if (written.some(({ show }) => show?.workers !== undefined)) return []
  const all = listTaskPlacements(recording)
  const firstAttempts = all.filter(({ run, purpose }) => run === all[0]?.run && purpose === 'first')
  const maps = firstAttempts.filter(({ kind }) => kind === 'map')
  const late = maps.filter(({ assignment }) => assignment.sentStep > (maps[0]?.assignment.sentStep ?? 0))
  const leaders = {
    Placement: maps[0],
    'Free slot': late.findLast(({ read }) => read !== 'local') ?? late.at(-1),
    Reducers: firstAttempts.find(({ kind }) => kind === 'reduce'),
  }
  return Object.entries(leaders).flatMap(([label, leader]) =>
    leader ? describeBatch(recording, firstAttempts, leader, label) : [],
  )
}

function describeBatch(
  recording: JobRecording,
  placements: readonly TaskPlacement[],
  { kind, assignment: { sentStep } }: TaskPlacement,
  label: string,
): StoryStep[] {
  const batch = placements.filter((one) => one.kind === kind && one.assignment.sentStep === sentStep)
  const { job } = mapReduceClusterOf(recording.frame(sentStep)).master
  const headline = explainPlacements(batch, (kind === 'map' ? job?.waitingMaps : job?.waitingReduces)?.length)
  // The step that places the reducers is usually the barrier, which has its own key step.
  const step = kind === 'map' ? sentStep : maxOverItems(batch, ({ assignment }) => assignment.endStep, sentStep)
  return headline && step <= recording.length ? [{ step, label, headline, show: { workers: true } }] : []
}
