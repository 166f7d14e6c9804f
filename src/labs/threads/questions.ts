import { lastPseudocodeLineId } from '../../engine/record/step.ts'
import { findById } from '../../engine/text/collections.ts'
import { findProcedureWhereStepBegins, type QuizQuestionGenerator } from '../../features/predict/question.ts'
import { generateQuestionAboutComputedValue } from '../../features/predict/questionGenerators.ts'
import { messageInSentence, nodeInSentence, say } from '../../narration/sentence.ts'

// Asks for the result of the line that a thread runs. The prompt names the line instead of the simulated message to the
// shared memory, because the page never shows such messages.

const askResult: QuizQuestionGenerator = (step, trace) => {
  const draft = generateQuestionAboutComputedValue(step, trace)
  const line = findById(findProcedureWhereStepBegins(step, trace)?.lines, lastPseudocodeLineId(step))
  return (
    draft &&
    line && {
      ...draft,
      prompt: say`Thread ${nodeInSentence(step.node)} runs ${messageInSentence(line.text)}. What is the result?`,
    }
  )
}

const askTurn: QuizQuestionGenerator = (step, trace) => ({
  kind: 'line',
  prompt: say`Thread ${nodeInSentence(step.node)} is scheduled next. Which line does it run?`,
  choices: (findProcedureWhereStepBegins(step, trace)?.lines ?? []).map(({ id, text }, i) => ({
    label: `${i + 1}: ${text}`,
    line: id,
    isRight: step.notes.some(({ line }) => line === id),
  })),
})

export default [askResult, askTurn]
