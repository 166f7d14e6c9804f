import type { LectureDocument } from '../../../../engine/lecture/lecture.ts'

/** The nouns with which the editor names the parts of a draft. */
export interface EditorTerms {
  readonly draft: string
  readonly stop: string
  /** `stop` with its indefinite article. */
  readonly aStop: string
  readonly keyStep: string
  readonly screen: string
}

const LECTURE_TERMS: EditorTerms = {
  draft: 'lecture',
  stop: 'stop',
  aStop: 'a stop',
  keyStep: 'key step',
  screen: 'screen',
}
const ASSIGNMENT_TERMS: EditorTerms = {
  draft: 'assignment',
  stop: 'item',
  aStop: 'an item',
  keyStep: 'step',
  screen: 'step',
}

export const getEditorTerms = (draft: Pick<LectureDocument, 'assignment'> | undefined): EditorTerms =>
  draft?.assignment ? ASSIGNMENT_TERMS : LECTURE_TERMS
