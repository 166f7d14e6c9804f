import { validateScenario } from '../../../engine/scenario/parse.ts'
import { scenarioFormats } from '../../../narration/registry.ts'
import type { SparkScenario } from '../../../protocols/spark/config.ts'
import { SPARK_PROGRAM_LIMITS } from '../../../protocols/spark/program/limits.ts'
import { prepareScenarioInBrowser } from '../../../store/loading/scenarioFiles.ts'
import type { FallbackScenarioForCodeError } from '../../lab.ts'
import { useProgramToOpenInEditor } from './ProgramEditorButton.tsx'
import { createSparkDraftIn } from './programDraft.ts'
import { sparkProgramDraftStore } from './sparkProgramDraftStore.ts'

const HEADING = '// This program has an error. Choose “Edit the program” to fix it.\n'

/**
 * Creates a substitute for a scenario whose program is invalid, so that the page can open it and show the editor. The
 * substitute has the same input, executors and actions. Its program is the invalid program, commented out. The editor
 * stores drafts by program text, so each invalid program gets a separate draft.
 */
export async function createFallbackForInvalidProgram({
  beats: _keySteps,
  basedOn: _lesson,
  ...refused
}: SparkScenario): Promise<FallbackScenarioForCodeError | undefined> {
  const { recording, ...config } = refused.config
  const program = (HEADING + config.program.replace(/^/gm, '// ')).slice(0, SPARK_PROGRAM_LIMITS.sourceCharacters)
  const checked = validateScenario(
    { ...refused, config: { ...config, program }, summary: '', expect: [] },
    scenarioFormats,
  )
  const prepared = checked.ok ? await prepareScenarioInBrowser(checked.scenario) : undefined
  if (!prepared?.ok) return undefined
  return {
    scenario: prepared.scenario,
    showEditor() {
      // An earlier release may have stored a draft for the invalid program. Start from that draft, because the user has
      // no other way to reach it.
      const first = sparkProgramDraftStore.read(config.program) ??
        (recording && createSparkDraftIn('python', refused)) ?? { program: config.program }
      if (sparkProgramDraftStore.read(program) === undefined) sparkProgramDraftStore.write(program, first)
      useProgramToOpenInEditor.setState(program)
    },
  }
}
