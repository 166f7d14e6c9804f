import { sort } from 'd3-array'
import type { ChordState } from '../../../protocols/chord/messages.ts'
import {
  MAX_MAIN_MOVES,
  type MainMove,
  type MainMoveSelector,
  selectMessageRounds,
} from '../../../store/player/mainMoves.ts'
import { isShallowEqualList } from '../model/ringSnapshot.ts'

const MAX_ANIMATED_CHANGES = 3
const PHASE_ORDER: readonly MainMove['phase'][] = ['landing', 'changing', 'settingOut']

const fingersOf = (state: unknown) => (state as ChordState | undefined)?.fingers ?? []

/** Animates the changes of fingers between two key steps. The messages get the remaining moves. */
export const selectFingerMoves: MainMoveSelector = (steps, recording) => {
  const changes = steps
    .filter(({ before, after }) => before && after && !isShallowEqualList(fingersOf(before), fingersOf(after)))
    .slice(-MAX_ANIMATED_CHANGES)
    .map(({ index }): MainMove => ({ step: index, phase: 'changing' }))
  if (changes.length === 0) return []
  const messages = selectMessageRounds(steps, recording, { maxMoves: MAX_MAIN_MOVES - changes.length })
  const moves = [...changes, ...messages.filter(({ phase }) => phase !== 'changing')]
  return sort(
    moves,
    ({ step }) => step,
    ({ phase }) => PHASE_ORDER.indexOf(phase),
  )
}
