import { type ReactNode, use } from 'react'
import { type Glossary, splitAtGlossaryTerms } from '../../scene/glossary/terms.ts'
import { isEmbedded } from '../../store/embedded.ts'
import { SharedLabViewsContext } from '../narration/useNodeChipStyle.ts'

/** Returns the current lab's glossary. It is empty in an embed and on pages without a lab. */
export function useLabGlossary(): Glossary {
  return { glossary: {}, ...(isEmbedded ? undefined : use(SharedLabViewsContext)) }.glossary
}

/** Renders `text` and marks the lab's glossary terms in it, so that hovering shows their definitions. */
export const TextWithGlossaryTerms = ({ text }: { text: string }) => renderGlossaryTerms(text, useLabGlossary())

export function renderGlossaryTerms(text: string, glossary: Glossary): ReactNode {
  const pieces = splitAtGlossaryTerms(text, glossary).map((piece, i) =>
    piece.term === undefined ? (
      piece.text
    ) : (
      <dfn key={i} data-term={piece.term}>
        {piece.text}
      </dfn>
    ),
  )
  // The fragment lets the JSX runtime prepare the texts for page translation.
  return <>{pieces}</>
}
