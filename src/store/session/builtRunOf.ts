import type { Recording } from '../../engine/record/recording.ts'
import type { BuiltRun } from '../../scene/builder/builderSentence.ts'
import { type Gesture, listGestures, locateGestures } from '../../scene/builder/gestures.ts'
import { getCachedBuiltInScenario } from '../loading/builtInScenarios.ts'
import { builtInScenarioNameOf, type RunWithoutCursor, type SessionSnapshot } from './openRun.ts'

export const gesturesOf = (opened: Omit<SessionSnapshot, 'cursor'>): Gesture[] =>
  listGestures(opened.tree.branch(opened.branch).scenario, getCachedBuiltInScenario(builtInScenarioNameOf(opened)))

const cache = new WeakMap<Recording, { readonly length: number; readonly run: BuiltRun }>()

/** Returns the open run of "Build your own" with the gestures that are recorded so far. */
export function builtRunOf(opened: RunWithoutCursor): BuiltRun {
  const { protocol, recording, tree, branch } = opened
  const known = cache.get(recording)
  if (known?.length === recording.length) return known.run
  const gestures = locateGestures(gesturesOf(opened), recording)
  const run = { protocol, scenario: tree.branch(branch).scenario, recording, gestures }
  cache.set(recording, { length: recording.length, run })
  return run
}
