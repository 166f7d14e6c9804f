import { openFilesInProgramEditor } from '../../labs/spark/editor/ProgramEditorButton.tsx'
import type { SparkScenario } from '../../protocols/spark/config.ts'
import { getRunOfMainSession } from '../../store/session/session.ts'
import { isRunPageOpen, setPresenterMode } from '../../store/view.ts'
import { openNewScenario } from './newScenario.ts'

function findEditableProgram(): string | undefined {
  const scenario = getRunOfMainSession()?.scenario as SparkScenario | undefined
  return isRunPageOpen() && scenario?.lab === 'spark' && !scenario.goal ? scenario.config.program : undefined
}

/** Opens the program editor in Python, with the user's program and input files, if any. */
export async function openPysparkProgram(files: readonly File[] = []): Promise<void> {
  // Presenter mode has no editor.
  setPresenterMode(false)
  if (findEditableProgram() === undefined) await openNewScenario({ blankScenario: 'spark-new' })
  const program = findEditableProgram()
  if (program !== undefined) openFilesInProgramEditor(program, files)
}
