import type { MessageRecord } from '../../../engine/record/step.ts'
import type { MapReduceMessage } from '../../../protocols/mapreduce/messages.ts'
import {
  isRoutineMessage,
  MAX_MAIN_MOVES,
  type MainMoveSelector,
  selectMessageRounds,
} from '../../../store/player/mainMoves.ts'
import type { MapReduceRun } from '../typedRun.ts'
import { currentJobFocus } from './jobPhase.ts'
import { buildJobViewModel } from './jobViewModel.ts'

const carriesPairs = ({ message }: MessageRecord): boolean => (message as MapReduceMessage).kind === 'piece'

/** The columns change their width first. Then the pairs travel, and the other messages too if the nodes are drawn. */
export const selectMovesOfJob =
  ({ recording, scenario }: Pick<MapReduceRun, 'recording' | 'scenario'>, hasNodes: boolean): MainMoveSelector =>
  (steps, visibleRecording) => {
    const from = (steps[0]?.index ?? 1) - 1
    const focusAt = (step: number) => currentJobFocus(buildJobViewModel(recording.frame(step), scenario.config, false))
    const folds = visibleRecording === recording && focusAt(from) !== focusAt(from + steps.length)
    const moves = selectMessageRounds(steps, visibleRecording, {
      ...(!hasNodes && { isFollowed: carriesPairs }),
      maxMoves: folds ? MAX_MAIN_MOVES - 2 : MAX_MAIN_MOVES,
      maxStates: 2,
    })
    // No message leaves during this first move, so only the columns move.
    return folds ? [{ step: from, phase: 'settingOut' }, ...moves] : moves
  }

/** Acknowledgments are routine steps, but their journey is part of the pipeline's story. */
export const selectMovesOfHdfs: MainMoveSelector = (steps, recording) =>
  selectMessageRounds(steps, recording, {
    isFollowed: (record) =>
      (record.message as MapReduceMessage).kind === 'stored' || !isRoutineMessage(record, recording),
  })
