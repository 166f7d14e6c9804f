import { formatCount } from '../../../engine/text/plural.ts'
import type { EntriesSummary } from '../../../problems/entries.ts'
import { ITEM_KIND_LABELS } from '../teacher/itemText.ts'
import type { StudentItem } from './itemAnswers.ts'

export const formatItemKind = ({ kind, points, stop }: StudentItem): string =>
  `${stop.title === ITEM_KIND_LABELS[kind] ? '' : `${ITEM_KIND_LABELS[kind]} · `}${formatCount(points, 'point')}`

export const formatItemTitle = ({ number, stop }: StudentItem): string => `${number}. ${stop.title}`

export function isItemDone({ kind, answer, questionStatus, entriesSummary, meetsGoals }: StudentItem): boolean {
  return {
    question: questionStatus === 'answered',
    task: answer !== undefined && meetsGoals === true,
    problem: entriesSummary?.status === 'complete',
  }[kind]
}

export function describeItemStatus(item: StudentItem): string {
  const { kind, answer, questionStatus, entriesSummary, meetsGoals, unsavedCode } = item
  if (answer === undefined) return unsavedCode ? 'Code has not run' : 'Not answered'
  return {
    question: { answered: 'Answered', outdated: 'Choose again', unreadable: 'Unreadable entry' }[
      questionStatus ?? 'outdated'
    ],
    task: meetsGoals === undefined ? 'Checking…' : meetsGoals ? 'Goals met' : 'Goals not met',
    problem: entriesSummary ? describeEntries(entriesSummary) : 'Checking…',
  }[kind]
}

function describeEntries({ status, unreadableLabels: { length } }: EntriesSummary): string {
  if (status === 'unreadable') return `${length} unreadable ${length === 1 ? 'entry' : 'entries'}`
  return status === 'complete' ? 'Answered' : status === 'partial' ? 'Partly answered' : 'Not answered'
}

/** Tells a student whose editor differs from the answer which of the two is graded. */
export function describeCodeThatCounts({ number, answer, meetsGoals }: StudentItem): string {
  if (answer === undefined) return `In item ${number}, your code counts only after it has run without an error.`
  const saved = meetsGoals ? 'the last code that met every goal' : 'the last code that ran without an error'
  return `In item ${number}, ${saved} counts, not the code in the editor.`
}
