import { findStepNumbersOfKeySteps } from '../../engine/record/keySteps.ts'
import { Recorder } from '../../engine/record/recorder.ts'
import { formatErrorLines } from '../../engine/scenario/createExpectedGotError.ts'
import { readScenario } from '../../loading/readScenario.ts'
import { getLoadedProtocol } from '../../narration/registry.ts'
import type { ProblemPart, ProblemPartValue } from '../../problems/problem.ts'
import { formatLink } from '../../store/url/link.ts'

/**
 * Returns the URL path that opens the problem's run at the key step with the student's mistake or the correct value.
 */
export async function findUrlOfStepThatExplainsAnswer(
  document: object,
  part: ProblemPart,
  entered: ProblemPartValue | undefined,
): Promise<string> {
  const parsed = await readScenario(JSON.stringify(part.scenario ?? document))
  if (!parsed.ok) throw new Error(formatErrorLines(parsed.errors).join(' '))
  const { scenario } = parsed
  const recorder = new Recorder(getLoadedProtocol(scenario.lab), scenario)
  recorder.advance(Number.POSITIVE_INFINITY)
  const { recording } = recorder
  const stepOfMistake = entered === undefined ? undefined : part.findStepOfMistake?.(entered)
  const keySteps = (scenario.beats ?? []).filter(({ at }) => at === (stepOfMistake ?? part.at))
  const [cursor] = findStepNumbersOfKeySteps(recording, keySteps, true)
  if (cursor === undefined) throw new Error(`The run has no step for “${part.label}”.`)
  const tree = { branches: [{ origin: undefined }] }
  const path = formatLink(
    { source: { builtIn: undefined }, scenario, tree, branch: 0, cursor, recording },
    undefined,
    'keySteps',
    part.logicalTime,
  )
  if (path === undefined) throw new Error('The scenario is too large for a link.')
  return path
}
