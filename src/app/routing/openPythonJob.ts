import { isJobEditable } from '../../labs/mapreduce/functions/OnDemandJobEditor.tsx'
import { openPythonJobEditor } from '../../labs/mapreduce/python/openPythonJobEditor.ts'
import type { MapReduceScenario } from '../../protocols/mapreduce/config.ts'
import { getRunOfMainSession } from '../../store/session/session.ts'
import { isRunPageOpen, setPresenterMode } from '../../store/view.ts'
import { openNewScenario } from './newScenario.ts'

function findEditableJob(): MapReduceScenario | undefined {
  const scenario = getRunOfMainSession()?.scenario as MapReduceScenario | undefined
  return isRunPageOpen() && scenario?.lab === 'mapreduce' && isJobEditable(scenario) ? scenario : undefined
}

/** Opens the job editor in Python, with the user's scripts and input files, if any. */
export async function openPythonJob(files: readonly File[] = []): Promise<void> {
  // Presenter mode has no editor.
  setPresenterMode(false)
  if (findEditableJob() === undefined) await openNewScenario({ blankScenario: 'mapreduce-new' })
  const scenario = findEditableJob()
  if (scenario !== undefined) await openPythonJobEditor(scenario, files)
}
