import { changeOutsideFormulas } from '../../narration/story/formulaMarkup.ts'
import { stripHeadlineMarkup } from '../../narration/story/keyStepClaims.ts'
import { TextWithFormulas, useHasFormulas } from './TextWithFormulas.tsx'

/** The headline of a key step with its formulas, but without highlights and node chips. */
export function PlainHeadline({ claim }: { claim: string }) {
  return <TextWithFormulas text={changeOutsideFormulas(claim, useHasFormulas(), stripHeadlineMarkup)} />
}
