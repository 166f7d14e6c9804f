/** A file that a teacher wants graded. It may be a zip file. */
export interface HandInFile {
  /** The name, or the path within a folder. */
  readonly name: string
  readonly content: Uint8Array | string
}

export interface ItemGrade {
  readonly id: string
  readonly score: number
  readonly max: number
  /** One or two sentences for the student on why the answer earned this score. */
  readonly reason: string
  /** The student's answer in a few words, such as "Node 60" or "Not solved". Absent if there is no answer. */
  readonly answer?: string
  /** For a wrong answer, the known mistake. Students who made the same mistake have the same text, whatever their numbers. */
  readonly mistake?: string
}

export interface StudentGrade {
  readonly id: string
  readonly score: number
  readonly max: number
  readonly items: readonly ItemGrade[]
  readonly file: string
  /** The parts of the file that did not count, such as a `score` field or the answer to a deleted item. */
  readonly notes?: readonly string[]
}

export interface RejectedFile {
  readonly file: string
  readonly reason: string
}

export interface ClassGrades {
  readonly students: readonly StudentGrade[]
  readonly rejected: readonly RejectedFile[]
}

/** The grade of one answer. `share` is the fraction of the item's points that the answer earns. */
export type AnswerVerdict = Pick<ItemGrade, 'reason' | 'answer' | 'mistake'> & { readonly share: number }
