import { formatCount } from '../../../engine/text/plural.ts'
import { ITEM_KIND_LABELS } from '../teacher/itemText.ts'
import type { StudentItem } from './itemAnswers.ts'

export const formatItemKind = ({ kind, points }: StudentItem): string =>
  `${ITEM_KIND_LABELS[kind]} · ${formatCount(points, 'point')}`

export const formatItemTitle = ({ number, stop }: StudentItem): string => `${number}. ${stop.title}`

export const isItemDone = ({ kind, answer, meetsGoals }: StudentItem): boolean =>
  answer !== undefined && (kind === 'task' ? meetsGoals === true : !hasEmptyEntry(answer))

const hasEmptyEntry = (answer: StudentItem['answer']): boolean =>
  typeof answer === 'object' && 'entries' in answer && answer.entries.some((entry) => entry.trim() === '')

export function describeItemStatus({ kind, answer, meetsGoals }: StudentItem): string {
  if (answer === undefined) return 'Not answered'
  if (meetsGoals !== undefined) return meetsGoals ? 'Goals met' : 'Goals not met'
  if (kind === 'task') return 'Checking…'
  return hasEmptyEntry(answer) ? 'Partly answered' : 'Answered'
}
