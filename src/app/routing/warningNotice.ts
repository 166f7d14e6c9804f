import { formatErrorLines } from '../../engine/scenario/createExpectedGotError.ts'
import { findScenarioWarnings } from '../../loading/scenarioWarnings.ts'
import { showInfoNotice } from '../../store/notices.ts'
import type { BranchTree } from '../../store/session/branchTree.ts'
import { getRunOfMainSession } from '../../store/session/session.ts'

/** Shows the warnings of the current branch, unless the user has opened a run other than `tree` in the meantime. */
export function showScenarioWarningNotice(tree: BranchTree | undefined, source?: string): void {
  const opened = getRunOfMainSession()
  if (opened === undefined || opened.tree !== tree) return
  const lines = formatErrorLines(findScenarioWarnings(tree.branch(opened.branch).scenario, source))
  if (lines.length === 0) return
  showInfoNotice('This scenario has warnings', lines, { clearsOnNavigation: true, isPersistent: true })
}
