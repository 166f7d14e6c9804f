import { generateQuizQuestionForStep } from '../../../src/features/predict/selectQuestions.ts'
import type { RunModel } from './model.ts'

/** Returns the question that the page asks before a step during prediction. */
export async function questionBefore(model: RunModel, step: number) {
  const { scenario, protocol, recording } = model
  const { default: questionGenerators } = await import(`../../../src/labs/${scenario.lab}/questions.ts`)
  const trace = { recording, names: protocol, listing: protocol.listing(scenario), config: scenario.config }
  const question = generateQuizQuestionForStep(step, trace, questionGenerators)
  if (question === undefined) throw new Error(`Nothing is asked before step ${step}`)
  return { ...question, trace }
}
