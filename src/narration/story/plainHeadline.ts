import type { StopKind } from '../../engine/lecture/lecture.ts'
import { sentenceToText } from '../../engine/record/stepNote.ts'
import { changeOutsideFormulas } from './formulaMarkup.ts'
import { parseKeyStepHeadline } from './keyStepClaims.ts'

/** Matches the name of a node, such as "50", "alice" or "master 2", but not "1..5" or "a + b". */
const POSSIBLE_NODE_NAME = /^[\p{L}\p{N}_-]+(?: \d+)?$/u

const listPossibleNodes = (claim: string) =>
  parseKeyStepHeadline(claim).flatMap((part) =>
    typeof part === 'object' && 'node' in part && POSSIBLE_NODE_NAME.test(String(part.node)) ? part.node : [],
  )

/**
 * Returns a headline as its screen shows it, but without highlights and node chips. Formulas stay unchanged. Only a
 * run has nodes, so every other screen shows its brackets.
 */
export const toPlainHeadline = (claim: string, stopKind: StopKind, hasFormulas: boolean | undefined): string =>
  changeOutsideFormulas(claim, hasFormulas, (text) =>
    sentenceToText(parseKeyStepHeadline(text, stopKind === 'run' ? listPossibleNodes(text) : [])),
  )
