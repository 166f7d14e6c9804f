import { callSegment, nodeSegment, say } from '../../engine/kernel/role.ts'
import { runningLine } from '../../engine/record/step.ts'
import { askValue } from '../../scene/predict/askers.ts'
import { type Asker, procedureOf } from '../../scene/predict/question.ts'

// The page shows each line as one step, so questions do not mention the messages between a thread and the memory.

const askResult: Asker = (step, trace) => {
  const draft = askValue(step, trace)
  const line = procedureOf(step, trace)?.lines.find(({ id }) => id === runningLine(step))
  return (
    draft &&
    line && {
      ...draft,
      prompt: say`Thread ${nodeSegment(step.node)} runs ${callSegment(line.text)}. What is the result?`,
    }
  )
}

const askTurn: Asker = (step, trace) => ({
  kind: 'line',
  prompt: say`Thread ${nodeSegment(step.node)} is scheduled next. Which line does it run?`,
  choices: (procedureOf(step, trace)?.lines ?? []).map(({ id, text }, i) => ({
    label: `${i + 1}: ${text}`,
    line: id,
    isRight: step.notes.some(({ line }) => line === id),
  })),
})

export const askers: readonly Asker[] = [askResult, askTurn]
