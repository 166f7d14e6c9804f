import type { ItemGrade } from '../libraryTypes.ts'

export type { ClassGrades, HandInFile, ItemGrade, RejectedFile, ReplacedFile, StudentGrade } from '../libraryTypes.ts'

/** The grade of one answer. `share` is the fraction of the item's points that the answer earns. */
export type AnswerVerdict = Pick<ItemGrade, 'reason' | 'answer' | 'mistake' | 'undecided'> & { readonly share: number }
