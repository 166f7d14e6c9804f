import { haveSameJsonText } from '../../engine/text/canonical.ts'
import { producesSameRun } from '../../narration/story/editDescription.ts'
import { getCachedBuiltInScenario } from '../loading/builtInScenarios.ts'
import { BranchTree } from './branchTree.ts'
import { gesturesOf } from './builtRunOf.ts'
import type { SessionSnapshot } from './openRun.ts'
import { isOwnSystem } from './ownSystem.ts'
import { EMPTY_UNDO_HISTORY, pushUndoEntry, type UndoHistory } from './undoHistory.ts'

/** A system from "Build your own" lists the user's gestures, so Undo can remove them after a reload too. */
export function restoreUndoHistory(opened: SessionSnapshot): UndoHistory {
  if (!isOwnSystem(opened) || opened.tree.branches.length > 1) return EMPTY_UNDO_HISTORY
  const { protocol } = opened
  const gestures = gesturesOf(opened)
  const builtIn = getCachedBuiltInScenario(opened.scenario.basedOn)
  const snapshots = gestures.map(({ index, actions: [first] }): SessionSnapshot => {
    const earlier = { ...opened.scenario, actions: opened.scenario.actions.slice(0, index) }
    const isBuiltIn = builtIn !== undefined && earlier.title === builtIn.title && producesSameRun(earlier, builtIn)
    const scenario = isBuiltIn && haveSameJsonText(earlier.config, builtIn.config) ? builtIn : earlier
    const source = { builtIn: scenario === builtIn ? earlier.basedOn : undefined }
    const cursor = first?.at_step ?? Number.POSITIVE_INFINITY
    return { source, protocol, scenario, tree: BranchTree.of(protocol, scenario), branch: 0, cursor }
  })
  return gestures.reduce((history, { actions }, i) => {
    const [before = opened, after = opened] = [snapshots[i], snapshots[i + 1]]
    return pushUndoEntry(history, { change: actions, before, after, done_ms: 0 })
  }, EMPTY_UNDO_HISTORY)
}
