import type { Recording } from '../../../engine/record/recording.ts'
import type { ScenarioKeyStep } from '../../../engine/scenario/scenario.ts'
import { maxOverItems } from '../../../engine/text/collections.ts'
import { mapReduceClusterOf } from '../../../protocols/mapreduce/cluster.ts'
import type { MapReduceState } from '../../../protocols/mapreduce/state.ts'
import type { StoryStep } from '../../story/labStory.ts'
import { explainPlacements } from './placementSentences.ts'
import { isRemoteRead, listTaskPlacements, type TaskPlacement } from './taskPlacements.ts'

type JobRecording = Recording<MapReduceState>

/** An author's key step with this subject replaces the generated step about the reducers' workers. */
export const REDUCER_PLACEMENT_PART = 'reducer placement'

/**
 * Returns the key steps that show where the tasks of the first job run: the first map tasks, the last of those that had
 * to wait, the reducers, and the first retry or backup. An author's key step that opens the Machines view replaces the
 * first two, and one that closes it replaces all.
 */
export function choosePlacementKeySteps(
  recording: JobRecording,
  written: readonly ScenarioKeyStep[] = [],
): StoryStep[] {
  const choices = written.map(({ show }) => show?.workers)
  if (choices.includes(false)) return []
  const all = listTaskPlacements(recording).filter(({ run }, _, [first]) => run === first?.run)
  const firstAttempts = all.filter(({ purpose }) => purpose === 'first')
  const maps = choices.includes(true) ? [] : firstAttempts.filter(({ kind }) => kind === 'map')
  const late = maps.filter(({ assignment }) => assignment.sentStep > (maps[0]?.assignment.sentStep ?? 0))
  const repeated = all.find(({ purpose }) => purpose !== 'first')
  const explainsReducers = written.some(({ subjects }) => subjects?.parts?.includes(REDUCER_PLACEMENT_PART))
  const leaders = {
    Placement: maps[0],
    'Later task': late.findLast(({ byUser }) => byUser) ?? late.findLast(isRemoteRead) ?? late.at(-1),
    Reducers: explainsReducers ? undefined : firstAttempts.find(({ kind }) => kind === 'reduce'),
    'New worker': repeated,
  }
  return Object.entries(leaders).flatMap(([label, leader]) =>
    leader ? describeBatch(recording, leader === repeated ? [leader] : firstAttempts, leader, label) : [],
  )
}

function describeBatch(
  recording: JobRecording,
  placements: readonly TaskPlacement[],
  { kind, purpose, assignment: { sentStep } }: TaskPlacement,
  label: string,
): StoryStep[] {
  const batch = placements.filter((one) => one.kind === kind && one.assignment.sentStep === sentStep)
  const { job } = mapReduceClusterOf(recording.frame(sentStep)).master
  const headline = explainPlacements(batch, (kind === 'map' ? job?.waitingMaps : job?.waitingReduces)?.length)
  // The last map task, a failure or a straggler leads to the other placements, and has its own key step. So they wait for
  // their tasks to arrive.
  const arrival = maxOverItems(batch, ({ assignment }) => assignment.endStep, sentStep)
  const step = kind === 'map' && purpose === 'first' ? sentStep : arrival
  return headline && step <= recording.length ? [{ step, label, headline }] : []
}
