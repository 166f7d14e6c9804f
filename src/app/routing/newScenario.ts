import type { LabContents } from '../../labs/lab.ts'
import { isBuildScenarioName } from '../../narration/story/finishedRun.ts'
import { loadBuiltInScenario } from '../../store/loading/builtInScenarios.ts'
import { showErrorNotice } from '../../store/notices.ts'
import { switchSteppingMode } from '../../store/player/player.ts'
import { mainSession } from '../../store/session/session.ts'
import { openScenario } from './openScenario.ts'
import { startNavigation } from './pendingNavigation.ts'

/** Opens an almost empty custom scenario. Actions that the user performs at the end of the run are added to it. */
export function openNewScenario({ blankScenario }: Pick<LabContents, 'blankScenario'>): Promise<void> {
  return startNavigation(async (isCurrent) => {
    const loaded = await loadBuiltInScenario(blankScenario)
    if (!isCurrent()) return
    if (!loaded.ok) {
      showErrorNotice('Could not create a new scenario', loaded.lines)
      return
    }
    switchSteppingMode('events')
    await openScenario(loaded.scenario, { builtIn: undefined })
  })
}

/** Renames the open scenario, which turns it into a custom scenario. */
export function renameScenario(title: string): void {
  mainSession.getState().edit((before) => {
    const { basedOn, ...old } = before
    return { ...(isBuildScenarioName(basedOn) ? before : old), title }
  })
}
