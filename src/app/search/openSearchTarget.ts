import { loadBuiltInScenario } from '../../store/loading/builtInScenarios.ts'
import { showErrorNotice } from '../../store/notices.ts'
import { keyStepsOfRun } from '../../store/player/keySteps.ts'
import { jumpToStep, switchSteppingMode } from '../../store/player/player.ts'
import { whenRunIsFullyRecorded } from '../../store/player/steppingMode.ts'
import { useCurrentLectureStopStore } from '../../store/presentedStop.ts'
import { openUserManual, userManualUrl } from '../../ui/manualUrl.ts'
import { showGlossaryTerm } from '../dialogs/dialogStore.ts'
import { leaveLecture } from '../lecture/lectureStore.ts'
import { addHistoryEntry, navigateWithoutHistoryEntry } from '../routing/links.ts'
import { navigateToPath } from '../routing/openPath.ts'
import { openScenario } from '../routing/openScenario.ts'
import { rememberPresentedScreen } from './lectureDetour.ts'
import type { SearchTarget } from './searchEntry.ts'

/** A link needs the number of the step, which is known only once the run is recorded. */
async function openLessonAtKeyStep(name: string, index: number): Promise<void> {
  addHistoryEntry()
  await navigateWithoutHistoryEntry(async (isCurrent) => {
    const loaded = await loadBuiltInScenario(name)
    if (!isCurrent()) return
    if (!loaded.ok) return void showErrorNotice('Could not load the lesson', loaded.lines)
    leaveLecture()
    if (!(await openScenario(loaded.scenario, { builtIn: name }))) return
    await whenRunIsFullyRecorded((run) => {
      const keyStep = keyStepsOfRun(run).find(({ definition }) => definition === loaded.scenario.beats?.[index])
      if (keyStep === undefined) return
      switchSteppingMode('keySteps')
      jumpToStep(keyStep.step)
    })
  })
}

export function openSearchTarget(target: SearchTarget): void {
  if ('term' in target) return showGlossaryTerm(target.term)
  if ('manual' in target) return openUserManual(userManualUrl(target.manual, target.anchor))
  rememberPresentedScreen()
  // Self-study mode warns before it shows an answer, so a student stays in that mode.
  const { isStudying } = useCurrentLectureStopStore.getState()
  if ('path' in target) navigateToPath(isStudying ? target.path.replace('/screen/', '/study/') : target.path)
  else void openLessonAtKeyStep(target.lesson, target.keyStep)
}
