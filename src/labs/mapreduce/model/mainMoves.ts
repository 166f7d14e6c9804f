import type { MessageRecord } from '../../../engine/record/step.ts'
import { getOrCompute } from '../../../protocols/collections.ts'
import type { MapReduceMessage } from '../../../protocols/mapreduce/messages.ts'
import {
  isRoutineMessage,
  MAX_MAIN_MOVES,
  type MainMoveSelector,
  selectMessageRounds,
} from '../../../store/player/mainMoves.ts'
import type { MapReduceRun } from '../typedRun.ts'
import { currentJobFocus, type JobFocus } from './jobPhase.ts'
import { buildJobViewModel } from './jobViewModel.ts'

const kindOf = ({ message }: MessageRecord): MapReduceMessage['kind'] => (message as MapReduceMessage).kind
const carriesPairs = (record: MessageRecord): boolean => kindOf(record) === 'piece'

/** The moves of a press are planned while the page is idle, and twice more at the press. */
const focusOfSteps = new WeakMap<MapReduceRun['recording'], Map<number, JobFocus>>()

/** The columns change their width first. Then the pairs travel, and the other messages too if the nodes are drawn. */
export const selectMovesOfJob =
  (
    { recording, scenario }: Pick<MapReduceRun, 'recording' | 'scenario'>,
    toggles: { nodes: boolean; shuffle: boolean },
  ): MainMoveSelector =>
  (steps, visibleRecording) => {
    const from = (steps[0]?.index ?? 1) - 1
    const known = getOrCompute(focusOfSteps, recording, () => new Map<number, JobFocus>())
    const focusAt = (step: number) =>
      getOrCompute(known, step, () => currentJobFocus(buildJobViewModel(recording.frame(step), scenario.config, false)))
    const isFolding =
      !toggles.shuffle && visibleRecording === recording && focusAt(from) !== focusAt(from + steps.length)
    const moves = selectMessageRounds(steps, visibleRecording, {
      ...(!toggles.nodes && { isFollowed: carriesPairs }),
      maxMoves: isFolding ? MAX_MAIN_MOVES - 2 : MAX_MAIN_MOVES,
      maxStates: 2,
    })
    // No message leaves during this first move, so only the columns move.
    return isFolding ? [{ step: from, phase: 'settingOut' }, ...moves] : moves
  }

/** On the machines, only the tasks travel. */
export const selectMovesOfAssignments: MainMoveSelector = (steps, recording) =>
  selectMessageRounds(steps, recording, { isFollowed: (record) => kindOf(record).startsWith('assign'), maxStates: 1 })

/** A block flows through its pipeline without a pause at each datanode, and the acknowledgments flow back. */
export const selectMovesOfHdfs: MainMoveSelector = (steps, recording) => {
  const isFollowed = (record: MessageRecord) => kindOf(record) === 'stored' || !isRoutineMessage(record, recording)
  const moves = selectMessageRounds(steps, recording, { isFollowed })
  return moves.filter(({ phase }, i) => phase !== 'changing' || (moves[i + 1]?.phase ?? phase) === 'changing')
}
