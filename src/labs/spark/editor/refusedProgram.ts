import { validateScenario } from '../../../engine/scenario/parse.ts'
import { scenarioFormats } from '../../../narration/registry.ts'
import { SPARK_PROGRAM_LIMITS } from '../../../protocols/spark/program/limits.ts'
import { prepareScenarioInBrowser } from '../../../store/loading/scenarioFiles.ts'
import type { StandInForRefusedCode } from '../../lab.ts'
import type { SparkScenario } from '../typedRun.ts'
import { useProgramEditorRequest } from './ProgramEditorButton.tsx'
import { programDrafts } from './programDrafts.ts'

const HEADING = '// This program has an error. Choose “Edit the program” to fix it.\n'

/**
 * The stand-in has the input, the executors and the actions of the refused scenario. Its program is the refused program
 * as a comment, so its draft replaces no draft of another program.
 */
export async function prepareRefusedProgram({
  beats: _keySteps,
  basedOn: _lesson,
  ...refused
}: SparkScenario): Promise<StandInForRefusedCode | undefined> {
  const { config } = refused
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
      // A draft of an earlier release may belong to the refused program. This is the only way to open that draft.
      const first = programDrafts.read(config.program) ?? { program: config.program }
      if (programDrafts.read(program) === undefined) programDrafts.write(program, first)
      useProgramEditorRequest.setState(program)
    },
  }
}
