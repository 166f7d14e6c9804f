import { sentenceToText } from '../../engine/kernel/role.ts'
import { findListingLine } from '../../engine/record/narrate.ts'
import type { Choice, Question, Trace } from './question.ts'

export interface Answer {
  readonly question: Question
  readonly choice: Choice
}

/**
 * Explains the correct answer with the lab's reason, or else with the step's last condition. Returns an empty string if
 * neither exists, because the narration then explains the step.
 */
export function reasonOf({ step: index, kind, reason }: Question, { recording, listing }: Trace): string {
  const step = recording.step(index)
  if (reason !== undefined || step === undefined) return reason ?? ''
  // A reply goes to the sender of the request regardless of the condition, so the condition explains nothing.
  if (kind === 'receiver' && step.sent.some((id) => recording.message(id)?.to === step.from)) return ''
  const condition = step.notes.findLast(({ outcome, value }) => outcome !== undefined && value !== undefined)
  if (condition === undefined) return ''
  const line = findListingLine(listing, condition.line ?? '')?.line.text
  return `${line === undefined ? '' : `“${line}”: `}${condition.value}? ${condition.outcome ? 'Yes' : 'No'}.`
}

/** Formats the answers as CSV (RFC 4180), with one row per answer. */
export function csvOfAnswers(title: string, answers: readonly Answer[], trace: Trace): string {
  const rows = answers.map(({ question, choice }) => [
    quoted(title),
    question.step,
    ...[sentenceToText(question.prompt), choice.label, question.right.label].map(quoted),
    Number(choice.isRight),
    quoted(reasonOf(question, trace)),
  ])
  return `${['scenario,step,question,answer,right_answer,points,reason', ...rows].join('\r\n')}\r\n`
}

/** Names come from untrusted scenarios, so escape any text that a spreadsheet would treat as a formula. */
const quoted = (text: string) => `"${text.replace(/^\s*[=+@-]/, "'$&").replaceAll('"', '""')}"`
